//! What a link or a lesson contains, as text without any of the lab's own wording.

use std::sync::Arc;

use kafka_lab::link::{self, SharedRun};
use kafka_lab::timeline::Run;
use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_content::Scene;
use kafka_lab_content::model::{Block, Inline};

pub(super) fn of_address(address: &str) -> String {
    let read = link::read_live(address).unwrap_or_else(|| link::read(link::find(address).expect("a link")));
    assert_eq!(read.problems, [], "{address}");
    let shared = read.shared.expect("a run");
    let (_, own) = of_run(&shared);
    let Some(beside) = shared.beside else { return own };
    let (trunk, other) = of_run(&beside.shared);
    let fork_ms = trunk.world_at(beside.parted.expect("a fork").moment(&trunk)).tick.0;
    format!("{own}; forked at {fork_ms} ms from {other}")
}

fn of_run(shared: &SharedRun) -> (Arc<Run>, String) {
    let run = Arc::new(Run::play(&shared.script));
    let opened = shared.open(&run);
    assert!(!opened.differs, "the picture differs:\n{}", shared.script);
    let state = |moment| {
        let sight = Sight::new(&run, moment);
        let value = |name| Quantity::parse(name).expect("a quantity").read(&sight).unwrap_or(-1);
        let values = ["stored", "acknowledged", "lost"].map(|name| format!("{name} {}", value(name)));
        format!("{} ms ({})", sight.world.tick.0, values.join(", "))
    };
    let text = format!("a run that opens at {} and ends at {}", state(opened.moment), state(run.len()));
    (run, text)
}

pub(super) fn of_lesson(Scene { text, practice, .. }: &Scene) -> String {
    let mut lines = vec![format!("title: {}", text.title), format!("lead: {:?}", text.lead)];
    for step in &text.beats {
        lines.push(format!("step {}: {}", step.id, Inline::plain(&step.title)));
        lines.extend(step.text.iter().chain(&step.after).map(|piece| prose(&piece.blocks)));
        if let Some(ask) = &step.ask {
            lines.push(format!("asks {} at {}: {}", ask.subject, ask.at, Inline::plain(&ask.question)));
            lines.extend(ask.wrong.iter().map(|wrong| format!("if wrong: {}", Inline::plain(&wrong.text))));
        }
        lines.extend(step.pictures.iter().map(|picture| format!("shows {:?} {:?}", picture.view, picture.partition)));
    }
    for challenge in practice.iter().flat_map(|practice| &practice.challenges) {
        lines.push(format!("challenge {}: {}", challenge.id, prose(&challenge.text)));
        lines.extend(challenge.goal.iter().map(|goal| format!("{}: {}", goal.condition, Inline::plain(&goal.says))));
        lines.extend(challenge.hints.iter().chain([&challenge.told]).map(|spans| Inline::plain(spans)));
        lines.extend([challenge.script.clone(), challenge.solution.clone()]);
    }
    lines.push(text.script.clone());
    lines.join("\n")
}

fn prose(blocks: &[Block]) -> String {
    let items = blocks.iter().flat_map(|block| match block {
        Block::Paragraph(spans) => std::slice::from_ref(spans),
        Block::List(items) => items,
    });
    items.map(|spans| Inline::plain(spans)).collect::<Vec<_>>().join("\n")
}
