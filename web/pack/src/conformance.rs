//! What was compared with a real Kafka, from the results that the tests and `./lab interop` keep.

use std::path::Path;

use kafka_lab_content::conformance::{Results, Stories};
use kafka_lab_play::link;
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;
use serde::de::DeserializeOwned;

use crate::{Cache, disk};

pub(crate) fn read(root: &Path, cache: &Cache) -> Result<Results, String> {
    let (results, scripts) = (root.join("tests/results"), root.join("tests/interop/scripts"));
    let mut stories: Stories = json(&results.join("stories.json"))?;
    for story in &mut stories.played {
        let path = scripts.join(format!("{}.lab", story.story));
        let text = disk::read_text(&path)?;
        let parsed = Script::parse(&text);
        if let Some(problem) = parsed.problems.first() {
            return Err(format!("{}: {problem}", path.display()));
        }
        let play = || Ok(link_to(&Run::play(&parsed.script)));
        story.run = cache.get_or_compute(&format!("story-{}", story.story), &text, play)?;
    }
    let files = disk::list(&results.join("clients"), 1)?;
    let clients = files.iter().filter(|path| path.extension() == Some("json".as_ref())).map(|path| json(path));
    Ok(Results {
        stories,
        clients: clients.collect::<Result<_, _>>()?,
        random: json(&results.join("random.json"))?,
        counts: json(&results.join("counts.json"))?,
    })
}

/// It opens where everybody is there and nothing has happened yet.
fn link_to(run: &Run) -> String {
    let waits = |kind: &EventKind| matches!(kind, EventKind::Commanded(Command::Wait { .. }));
    let begins = run.events().iter().position(|event| waits(&event.kind)).unwrap_or(0);
    link::write(run, begins)
}

fn json<T: DeserializeOwned>(path: &Path) -> Result<T, String> {
    serde_json::from_str(&disk::read_text(path)?).map_err(|problem| format!("{}: {problem}", path.display()))
}
