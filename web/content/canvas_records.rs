//! What a record on the design canvas says about itself.

use kafka_lab_design::topology::{Chip, Mark, NodeKind};

pub(super) const FOLLOW: &str = "Follow a record";
pub(super) const STOP: &str = "Stop following";
pub(crate) const HINT: &str = "Select a box to see its records. The one that you choose lights up in every box.";
pub(super) const EMPTY: &str = "No record is shown here at the moment.";
pub(super) const BROKERS: &str = "the brokers";

pub(super) fn title(name: &str) -> String {
    format!("Records in {name}")
}

pub(super) fn label(chip: &Chip) -> String {
    if chip.mark == Mark::Plain { chip.label.clone() } else { format!("{} ({})", chip.label, chip.mark.word()) }
}

/// `senders` are the boxes that it can have come from, and `holders` the others that show it.
pub(super) fn story(kind: NodeKind, mark: Mark, senders: &[String], holders: &[String]) -> String {
    let is_here = mark != Mark::Missing;
    let sentences = [
        (is_here && !senders.is_empty()).then(|| format!("It came from {}.", senders.join(" or "))),
        state(mark).map(str::to_owned),
        is_here.then(|| reason(kind).to_owned()),
        (!holders.is_empty()).then(|| format!("You can also see it in {}.", holders.join(", "))),
    ];
    Vec::from_iter(sentences.into_iter().flatten()).join(" ")
}

fn state(mark: Mark) -> Option<&'static str> {
    Some(match mark {
        Mark::Plain => return None,
        Mark::Bad => "It is a bad record, which can't be processed.",
        Mark::Failed => "A service has failed for it.",
        Mark::Tombstone => "It is a tombstone, which deletes its key.",
        Mark::Aborted => "Its transaction was aborted.",
        Mark::Duplicate => "It has arrived more than once.",
        Mark::Late => "It arrived after a later record.",
        Mark::Missing => "It should be here, but it isn't.",
    })
}

fn reason(kind: NodeKind) -> &'static str {
    match kind {
        NodeKind::Source => "It started here. A source shows what it has sent.",
        NodeKind::Relay => "It is a row of the outbox, which the relay sends on.",
        NodeKind::Processor | NodeKind::Consumer | NodeKind::ShareGroup => "It is waiting to be processed.",
        NodeKind::Join => "It is waiting to be processed, or for its partner.",
        NodeKind::Database | NodeKind::Service | NodeKind::Region => "This is the end of its route.",
        NodeKind::Cluster => "Each replica of its partition keeps a copy.",
        NodeKind::Topic | NodeKind::Table | NodeKind::DeadLetters | NodeKind::RetryTopic | NodeKind::OutputTopic => {
            "Reading doesn't remove it: it stays until retention or compaction does."
        }
    }
}
