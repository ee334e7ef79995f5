//! A scene's opener: `[hook]` in `scene.toml`, and `hook.lab`.

use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_view::frame::Terms;
use kafka_lab_view::goal::Sight;
use kafka_lab_view::ideas::{Context, illustrate};
use serde::Deserialize;

use super::{marks, prose, script_of};
use crate::Sources;
use crate::model::{HookText, WorldText};
use crate::picture::{PictureText, View};

/// The script is `hook.lab`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct HookSettings {
    button: String,
    /// A record with a key that the learner types, this one to begin with.
    key: Option<String>,
    /// Programs and their connections instead of a run.
    #[serde(default)]
    wires: bool,
    /// The mark where it stands until the button is pressed.
    #[serde(default)]
    press: String,
    #[serde(default)]
    world: Vec<WorldSettings>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WorldSettings {
    name: String,
    button: Option<String>,
    /// What makes this world differ from the other.
    command: String,
    told: String,
}

pub(super) fn hook_text(sources: &Sources, settings: HookSettings, terms: Terms) -> Result<HookText, String> {
    let HookSettings { button, key, wires, press, world: worlds } = settings;
    let picture = PictureText::default();
    if wires {
        return Ok(HookText { button, key, wires, press, worlds: Vec::new(), is_flat: false, picture, terms });
    }
    let script = script_of(sources, "hook.lab")?;
    let is_there = |script: &str| marks(script).contains(&press.as_str());
    if !is_there(&script) && !worlds.iter().any(|world| is_there(&world.command)) {
        return Err(format!("the hook names `{press}`, which is no mark of hook.lab"));
    }
    let world = |world: WorldSettings| {
        let script = varied(&script, &world.command).map_err(|problem| format!("hook.lab: {problem}"))?;
        let run = Arc::new(Scenario::parse(&script).scenario.play());
        let mut told = prose::line(&world.told)?;
        prose::tell(&mut told, &Sight::new(&run, run.len()))?;
        Ok(WorldText { name: world.name, button: world.button, script, told })
    };
    let worlds = worlds.into_iter().map(world).collect::<Result<_, String>>()?;
    Ok(HookText { button, key, wires, press, worlds, is_flat: false, picture, terms })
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
    let has_only_readers = frame.actors.iter().all(|actor| matches!(actor.id, Endpoint::Consumer(_)));
    hook.picture.view == View::Logs && frame.tapes.len() == 1 && frame.groups.is_empty() && has_only_readers
}
