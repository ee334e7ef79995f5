//! Work that a control such as “Start over” has replaced. Undo brings it back, even after a reload.

use leptos::prelude::*;

use super::{BYTES_MAX, Snapshot, Work};

const DEPTH_MAX: usize = 20;

/// A handle that is copied freely. Until it is opened, it only has a memory.
#[derive(Clone, Copy, Debug, Default)]
pub struct Replaced {
    history: StoredValue<Option<Work>>,
    /// The latest is last.
    snapshots: RwSignal<Vec<Snapshot>>,
}

impl Replaced {
    pub fn of(work: &Work) -> Self {
        let replaced = Replaced::default();
        replaced.open(work);
        replaced
    }

    /// Switches to what has been replaced in this work.
    pub fn open(self, work: &Work) {
        let history = work.history();
        let saved = history.load().unwrap_or_default().versions;
        self.snapshots.set(saved.iter().filter_map(|(_, text)| Snapshot::decode(text)).collect());
        self.history.set_value(Some(history));
    }

    /// Reactive.
    pub fn is_empty(self) -> bool {
        self.snapshots.read().is_empty()
    }

    /// Reactive.
    pub fn all(self) -> Vec<Snapshot> {
        self.snapshots.get()
    }

    pub fn push(self, snapshot: Snapshot) {
        let mut snapshots = self.snapshots.get_untracked();
        snapshots.push(snapshot);
        let bytes = |all: &[Snapshot]| all.iter().map(|snapshot| snapshot.encode(0).len()).sum::<usize>();
        while snapshots.len() > DEPTH_MAX || snapshots.len() > 1 && bytes(&snapshots) > BYTES_MAX / 4 {
            snapshots.remove(0);
        }
        self.set(snapshots);
    }

    pub fn pop(self) -> Option<Snapshot> {
        let mut snapshots = self.snapshots.get_untracked();
        let latest = snapshots.pop()?;
        self.set(snapshots);
        Some(latest)
    }

    fn set(self, snapshots: Vec<Snapshot>) {
        if let Some(history) = &*self.history.read_value() {
            let versions = snapshots.iter().map(|snapshot| (0, snapshot.encode(0))).collect();
            history.save(&Snapshot { numbers: Vec::new(), versions });
        }
        self.snapshots.set(snapshots);
    }
}
