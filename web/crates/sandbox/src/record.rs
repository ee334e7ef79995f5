//! The selected record.

use kafka_lab_model::ids::{BrokerId, PartitionId};
use kafka_lab_picture::cluster::{Entity, Target};
use kafka_lab_picture::record_card::{RecordCard, RecordLocation};
use leptos::prelude::*;

use super::popup::Popup;
use super::state::Sandbox;
use web_drawing::paint::shape::Bounds;

impl Sandbox {
    /// Opens a partition's popup at one of its records; by default, the leader's newest.
    pub(super) fn open_partition(self, partition: PartitionId, at: Option<(BrokerId, Option<i64>)>, anchor: Bounds) {
        self.record.set(RecordLocation::nearest(self.session.read_untracked().live().world(), partition, at));
        self.popup.set(Some((Popup::Menu(Target::Entity(Entity::Partition(partition))), anchor)));
    }

    /// The selected record and its copies.
    pub(super) fn copies(self) -> Vec<RecordLocation> {
        let is_open = matches!(self.popup.get(), Some((Popup::Menu(Target::Entity(Entity::Partition(_))), _)));
        self.record
            .get()
            .filter(|_| is_open)
            .map(|it| it.copies(self.session.read().live().world()))
            .unwrap_or_default()
    }
}

pub(super) fn record_viewer(sandbox: Sandbox) -> Option<AnyView> {
    // Finding a key's next record can scan the log, so the card only follows the clock by the second.
    let version = Memo::new(move |_| (sandbox.session.read().live().now().0 / 1_000, sandbox.copies()));
    let read = move |at| {
        let (_, session) = (version.read(), sandbox.session.read_untracked());
        // In a drill, why a record is there is for the reader to find out.
        let removals = sandbox.on_call.read().is_none().then(|| session.live().summarizer().removals());
        RecordCard::read(session.live().world(), at, removals)
    };
    web_widgets::record_viewer::record_viewer(sandbox.record, Callback::new(read))
}
