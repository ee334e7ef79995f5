//! A design's versions, for Undo and Redo. Those around the current one are saved with it, so they survive a reload.

use kafka_lab_design::topology::{Context, Topology};

use web_platform::work::Snapshot;

/// In each direction.
const SAVED_STEPS_MAX: usize = 20;

#[derive(Clone)]
struct Version {
    design: Topology,
    /// So that saving doesn't print every version again.
    text: String,
}

/// Invariant: `now` is a place in `versions`.
#[derive(Clone)]
pub(super) struct History {
    versions: Vec<Version>,
    now: usize,
}

impl History {
    pub(super) fn new(design: Topology) -> Self {
        History { versions: vec![Version { text: design.to_string(), design }], now: 0 }
    }

    /// `None` unless it was saved at this design, which another tab or a progress file may have replaced since.
    pub(super) fn restore(saved: Snapshot, design: &Topology, context: &Context) -> Option<Self> {
        let [now] = saved.numbers[..] else { return None };
        let parse = |(_, text): (usize, String)| Some(Version { design: Topology::parse(&text, context).ok()?, text });
        let versions: Vec<_> = saved.versions.into_iter().map(parse).collect::<Option<_>>()?;
        (versions.get(now)?.design == *design).then_some(History { versions, now })
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        let first = self.now.saturating_sub(SAVED_STEPS_MAX);
        let saved = self.versions.iter().take(self.now + 1 + SAVED_STEPS_MAX).skip(first);
        Snapshot { numbers: vec![self.now - first], versions: saved.map(|version| (0, version.text.clone())).collect() }
    }

    pub(super) fn current(&self) -> &Topology {
        &self.versions[self.now].design
    }

    /// Makes this the next version, in place of those that were undone.
    pub(super) fn add(&mut self, design: Topology) {
        self.versions.truncate(self.now + 1);
        self.versions.push(Version { text: design.to_string(), design });
    }

    /// Whether there is a version so many steps away: −1 is undo.
    pub(super) fn can_travel(&self, steps: isize) -> bool {
        self.now.checked_add_signed(steps).is_some_and(|to| to < self.versions.len())
    }

    pub(super) fn travel(&mut self, steps: isize) {
        if self.can_travel(steps) {
            self.now = self.now.saturating_add_signed(steps);
        }
    }
}
