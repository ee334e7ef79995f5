//! Every scene is played: what it says is there, is there.

use std::sync::Arc;

use kafka_lab_analysis::explain::decided;
use kafka_lab_analysis::goal::{Condition, Goal, Quantity, Sight};
use kafka_lab_analysis::words;
use kafka_lab_parts::{Code, Part, Question};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::{Term, Terms, describe};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use serde::de::DeserializeOwned;

use crate::choice_tests::choice_run;
use kafka_lab_analysis::summary::Summary;
use web_lesson::question::stage_question;
use web_lesson::score::{figures, has_score};
use web_platform::content::{
    Ask, Block, ChallengeText, GoalText, Inline, PictureText, PieceText, PracticeText, RuleText, SceneText, View,
    WayText, packed,
};
use web_platform::course::SceneId;
use web_platform::fetch::read;
use web_playback::player::reel::{Direction, Source};
use web_playback::player::{Moment, Schedule};
use web_playback::run::reel::reel_of;
use web_widgets::lesson_cluster::lesson_frame;

/// A late file as the content compiler wrote it.
pub(crate) fn file<T: DeserializeOwned>(name: &str) -> T {
    read(name, packed::file(name).expect(name)).expect(name)
}

pub(crate) fn scenes() -> Vec<SceneText> {
    SceneId::lessons().map(|scene| file(&format!("{scene}.bin"))).collect()
}

/// The practice of every scene that has one, with the scene's name.
pub(crate) fn practices() -> Vec<(String, PracticeText)> {
    let with_parts = scenes().into_iter().filter(|scene| !scene.parts.is_empty());
    let read = |slug: String| {
        let practice = file(&format!("{slug}-practice.bin"));
        (slug, practice)
    };
    with_parts.map(|scene| read(scene.slug)).collect()
}

fn is_optional(slug: &str) -> bool {
    SceneId::from_slug(slug).is_some_and(SceneId::is_optional)
}

fn run_of(what: &str, script: &str) -> Arc<Run> {
    let parsed = Script::parse(script);
    assert_eq!(parsed.problems, [], "{what}");
    Arc::new(Run::play(&parsed.script))
}

fn played(scene: &SceneText) -> Arc<Run> {
    run_of(&scene.slug, &scene.script)
}

fn end_of(run: &Arc<Run>) -> Sight {
    Sight::new(run, run.len())
}

fn goal_of(lines: &[String]) -> Goal {
    Goal::parse(lines).expect("the content compiler read it")
}

fn goals_of(texts: &[GoalText]) -> Goal {
    goal_of(&texts.iter().map(|text| text.condition.clone()).collect::<Vec<_>>())
}

#[test]
fn every_command_of_every_scene_is_carried_out() {
    let mut scripts = Vec::new();
    for scene in scenes() {
        scripts.push((scene.slug.clone(), scene.script));
    }
    for (slug, practice) in practices() {
        scripts.extend(practice.build.map(|build| (format!("{slug}, build"), build.script)));
        for challenge in practice.challenges {
            let ways = challenge.ways.iter().map(|way| &way.solution).chain([&challenge.solution]);
            scripts.extend(ways.map(|way| (format!("{slug}, {}", challenge.id), challenge.with(way))));
        }
        scripts.extend(practice.myths.into_iter().map(|myth| (format!("{slug}, {}", myth.id), myth.script)));
    }
    for (what, script) in scripts {
        for (index, event) in run_of(&what, &script).events().iter().enumerate() {
            assert!(!matches!(event.kind, EventKind::Refused(_)), "{what}: event {index}: {:?}", event.kind);
        }
    }
}

#[test]
fn every_beat_that_is_jumped_to_is_the_beat_that_was_played_to() {
    for scene in scenes() {
        let run = played(&scene);
        for beat in &scene.beats {
            let mark = format!("mark {}\n", beat.id);
            let (before, _) = scene.script.split_once(&mark).expect("the content compiler compared the marks");
            let played_to = run_of(&scene.slug, &format!("{before}{mark}"));
            let jumped_to = run.world_at(run.moment_of_mark(&beat.id).expect("marked"));
            assert!(jumped_to == *played_to.end(), "{}: {}", scene.slug, beat.id);
        }
    }
}

/// Where the pieces of a beat end: those before its question, then those after it.
fn stops(run: &Run, scene: &SceneText, place: usize) -> Vec<(PieceText, Sight)> {
    let at = |mark: &str| run.moment_of_mark(mark).expect("the content compiler compared the marks");
    let beat = &scene.beats[place];
    let end = scene.beats.get(place + 1).map_or(run.len(), |next| at(&next.id));
    let asks_at = beat.ask.as_ref().map_or(end, |ask| at(&ask.at));
    let run = Arc::new(run.clone());
    let stop = |piece: &PieceText, last: usize| Sight::new(&run, piece.stop.as_deref().map_or(last, at));
    let before = beat.text.iter().map(|piece| (piece.clone(), stop(piece, asks_at)));
    before.chain(beat.after.iter().map(|piece| (piece.clone(), stop(piece, end)))).collect()
}

/// As it is read, its numbers in place.
fn in_words(spans: &[Inline], sight: &Sight) -> String {
    let word = |span: &Inline| match span {
        Inline::Text(text) | Inline::Emphasis(text) | Inline::Strong(text) | Inline::Code(text) => text.clone(),
        Inline::Noun { .. } | Inline::Term { .. } | Inline::Link { .. } => span.text().to_owned(),
        Inline::Value(subject) => {
            let quantity = Quantity::parse(subject).unwrap_or_else(|| panic!("`{subject}` is no quantity"));
            let value = quantity.read(sight).unwrap_or_else(|| panic!("{subject} has no value there"));
            quantity.format_value(value)
        }
        Inline::Number { subject, text, .. } => {
            let quantity = Quantity::parse_with_names(subject, sight.world.names()).expect("the compiler read it");
            let value = quantity.read(sight).map(|value| quantity.format_value(value));
            assert_eq!(value.as_ref(), Some(text), "{subject}");
            text.clone()
        }
    };
    spans.iter().map(word).collect()
}

/// Every piece of every beat: what is read, and the picture that belongs to it as a screen reader has it; every
/// question with its answer and what is said to wrong ones. A snapshot beside the scene, made anew with
/// `UPDATE_EXPECT=1`, to be read by whoever changes one of them.
#[test]
fn every_sentence_stands_beside_its_picture() {
    let mut unlabelled = Vec::new();
    for scene in scenes() {
        let run = played(&scene);
        let mut told = String::new();
        for (place, beat) in scene.beats.iter().enumerate() {
            told.push_str(&format!("== {}\n", beat.id));
            for (index, (piece, sight)) in stops(&run, &scene, place).iter().enumerate() {
                if let Some(ask) = beat.ask.as_ref().filter(|_| index == beat.text.len()) {
                    let asked = &stops(&run, &scene, place)[index - 1].1;
                    told.push_str(&match ask.choices.is_empty() {
                        true => question_in_words(&run, ask, asked, sight),
                        false => choices_in_words(&scene, place, ask, asked),
                    });
                }
                for block in &piece.blocks {
                    let spans = match block {
                        Block::Paragraph(spans) => vec![spans],
                        Block::List(items) => items.iter().collect(),
                    };
                    spans.iter().for_each(|spans| told.push_str(&format!("> {}\n", in_words(spans, sight))));
                }
                let asking = beat.ask.is_some() && index < beat.text.len();
                told.push_str(&picture_in_words(&run, &beat.pictures[index], beat.terms, asking));
            }
        }
        if let Some((summary, last)) = scene.summary.as_ref().zip(scene.beats.iter().rfind(|beat| !beat.is_deeper)) {
            let run = summary.script.as_ref().map_or(run, |script| run_of("summary", script));
            told.push_str(&format!("== summary\n{}", picture_in_words(&run, &summary.picture, last.terms, false)));
        }
        let shown = told.lines().filter(|line| !line.starts_with(['[', '=', '!']) && scene.slug != "tracer");
        let is_id = |word: &&str| matches!(word.as_bytes(), [b'p' | b'c' | b'k' | b't' | b'g' | b'x', b'0'..=b'9']);
        let id = shown.flat_map(|line| line.split(|it: char| !it.is_alphanumeric())).find(is_id);
        unlabelled.extend(id.map(|id| format!("{} shows {id}", scene.slug)));
        let file = format!("{}/content/{}/frames.txt", env!("CARGO_MANIFEST_DIR"), scene.slug);
        expect_test::expect_file![file].assert_eq(&told);
    }
    assert!(unlabelled.is_empty(), "{unlabelled:?}");
}

fn picture_in_words(run: &Arc<Run>, picture: &PictureText, terms: Terms, asking: bool) -> String {
    let moment = picture.moments.end;
    let (description, computed) = if picture.view == View::Cluster {
        let frame = lesson_frame(&mut FoldedRun::new(Arc::clone(run)), (moment, None), picture, terms);
        (frame.describe(), frame.caption)
    } else if let Some(close_up) = picture.close_up(&mut FoldedRun::new(Arc::clone(run)), moment, None) {
        (close_up.describe(), close_up.caption)
    } else {
        let unfolded = picture.partition_in(run.end());
        let direction =
            Direction { picture, unfolded, terms, asking, illustrate: Some(kafka_lab_picture::ideas::illustrate) };
        let mut frame = Source::new(run).lesson_frame(Moment(moment), direction);
        let caption = std::mem::take(&mut frame.caption).to_string();
        (describe(&frame), caption)
    };
    let caption = picture.caption.clone().or((!asking).then_some(computed)).unwrap_or_default();
    let [counts, before] = [moment, picture.step_start].map(|at| Summary::of(run, at).counts);
    let score = Vec::from_iter(figures(counts, before, terms).map(|it| format!("{} {}", it.value, it.name))).join(", ");
    let description = if has_score(picture) { format!("Score: {score}.\n{description}") } else { description };
    let text = format!("[{:?}: {}]\n{}\n{caption}", picture.view, picture.subjects.join(", "), description.trim_end());
    format!("{}\n\n", text.trim_end())
}

/// Each wrong choice with the picture that its run ends on.
fn choices_in_words(scene: &SceneText, step: usize, ask: &Ask, asked: &Sight) -> String {
    let mut told = format!("? {}\n", in_words(&ask.question, asked));
    for choice in &ask.choices {
        let Some(commands) = &choice.commands else { continue };
        let (run, picture) = choice_run(scene, step, commands);
        let picture = PictureText { caption: Some(choice.caption.clone()), ..picture };
        told.push_str(&format!("! {}: {}\n", choice.label, in_words(&choice.told, asked)));
        told.push_str(&picture_in_words(&run, &picture, scene.beats[step].terms, false));
    }
    let right = ask.choices.iter().find(|choice| choice.is_right()).expect("the compiler found it");
    format!("{told}= {}\n", right.label)
}

fn question_in_words(run: &Run, ask: &Ask, asked: &Sight, answered: &Sight) -> String {
    let quantity = Quantity::parse(&ask.subject).expect("a quantity");
    assert!(stage_question(&quantity, asked).is_some(), "{}: it can't be answered there", ask.at);
    let right = quantity.read(answered).unwrap_or_else(|| panic!("{}: it has no answer", ask.at));
    let said = |answer: i64| quantity.format_value(answer);
    let mut told = format!("? {}\n", in_words(&ask.question, asked));
    let because = run.event(ask.because).map(|event| format!(", because: {}", words::story_in(run, event)));
    told.push_str(&format!("= {}{}\n", said(right), because.unwrap_or_default()));
    for wrong in &ask.wrong {
        let answers = wrong.answers(&quantity, asked);
        assert!(!answers.contains(&said(right)), "{}: {answers:?} has the right answer", ask.at);
        let is_possible = |answer: &String| (-1..=200).any(|number| said(number) == *answer);
        assert!(answers.iter().all(is_possible), "{}: nobody can answer {answers:?}", ask.at);
        told.push_str(&format!("! {}: {}\n", answers.join(" or "), in_words(&wrong.text, asked)));
    }
    told
}

#[test]
fn every_step_of_the_course_has_a_subject_and_every_scene_a_summary() {
    for (_, scene) in SceneId::lessons().zip(scenes()).filter(|(id, _)| id.has_opener()) {
        assert!(scene.summary.is_some(), "{} needs a [summary]", scene.slug);
        for beat in &scene.beats {
            let has_subjects = beat.pictures.iter().all(|it| !it.subjects.is_empty() || it.view.close_up().is_some());
            assert!(has_subjects, "{} needs a [picture.{}] with a view and a subject", scene.slug, beat.id);
        }
    }
}

#[test]
fn the_first_scene_grows_into_the_sandboxs_cluster() {
    let parts = |run: &Arc<Run>| {
        // The scene goes on to crash a broker.
        let moment = run.moment_of_mark("shop-open").unwrap_or(run.len());
        let state =
            lesson_frame(&mut FoldedRun::new(Arc::clone(run)), (moment, None), &PictureText::default(), Terms::ALL)
                .state;
        let replicas = state.brokers.iter().flat_map(|broker| {
            broker.replicas.iter().map(|row| format!("{} in {:?}: {:?}", row.partition, broker.zone, row.role))
        });
        state.nodes().map(|node| node.full_name()).chain(replicas).collect::<Vec<_>>()
    };
    let sandbox = run_of("the sandbox", include_str!("../content/sandbox-shop.lab"));
    assert_eq!(parts(&played(&file("01.bin"))), parts(&sandbox));
}

#[test]
fn every_challenge_is_solved_by_its_solution_and_by_no_wrong_try() {
    for (slug, practice) in practices() {
        assert!(practice.challenges.len() >= if is_optional(&slug) { 1 } else { 2 }, "{slug}");
        for challenge in practice.challenges {
            let what = format!("{slug}, {}", challenge.id);
            let goal = goals_of(&challenge.goal);
            let begin = run_of(&what, &challenge.script);
            let start = Sight::new(&begin, begin.moment_of_mark(ChallengeText::HERE).unwrap_or(begin.len()));
            assert!(!goal.is_reached(&start, &start), "{what} is solved before it begins");
            assert!(!goal.is_reached(&start, &end_of(&begin)), "{what} is solved by doing nothing");
            let after = |commands: &str| run_of(&what, &challenge.with(commands));
            for way in &challenge.ways {
                let end = end_of(&after(&way.solution));
                assert!(goal.is_reached(&start, &end), "{what}, {}", way.id);
                let is_gone = |other: &WayText| goal_of(&other.goal).is_reached(&start, &end);
                let gone: Vec<&str> =
                    challenge.ways.iter().filter(|way| is_gone(way)).map(|way| way.id.as_str()).collect();
                assert_eq!(gone, [way.id.as_str()], "{what}: ways are told apart");
            }
            assert!(goal.is_reached(&start, &end_of(&after(&challenge.solution))), "{what}: the solution");
            for wrong in &challenge.wrong {
                assert!(!goal.is_reached(&start, &end_of(&after(wrong))), "{what}: {wrong}");
            }
            let moves = web_playback::run::moves::moves(&Script::parse(&challenge.solution).script);
            assert_eq!(u32::try_from(moves).ok(), challenge.par, "{what}: the solution sets the par");
        }
    }
}

#[test]
fn a_challenge_with_its_own_buttons_can_be_solved_with_them() {
    let challenges = practices().into_iter().flat_map(|(_, practice)| practice.challenges);
    for ChallengeText { id, solution, controls, .. } in challenges.filter(|it| !it.controls.is_empty()) {
        let mut rest = solution.trim();
        while let Some(after) = controls.iter().find_map(|control| rest.strip_prefix(control.script.as_str())) {
            rest = after.trim_start();
        }
        assert_eq!(rest, "", "{id}");
    }
}

/// The clients, brokers and offsets that a text names: `p1`, `broker 2`, `offset 3`.
fn particulars(spans: &[Inline]) -> Vec<String> {
    let text = format!(" {}", Inline::plain(spans).to_lowercase());
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).collect();
    let named = words.windows(2).filter_map(|pair| match (pair[0], pair[1].as_bytes()) {
        (_, [b'p' | b'c', b'0'..=b'9']) => Some(pair[1].to_owned()),
        ("broker" | "offset", [b'0'..=b'9', ..]) => Some(pair.join(" ")),
        _ => None,
    });
    named.collect()
}

/// Any run that reaches the goals gets this text, so it can't retell the stored solution.
#[test]
fn a_challenges_closing_words_name_only_what_its_goals_do() {
    for (slug, practice) in practices() {
        for challenge in practice.challenges {
            let fixed: Vec<String> = challenge.goal.iter().flat_map(|goal| particulars(&goal.says)).collect();
            let loose = particulars(&challenge.told).into_iter().find(|name| !fixed.contains(name));
            assert_eq!(loose, None, "{slug}, {}", challenge.id);
        }
    }
}

#[test]
fn a_step_ends_with_the_clients_that_its_question_is_about() {
    for scene in scenes() {
        for beat in &scene.beats {
            let asked = beat.ask.as_ref().map(|ask| particulars(&ask.question)).unwrap_or_default();
            let ideas = &beat.pictures.last().expect("a picture").ideas;
            let mut hidden = ideas.iter().filter_map(|idea| idea.strip_prefix("hide ")).flat_map(str::split_whitespace);
            assert_eq!(hidden.find(|name| asked.iter().any(|it| it == name)), None, "{}/{}", scene.slug, beat.id);
        }
    }
}

#[test]
fn every_myth_is_refuted_by_its_run() {
    for (slug, practice) in practices() {
        assert!(is_optional(&slug) || (3..=5).contains(&practice.myths.len()), "{slug}");
        for myth in practice.myths {
            let run = run_of(&myth.id, &myth.script);
            let goal = goal_of(&myth.shows);
            let outcomes = goal.outcomes(&end_of(&run), &end_of(&run));
            let fails: Vec<&Condition> = goal
                .0
                .iter()
                .zip(&outcomes)
                .filter(|(_, outcome)| !outcome.holds)
                .map(|(condition, _)| condition)
                .collect();
            assert!(fails.is_empty() && !outcomes.is_empty(), "{slug}, {}: {fails:?}", myth.id);
        }
    }
}

/// A proof is watched while a sentence is still in mind.
const PROOF_MOST_MS: f64 = 6_500.0;

#[test]
fn every_myth_is_refuted_in_a_few_seconds() {
    let mut longer = Vec::new();
    for (slug, practice) in practices() {
        for myth in practice.myths {
            let plays_ms = plays_ms(&myth.id, &myth.script);
            if plays_ms > PROOF_MOST_MS {
                longer.push(format!("{slug}, {}: {plays_ms:.0} ms", myth.id));
            }
        }
    }
    assert_eq!(longer, Vec::<String>::new());
}

/// How long a script takes from `mark show` on.
fn plays_ms(name: &str, script: &str) -> f64 {
    let run = run_of(name, script);
    let schedule = Schedule::of(reel_of(&run, None).beats, false);
    let from = run.moment_of_mark(PracticeText::SHOW).map_or(Moment::START, Moment);
    schedule.total_ms() - schedule.rest_ms(from)
}

#[test]
fn every_part_opens_on_a_short_run_that_calls_its_naive_version() {
    let practices = practices();
    for part in Part::ALL {
        let (slug, practice) = practices.iter().find(|(slug, _)| slug == part.scene()).unwrap();
        let build = practice.build.as_ref().expect(slug);
        let naive = Code::compile_part(part, &build.levels[0].starts[0].code).expect(slug);
        let run = Run::play_with(&Script::parse(&build.script).script, Some(naive.rules()));
        let shown_from = run.moment_of_mark(PracticeText::SHOW).expect(slug);
        assert!(run.end().last_decision().is_some_and(|call| call.moment >= shown_from), "{slug}");
        assert_eq!(run.limit_reached(), None, "{slug}");
        // A long run is played twice as fast.
        assert!(plays_ms(slug, &build.script) / 2.0 <= 15_000.0, "{slug}");
    }
}

#[test]
fn the_language_reference_runs() {
    let source = format!("fn partition_for_key(h, p) {{\n{}\nn - 23 }}", include_str!("../content/language.rhai"));
    let answer = Code::compile(&source).unwrap().rules().answer(&Question::PartitionForKey { hash: 1, partitions: 2 });
    assert_eq!(answer, Ok(0.into()));
}

#[test]
fn my_kafkas_cluster_calls_all_ten_parts() {
    let script =
        format!("{}crash 1\nwait 25s\ncheck-retention 2 partition=orders-0\n", include_str!("../content/my-kafka.lab"));
    let run = Run::play_with(&Script::parse(&script).script, Some(Code::reference().rules()));
    let unused: Vec<_> = Part::ALL.into_iter().filter(|part| run.end().decision_count(*part) == 0).collect();
    assert_eq!((unused, run.limit_reached()), (Vec::new(), None));
}

#[test]
fn the_title_on_the_tape_is_the_scenes_own() {
    for (id, scene) in SceneId::lessons().zip(scenes()) {
        assert_eq!(id.entry().title, scene.title);
    }
}

#[test]
fn every_decision_of_every_run_has_its_line_on_the_page() {
    let rules: Vec<RuleText> = file("rules.bin");
    for scene in scenes() {
        let run = played(&scene);
        let mut seen = 0;
        for decided in run.events().iter().filter_map(|event| decided(&run, event.id)) {
            let rule = rules.iter().find(|rule| rule.name == decided.rule);
            let rule = rule.unwrap_or_else(|| panic!("content/rules.toml does not list {}", decided.rule));
            let mark = rule.marks.iter().find(|(variant, _)| *variant == decided.variant);
            let line = mark.and_then(|(_, line)| rule.lines.get(*line));
            let line = line.unwrap_or_else(|| panic!("{}: no line for {}", decided.rule, decided.variant));
            assert!(line.contains(&decided.variant), "{}: {line}", decided.rule);
            seen += 1;
        }
        assert!(seen > 0, "{}", scene.slug);
    }
}

/// A rule that is listed and that no event is said to be decided by is never shown.
#[test]
fn every_rule_on_the_page_is_said_to_decide_something() {
    let rules: Vec<RuleText> = file("rules.bin");
    let decided = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/crates/analysis/src/explain/decided.rs");
    let source = std::fs::read_to_string(decided).expect("the file is there");
    let (source, _) = source.split_once("#[cfg(test)]").expect("it has tests");
    for rule in rules {
        assert!(source.contains(&format!("\"{}\"", rule.name)), "no event is decided by {}", rule.name);
    }
}

#[test]
fn the_rules_are_the_source_itself() {
    let rules: Vec<RuleText> = file("rules.bin");
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/..");
    for rule in rules {
        let source = std::fs::read_to_string(format!("{root}/{}", rule.file)).expect("the file is there");
        let there: Vec<&str> = source.lines().skip(rule.first_line - 1).take(rule.lines.len()).collect();
        assert_eq!(rule.lines, there, "{}", rule.name);
    }
}

#[test]
fn each_scene_takes_six_to_eight_minutes_and_an_optional_lesson_about_five() {
    let minutes: Vec<(String, u32)> = scenes().into_iter().map(|scene| (scene.slug, scene.minutes)).collect();
    let course = minutes.iter().filter(|(slug, _)| SceneId::from_slug(slug).is_some_and(|id| id.offset().is_some()));
    assert!(course.clone().count() > 0 && course.clone().all(|(_, minutes)| (6..=8).contains(minutes)), "{minutes:?}");
    // One lesson writes a whole program.
    let allowed = |slug: &str| if slug == "failing-work" { 10..=12 } else { 4..=6 };
    assert!(minutes.iter().all(|(slug, minutes)| !is_optional(slug) || allowed(slug).contains(minutes)), "{minutes:?}");
}

/// Nouns and numbers of the prose that mean nothing until they have been explained.
fn term_of(word: &str) -> Option<Term> {
    Some(match word {
        "high-watermark" => Term::HighWatermark,
        "leader" | "follower" => Term::Leader,
        "epoch-end" | "last-epoch" | "leader-epoch" => Term::LeaderEpoch,
        _ => return None,
    })
}

#[test]
fn no_sentence_uses_a_term_before_the_course_has_explained_it() {
    for scene in scenes() {
        for beat in &scene.beats {
            let pieces = beat.text.iter().chain(&beat.after).flat_map(|piece| &piece.blocks);
            let of_block = |block: &Block| match block {
                Block::Paragraph(spans) => spans.clone(),
                Block::List(items) => items.concat(),
            };
            let asked = beat.ask.iter().flat_map(|ask| {
                let wrong = ask.wrong.iter().flat_map(|wrong| wrong.text.clone());
                ask.question.iter().cloned().chain(wrong).chain([Inline::Value(ask.subject.clone())])
            });
            for span in beat.title.iter().cloned().chain(pieces.flat_map(of_block)).chain(asked) {
                let span = if let Inline::Term { span, .. } = span { *span } else { span };
                let word = match &span {
                    Inline::Noun { role, .. } => role.as_str(),
                    Inline::Value(subject) | Inline::Number { subject, .. } => {
                        subject.split(' ').next().unwrap_or_default()
                    }
                    _ => continue,
                };
                let known = term_of(word).is_none_or(|term| beat.terms.contains(term));
                assert!(known, "{}, {}: `{word}` has not been explained", scene.slug, beat.id);
            }
        }
    }
}

#[test]
fn every_goal_and_every_outcome_has_its_numbers() {
    for (_, practice) in practices() {
        for challenge in &practice.challenges {
            let begins = run_of(&challenge.id, &challenge.script);
            let begun = Sight::new(&begins, begins.moment_of_mark(ChallengeText::HERE).unwrap_or(begins.len()));
            let run = run_of(&challenge.id, &challenge.with(&challenge.solution));
            let said = challenge
                .goal
                .iter()
                .map(|goal| if goal.says.is_empty() { &goal.missed } else { &goal.says })
                .flat_map(|said| [in_words(said, &begun), in_words(said, &end_of(&run))]);
            assert!(said.clone().all(|said| !said.is_empty()));
        }
        for myth in &practice.myths {
            println!("{}: {}", myth.id, in_words(&myth.told, &end_of(&run_of(&myth.id, &myth.script))));
        }
    }
}
