//! My Kafka: the parts that a learner has written, as a picture, a running cluster, a file and a link.

mod picture;
mod running;
mod view;

use kafka_lab_model::seam::Part;
use kafka_lab_parts::join;
use leptos::prelude::*;

use web_platform::parts::{Standing, Store, is_solution};
use web_platform::progress::Progress;

pub(crate) use self::view::MyKafka;

#[derive(Clone, Debug, PartialEq, Eq)]
enum Status {
    Unproven,
    Passed,
    /// With the harm, or the error.
    Failed(String),
}

#[derive(Clone, Debug)]
struct CustomPart {
    part: Part,
    source: String,
    status: RwSignal<Status>,
    /// It is the lab's solution, or was written after seeing that.
    is_revealed: bool,
}

/// The parts on the page: the learner's own, or those of a link.
#[derive(Clone, Copy)]
struct PartSet {
    parts: StoredValue<Vec<CustomPart>>,
    is_shared: bool,
    store: Store,
    /// How often the running cluster has called each of [`Part::ALL`].
    calls: RwSignal<Option<[u64; Part::ALL.len()]>>,
}

impl PartSet {
    /// Shared parts are unproven until they are attacked here.
    fn new(shared: Option<Vec<(Part, String)>>) -> Self {
        let (store, progress) = (Store::new(), Progress::use_context());
        let parts = Part::ALL.into_iter().filter_map(|part| {
            let saved = untrack(|| store.read(part));
            let (source, is_passed) = match &shared {
                Some(shared) => (&shared.iter().find(|(other, _)| *other == part)?.1, false),
                None => (saved.code()?, saved.passed.is_some()),
            };
            let status = RwSignal::new(if is_passed { Status::Passed } else { Status::Unproven });
            let was_shown = shared.is_none() && untrack(|| Standing::of(part, store, progress)) == Standing::Revealed;
            Some(CustomPart { part, source: source.clone(), status, is_revealed: was_shown || is_solution(source) })
        });
        let parts = StoredValue::new(parts.collect());
        PartSet { parts, is_shared: shared.is_some(), store, calls: RwSignal::new(None) }
    }

    fn count(self, status: &Status) -> usize {
        self.parts.read_value().iter().filter(|custom| custom.status.get() == *status).count()
    }

    fn built(self) -> usize {
        let parts = self.parts.read_value();
        parts.iter().filter(|custom| !custom.is_revealed && custom.status.get() == Status::Passed).count()
    }

    /// The file that `kafka-lab attack` reads.
    fn file(self) -> String {
        join(self.parts.read_value().iter().map(|custom| (custom.part, custom.source.as_str())))
    }
}
