//! What a scene's learner does after the beats: `practice.toml`, `practice.md`, and a script for each thing to do.
//!
//! `practice.md` has a section for each of `by-hand`, `build`, `challenge-<id>`, `search`, `production` and
//! `myth-<id>`. What stands behind the rule (`---`) of a challenge is the list of its hints.

use kafka_lab_analysis::goal::Goal;
use kafka_lab_checker::worst_case::{Asked, Knob};
use kafka_lab_model::ids::Names;
use kafka_lab_sim::command::{Command, Script};
use serde::Deserialize;

use super::build::build_text;
use super::prose::{self, Section, still};
use super::{round, script_of, sections_of};
use crate::Sources;
use crate::model::{
    Block, ChallengeText, ControlText, GoalText, Inline, MythText, PartHead, PartKind, PracticeText, RoundText,
    SearchText, WayText,
};

/// `practice.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Settings {
    /// What the learner can explain in the end, a sentence each.
    explains: Vec<String>,
    card: String,
    #[serde(default)]
    try_next: String,
    round: Option<round::Settings>,
    #[serde(default)]
    challenge: Vec<ChallengeSettings>,
    search: Option<SearchSettings>,
    /// The form for a deployment stands in this scene.
    #[serde(default)]
    deployment: bool,
    /// The search of a pipeline does.
    #[serde(default)]
    pipeline: bool,
    #[serde(default)]
    myth: Vec<MythSettings>,
}

/// The script is `challenge-<id>.lab`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ChallengeSettings {
    id: String,
    par: Option<u32>,
    goal: Vec<GoalSettings>,
    /// What solving it has shown.
    #[serde(default)]
    told: String,
    /// Needed where there are no ways.
    solution: Option<String>,
    #[serde(default)]
    way: Vec<WaySettings>,
    #[serde(default)]
    wrong: Vec<String>,
    #[serde(default)]
    controls: Vec<ControlText>,
}

/// The question as names and values: `question = ["acks=all"]`. The rest is as on the checker's own page.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SearchSettings {
    question: Vec<String>,
    #[serde(default)]
    knobs: Vec<String>,
    #[serde(default)]
    matrix: bool,
}

/// A condition, and the sentence that says it: `{ is = "lost = 0", says = "No record is lost (lost: [](=lost))" }`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct GoalSettings {
    is: String,
    #[serde(default)]
    says: String,
    /// What is said once it has turned out not to be so.
    #[serde(default)]
    missed: String,
}

/// One of several ways that a challenge asks for.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WaySettings {
    id: String,
    name: String,
    goal: Vec<String>,
    solution: String,
}

/// The script is `myth-<id>.lab`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MythSettings {
    id: String,
    shows: Vec<String>,
    /// What the run comes to, in a sentence.
    told: String,
}

/// The practice of a scene and its parts in order; none if the folder has no `practice.toml`.
pub(crate) fn read(sources: &Sources) -> Result<Option<(Vec<PartHead>, PracticeText)>, String> {
    if !sources.contains("practice.toml") {
        return Ok(None);
    }
    let settings: Settings = sources.toml("practice.toml")?;
    let mut sections = sections_of(sources, "practice.md")?;
    let mut parts = Vec::new();
    let mut take = |id: &str| {
        let at = sections.iter().position(|section| section.id == id);
        at.map(|at| sections.remove(at)).ok_or_else(|| format!("practice.md has no section `{id}`"))
    };
    let mut head = |kind, section: &Section| {
        parts.push(PartHead { id: section.id.clone(), kind, title: section.title.clone(), printed: Vec::new() });
    };
    let round = settings.round.map(|it| take(RoundText::ID).map(|section| (it, section))).transpose()?;
    round.iter().for_each(|(_, section)| head(PartKind::Round, section));
    let build = sources.contains("build.toml").then(|| take("build")).transpose()?;
    let build =
        build.inspect(|section| head(PartKind::Build, section)).map(|it| build_text(sources, it)).transpose()?;
    let mut challenges = Vec::new();
    for settings in settings.challenge {
        let section = take(&format!("challenge-{}", settings.id))?;
        head(PartKind::Challenge, &section);
        if settings.par.is_none() || section.after.is_empty() || settings.wrong.len() < 2 {
            return Err(in_challenge(&settings.id, "it needs a par, hints after `---`, and at least two wrong tries"));
        }
        challenges.push(challenge(sources, settings, section)?);
    }
    let mut search = None;
    if let Some(settings) = settings.search {
        let section = take("search")?;
        head(PartKind::Search, &section);
        search = Some(search_text(settings, section)?);
    }
    let mut prose_part = |id: &str, kind| take(id).inspect(|section| head(kind, section)).and_then(|it| still(it.text));
    let deployment = settings.deployment.then(|| prose_part("deployment", PartKind::Deployment)).transpose()?;
    let pipeline = settings.pipeline.then(|| prose_part("pipeline", PartKind::Pipeline)).transpose()?;
    let production = prose_part("production", PartKind::Production)?;
    let myths = settings.myth.into_iter().map(|it| myth(sources, take(&format!("myth-{}", it.id))?, it));
    let myths = myths.collect::<Result<Vec<_>, String>>()?;
    let round = round.map(|(it, section)| round::round_text(it, section, &myths)).transpose()?;
    let whole = |kind, id: &str, title: &str| -> Result<PartHead, String> {
        Ok(PartHead { id: id.to_owned(), kind, title: prose::line(title)?, printed: Vec::new() })
    };
    if !myths.is_empty() {
        parts.push(whole(PartKind::Myths, "myths", "Myths")?);
    }
    parts.push(whole(PartKind::Card, "card", "What you can explain now")?);
    if let Some(section) = sections.first() {
        return Err(format!("practice.md has a section `{}` that practice.toml does not name", section.id));
    }
    let Settings { explains, card, try_next, .. } = settings;
    let explains = explains.iter().map(|line| prose::line(line)).collect::<Result<_, String>>()?;
    let try_next = prose::line(&try_next)?;
    let practice = PracticeText {
        round,
        build,
        challenges,
        search,
        deployment,
        pipeline,
        production,
        myths,
        explains,
        card,
        try_next,
    };
    Ok(Some((parts, practice)))
}

fn challenge(sources: &Sources, settings: ChallengeSettings, section: Section) -> Result<ChallengeText, String> {
    let (id, script) = (settings.id.clone(), script_of(sources, &format!("challenge-{}.lab", settings.id))?);
    challenge_text(script, settings, section).map_err(|problem| in_challenge(&id, &problem))
}

pub(super) fn in_challenge(id: &str, problem: &str) -> String {
    format!("practice.toml, id = \"{id}\": {}", problem.trim_start_matches("practice.toml: "))
}

/// The practice of a teacher's lesson, which has only challenges.
pub(super) fn read_challenges(sources: &Sources) -> Result<(Vec<PartHead>, Vec<ChallengeText>), String> {
    #[derive(Default, Deserialize)]
    #[serde(default, deny_unknown_fields)]
    struct Challenges {
        challenge: Vec<ChallengeSettings>,
    }
    let all = if sources.contains("practice.toml") { sources.toml("practice.toml")? } else { Challenges::default() };
    let mut sections = if sources.contains("practice.md") { sections_of(sources, "practice.md")? } else { Vec::new() };
    let (mut parts, mut challenges) = (Vec::new(), Vec::new());
    for settings in all.challenge {
        // The page tries each control's script, and a lesson's limits don't cover that.
        if !settings.controls.is_empty() {
            return Err(in_challenge(&settings.id, "`controls` is only for the course's own scenes"));
        }
        let id = format!("challenge-{}", settings.id);
        let missing = || in_challenge(&settings.id, &format!("practice.md needs a heading `## Title {{#{id}}}`"));
        let section = sections.remove(sections.iter().position(|section| section.id == id).ok_or_else(missing)?);
        parts.push(PartHead { id, kind: PartKind::Challenge, title: section.title.clone(), printed: Vec::new() });
        challenges.push(challenge(sources, settings, section)?);
    }
    match sections.first() {
        Some(extra) => Err(format!("practice.md, #{}: practice.toml has no challenge for this heading", extra.id)),
        None => Ok((parts, challenges)),
    }
}

fn challenge_text(script: String, settings: ChallengeSettings, section: Section) -> Result<ChallengeText, String> {
    let ChallengeSettings { id, par, goal: lines, told, solution, way: ways, wrong, controls } = settings;
    let hints: Vec<Vec<Inline>> = still(section.after)?.into_iter().fold(Vec::new(), |mut hints, block| {
        match block {
            Block::List(items) => hints.extend(items),
            Block::Paragraph(spans) => hints.push(spans),
        }
        hints
    });
    let first = ways.first().map(|way| way.solution.clone());
    let solution = solution.or(first).ok_or("a challenge needs a `solution`")?;
    let (parsed, names) = (Script::parse(&script).script, names_in(&script));
    for try_ in wrong.iter().chain([&solution]).chain(ways.iter().map(|way| &way.solution)) {
        if let Some(problem) = parsed.parse_insertion(&names, try_).problems.first() {
            return Err(format!("in a solution, {problem}"));
        }
    }
    for ControlText { does, script, .. } in &controls {
        if let Some(problem) = parsed.parse_insertion(&names, script).problems.first() {
            return Err(format!("in the control `{does}`, {problem}"));
        }
    }
    // A goal can be about a client that the solution adds.
    let names = names_in(&ChallengeText::insert(&script, &solution));
    let ways = ways.into_iter().map(|way| {
        let WaySettings { id, name, goal: lines, solution } = way;
        Ok(WayText { id, name: prose::line(&name)?, goal: goal(lines, &names)?, solution })
    });
    let ways = ways.collect::<Result<_, String>>()?;
    let (text, goal, told) = (still(section.text)?, goals(lines, &names)?, prose::line(&told)?);
    Ok(ChallengeText { id, text, hints, par, script, goal, told, ways, solution, wrong, controls })
}

fn search_text(settings: SearchSettings, section: Section) -> Result<SearchText, String> {
    let SearchSettings { question, knobs, matrix: has_matrix } = settings;
    let pairs = question.iter().map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let question: Vec<(String, String)> = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    if let Some(wrong) = Asked::read(&question, &Asked::default()).1.first() {
        return Err(format!("practice.toml, search: {wrong}"));
    }
    if let Some(name) = knobs.iter().find(|name| Knob::ALL.iter().all(|knob| knob.name() != **name)) {
        return Err(format!("practice.toml, search: there is no knob `{name}`"));
    }
    Ok(SearchText { text: still(section.text)?, question, knobs, has_matrix })
}

fn myth(sources: &Sources, section: Section, settings: MythSettings) -> Result<MythText, String> {
    let script = script_of(sources, &format!("myth-{}.lab", settings.id))?;
    let Section { title: claim, text, .. } = section;
    let told = prose::line(&settings.told)?;
    let shows = goal(settings.shows, &names_in(&script))?;
    Ok(MythText { id: settings.id, claim, text: still(text)?, script, shows, told })
}

/// Each condition with its sentence.
fn goals(goals: Vec<GoalSettings>, names: &Names) -> Result<Vec<GoalText>, String> {
    let read = |GoalSettings { is, says, missed }| {
        let condition = goal(vec![is], names)?.pop().unwrap_or_default();
        Ok(GoalText { condition, says: prose::line(&says)?, missed: prose::line(&missed)? })
    };
    goals.into_iter().map(read).collect()
}

/// Checks the conditions, and replaces names with ids so that the app can read them without the script.
fn goal(lines: Vec<String>, names: &Names) -> Result<Vec<String>, String> {
    let goal = Goal::parse_with_names(&lines, names).map_err(|problem| {
        let takes_number = |(start, _)| Goal::parse_with_names(&[format!("{start} 0")], names).is_ok();
        match problem.found.rsplit_once(' ').is_some_and(takes_number) {
            true => format!("practice.toml: the goal `{}` needs a whole number, such as 5", problem.found),
            false => format!("practice.toml: {problem}"),
        }
    })?;
    Ok(if names.is_empty() { lines } else { goal.0.iter().map(ToString::to_string).collect() })
}

fn names_in(script: &str) -> Names {
    let mut names = Names::default();
    for command in Script::parse(script).script.commands() {
        if let Command::Name { id, name } = command {
            names.insert(*id, name);
        }
    }
    names
}
