//! A scene's opener: `[hook]` in `scene.toml`, and `hook.lab`.

use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::timeline::Run;
use kafka_lab_view::frame::Terms;
use kafka_lab_view::goal::Sight;
use kafka_lab_view::ideas::{Context, illustrate};
use serde::Deserialize;

use super::{prose, script_of};
use crate::Sources;
use crate::model::{HookText, Inline, WorldText};
use crate::picture::{PictureText, View};
use crate::toy::Control;

/// The script is `hook.lab`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct HookSettings {
    goal: String,
    wires: Option<String>,
    control: Vec<Control>,
    /// Moves that reach the goal. Each is a control's label, with `: value` after it for an input.
    win: Vec<String>,
    /// Plausible moves that don't.
    lose: Vec<String>,
    world: Vec<WorldSettings>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WorldSettings {
    name: String,
    /// What makes this world differ from the other.
    command: Option<String>,
    told: String,
    #[serde(default)]
    wins: Vec<String>,
}

const START: &str = "start";

pub(super) fn hook_text(sources: &Sources, settings: HookSettings, terms: Terms) -> Result<HookText, String> {
    let HookSettings { goal, wires, control: controls, win, lose, world } = settings;
    let (mut worlds, mut can_lose) = (Vec::new(), wires.is_some());
    for WorldSettings { name, command, told, wins } in world {
        let mut script = format!("{}\nmark {START}\n", script_of(sources, "hook.lab")?);
        if let Some(command) = command {
            script = varied(&script, &command).map_err(|problem| format!("hook.lab: {problem}"))?;
        }
        let start = Arc::new(Scenario::parse(&script).scenario.play());
        let (won, lost) = (play(&start, &controls, &win)?, play(&start, &controls, &lose)?);
        let (outcome, end) = (prose::line(&told)?, Sight::new(&won, won.len()));
        let mut world = WorldText { name, script: won.scenario().to_string(), told: outcome.clone(), outcome, wins };
        prose::tell(&mut world.told, &end)?;
        if !world.is_won(&end) {
            let told: String = world.told.iter().map(Inline::text).collect();
            return Err(format!("the hook's `win` doesn't reach {:?}. It ends with: {told}", world.wins));
        }
        can_lose |= !lose.is_empty() && !world.is_won(&Sight::new(&lost, lost.len()));
        worlds.push(world);
    }
    if !can_lose {
        return Err("the hook's `lose` needs moves that miss its goal".to_owned());
    }
    let (press, picture) = (START.to_owned(), PictureText::default());
    Ok(HookText { goal, controls, wires, press, worlds, is_flat: false, picture, terms })
}

fn play(start: &Arc<Run>, controls: &[Control], moves: &[String]) -> Result<Arc<Run>, String> {
    moves.iter().enumerate().try_fold(Arc::clone(start), |run, (count, text)| {
        let (label, value) = text.split_once(": ").map_or((text.as_str(), None), |(label, value)| (label, Some(value)));
        let control = controls.iter().find(|control| control.label == label);
        let control = control.ok_or_else(|| format!("the hook has no control `{label}`"))?;
        let next = control.apply(&run, run.len(), value.unwrap_or(control.value(count)));
        Ok(Arc::new(next.ok_or_else(|| format!("the hook's move `{text}` is refused"))?))
    })
}

/// A script with this command where it says `mark vary`.
fn varied(script: &str, command: &str) -> Result<String, String> {
    const VARY: &str = "mark vary\n";
    match script.matches(VARY).count() {
        1 => Ok(script.replace(VARY, &format!("{VARY}{command}\n"))),
        count => Err(format!("`mark vary` stands there {count} times, expected once")),
    }
}

/// Whether the world ends as one log with nothing but its readers under it.
pub(super) fn is_flat(hook: &HookText, world: &WorldText) -> bool {
    let run = Scenario::parse(&world.script).scenario.play();
    let (step_start, terms) = (run.moment_of_mark(&hook.press).unwrap_or(0), hook.terms);
    let mut frame = hook.picture.base_frame(run.end(), hook.picture.partition_in(run.end()));
    frame.keep_to(terms);
    let context = Context { run: &run, moment: run.len(), world: run.end(), step_start, terms, asking: false };
    illustrate(&context, "", &hook.picture.ideas, &mut frame);
    let has_only_readers = frame
        .actors
        .iter()
        .all(|actor| matches!(actor.id, Endpoint::Consumer(_)) || frame.picture.quiet.contains(&actor.id));
    hook.picture.view == View::Logs && frame.tapes.len() == 1 && frame.groups.is_empty() && has_only_readers
}
