//! Compiles a teacher's lesson: steps and challenges, with defaults in place of the course's editorial rules.
//!
//! No test ever plays a lesson, so this also checks that its questions have answers and its solutions work.

use std::sync::Arc;

use kafka_lab_analysis::goal::{Condition, Goal, Quantity, Sight, Target};
use kafka_lab_analysis::words;
use kafka_lab_picture::frame::Terms;
use kafka_lab_sim::timeline::Run;

use super::{Scene, Settings, beats, in_ask, minutes, pictures, practice, prose};
use crate::Sources;
use crate::lesson::is_id;
use crate::model::{BeatText, ChallengeText, Edition, Inline, PracticeText, SceneText};

pub(crate) const STEPS_MAX: usize = 40;
const CHALLENGES_MAX: usize = 5;
const GOALS_MAX: usize = 8;

type Play<'a> = &'a mut dyn FnMut(&str) -> Result<Arc<Run>, String>;

pub(crate) fn compile(slug: &str, sources: &Sources, play: Play<'_>) -> Result<Scene, String> {
    let Settings { title, lead, wires, mut ask, picture, summary, .. } = sources.toml("scene.toml")?;
    if let Some(name) = wires.then_some("wires").or(summary.map(|_| "[summary]")) {
        return Err(format!("scene.toml, {name}: only the course's own scenes can have this"));
    }
    if title.trim().is_empty() {
        return Err("scene.toml, title: the lesson needs a title".to_owned());
    }
    if let Some((id, _)) = ask.iter().find(|(_, ask)| ask.event.is_some()) {
        return Err(in_ask(id, "`event` is only for the course's own scenes. Quote a sentence in `because` instead"));
    }
    if ask.len() > STEPS_MAX {
        return Err(format!("scene.toml: a lesson can have at most {STEPS_MAX} questions"));
    }
    let script = sources.text("script.lab")?;
    let run = play(&script).map_err(|error| format!("script.lab: {error}"))?;
    let (mut beats, warnings) = beats(sources, &run, &mut ask)?;
    if beats.first().is_none_or(|first| first.is_deeper) || beats.len() > STEPS_MAX {
        return Err(format!("prose.md: a lesson needs between 1 and {STEPS_MAX} steps"));
    }
    // Everything but the metadata log, which would crowd out the replicas.
    beats.iter_mut().for_each(|beat| (beat.terms, beat.opens_batch) = (Terms::ALL.after_scene(), false));
    let (parts, mut challenges) = practice::read_challenges(sources)?;
    if challenges.len() > CHALLENGES_MAX {
        return Err(format!("practice.toml: a lesson can have at most {CHALLENGES_MAX} challenges"));
    }
    let mut text = SceneText { slug: slug.to_owned(), title, lead, script, beats, parts, ..SceneText::default() };
    check_ids(&text)?;
    pictures::assign_with_defaults(&mut text, &run, sources, picture)?;
    text.beats.iter_mut().try_for_each(|beat| set_edition(beat, &run))?;
    for challenge in &mut challenges {
        let solved = solve(challenge, play)?;
        check_goals(challenge, &solved).map_err(|error| practice::in_challenge(&challenge.id, &error))?;
    }
    minutes::assign(&mut text, &run);
    let practice = PracticeText { challenges, ..PracticeText::default() };
    super::printed::assign(&mut text.parts, &practice, &run);
    Ok(Scene { text, practice: Some(practice), explained: Terms::ALL, warnings })
}

fn check_ids(text: &SceneText) -> Result<(), String> {
    let steps = text.beats.iter().map(|beat| ("prose.md", &beat.id));
    let ids: Vec<_> = steps.chain(text.parts.iter().map(|part| ("practice.md", &part.id))).collect();
    for (index, (file, id)) in ids.iter().enumerate() {
        if !is_id(id) || ids[..index].iter().any(|(_, earlier)| earlier == id) {
            return Err(format!("{file}, #{id}: an id must be unique, with up to 40 letters, digits or hyphens"));
        }
    }
    Ok(())
}

/// Fails if the question has no answer.
fn set_edition(beat: &mut BeatText, run: &Arc<Run>) -> Result<(), String> {
    let Some((ask, picture)) = beat.ask.as_mut().zip(beat.pictures.get(beat.text.len())) else { return Ok(()) };
    let subject = run.end().names().resolve(&ask.subject);
    let Some(answer) = Quantity::parse(&ask.subject).and_then(|it| it.read(&Sight::new(run, picture.moments.end)))
    else {
        let hint = topic_hint(run);
        return Err(format!("scene.toml, [ask.{}]: `{subject}` has no value after this step{hint}", beat.id));
    };
    let question: String = ask.question.iter().map(Inline::text).collect();
    let checksum = crc32c::crc32c(format!("{question}\n{subject}\n{answer}").as_bytes());
    ask.edition = Some(Edition { checksum, answer });
    Ok(())
}

/// In version 4, a quantity has no value if it could mean several topics.
fn topic_hint(run: &Run) -> String {
    match run.end().user_topics()[..] {
        [first, _, ..] if run.end().infers_topics() => {
            format!(". With several topics, name one, as in `isr@{first}-0`")
        }
        _ => String::new(),
    }
}

/// Plays the challenge with its solution.
fn solve(challenge: &mut ChallengeText, play: Play<'_>) -> Result<Arc<Run>, String> {
    challenge.script = format!("{}\n", challenge.script.trim_end());
    let solved = play(&challenge.with(&challenge.solution));
    // Otherwise the script is a prefix of what was just played.
    if solved.is_err() || challenge.script.contains(&format!("mark {}", ChallengeText::HERE)) {
        play(&challenge.script).map_err(|error| format!("challenge-{}.lab: {error}", challenge.id))?;
    }
    solved.map_err(|error| {
        let reason = error.split_once(": ").map_or(error.as_str(), |(_line, reason)| reason);
        practice::in_challenge(&challenge.id, &format!("in the `solution`, {reason}"))
    })
}

/// Also gives a sentence to each goal that has none.
fn check_goals(challenge: &mut ChallengeText, solved: &Arc<Run>) -> Result<(), String> {
    if !(1..=GOALS_MAX).contains(&challenge.goal.len()) {
        return Err(format!("a challenge needs a `goal`, and can have up to {GOALS_MAX}"));
    }
    if !challenge.ways.is_empty() {
        return Err("only the course's own challenges can have a `way`".to_owned());
    }
    let conditions: Vec<_> = challenge.goal.iter().map(|goal| goal.condition.clone()).collect();
    let goal = Goal::parse(&conditions).map_err(|problem| problem.to_string())?;
    let start = Sight::new(solved, solved.moment_of_mark(ChallengeText::HERE).unwrap_or_default());
    let (end, names) = (Sight::new(solved, solved.len()), solved.end().names());
    for ((condition, outcome), text) in goal.0.iter().zip(goal.outcomes(&start, &end)).zip(&mut challenge.goal) {
        if !outcome.holds {
            let found = words::condition(condition, outcome);
            let hint = if outcome.left.is_none() { topic_hint(solved) } else { String::new() };
            return Err(names.resolve(format!("the solution doesn't reach the goal `{condition}` ({found}){hint}")));
        }
        if text.says.is_empty() && text.missed.is_empty() {
            text.says = vec![Inline::Text(words::sentence_case(names.resolve(describe(condition))))];
            if let Condition::Number { left, .. } = condition {
                let now = Inline::Value(left.to_string());
                text.says.extend([Inline::Text(" (now ".to_owned()), now, Inline::Text(")".to_owned())]);
            }
        }
    }
    if goal.is_reached(&start, &start) {
        return Err("every `goal` is met before the learner does anything. Add one that the solution changes".into());
    }
    prose::tell(&mut challenge.told, &end)
}

fn describe(condition: &Condition) -> String {
    let Condition::Number { left, comparison, right } = condition else { return condition.to_string() };
    let target = match right {
        Target::Number(number) => left.format_value(*number),
        Target::Quantity(other) => other.describe().to_string(),
        Target::AtStart => "its value at the start".to_owned(),
    };
    format!("{} must be {}{target}", left.describe(), words::comparison(*comparison))
}
