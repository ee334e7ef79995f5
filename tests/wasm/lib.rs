//! The core as the browser runs it, with no page around it. It is built beside the site and is no part of it.

mod pipelines;
mod questions;

use kafka_lab::command::{Command, GroupProtocol, Membership, Script, Strategies};
use kafka_lab::ids::{BrokerId, GroupIndex};
use kafka_lab::timeline::{Run, first_difference};
use kafka_lab_checker::checker::Search;
use kafka_lab_checker::checker::spec::{Constants, Protocol, Spec};
use kafka_lab_model::assignors::Assignor;
use kafka_lab_picture::frame::{Window, of_world};
use kafka_lab_sim::deployment::{Restarts, Rollout};
use kafka_lab_sim::sample;
use kafka_lab_sim::soak::soak;
use wasm_bindgen::prelude::wasm_bindgen;

/// Commands of each random script, after its set-up.
const COMMANDS: usize = 60;

/// The hash of the world at the end of the random script with this seed.
#[wasm_bindgen]
#[must_use]
pub fn sample_hash(seed: u32) -> u64 {
    if seed % 50 == 7 {
        return compressing_run(seed).end().hash();
    }
    // Only the soak's scripts have consumer groups.
    if seed % 5 == 4 {
        return Run::play(&soak(u64::from(seed), 200).script).end().hash();
    }
    sample::end_hash(u64::from(seed), COMMANDS)
}

/// Its world holds both codecs' output, for batches that are shorter and longer than an LZ4 block.
fn compressing_run(seed: u32) -> Run {
    let mut script = "version 4\ncluster brokers=1\ntopic t1\nwait 200\npage-cache 1 bytes=20000\n".to_owned();
    for (id, codec) in [("p1", "gzip"), ("p2", "lz4")] {
        script += &format!("producer {id} compression.type={codec} batch.size=100000\n");
        for records in [&format!("count={seed} values=json"), "count=500 values=json", "count=9 values=random"] {
            script += &format!("send {id} {records}\nwait 100\n");
        }
    }
    let parsed = Script::parse(&script);
    assert_eq!(parsed.problems, []);
    Run::play(&parsed.script)
}

/// How many questions [`checker_answer`] answers, from 0 on.
#[wasm_bindgen]
#[must_use]
pub fn checker_questions() -> u32 {
    questions::QUESTIONS
}

/// The checker's answer to the question with this number: states, costs, the run and its script, as text.
#[wasm_bindgen]
#[must_use]
pub fn checker_answer(number: u32) -> String {
    questions::answer(number)
}

/// What is found of transactional pipelines, as text.
#[wasm_bindgen]
#[must_use]
pub fn pipeline_answers() -> String {
    pipelines::answers()
}

/// Looks at every state of KIP-320 with three replicas, two records and three epochs, once each, or once for all that
/// differ by the names of replicas alone. Says how many there are.
#[wasm_bindgen]
#[must_use]
pub fn count_kip_320(symmetry: bool) -> usize {
    let constants = Constants { replicas: 3, log_size: 2, max_records: 2, max_leader_epoch: 2, symmetry };
    let mut search = Search::new(Protocol::new(Spec::Kip320, constants), 0);
    while search.visit_next().is_some() {}
    search.states()
}

/// A group of 100 members shares 1,000 partitions, and does so again after all of them are restarted. `way` is `eager`,
/// `cooperative` or `consumer`. Says whether every partition has a reader in the end.
#[wasm_bindgen]
#[must_use]
pub fn rebalance_large_group(way: &str) -> bool {
    let protocol = if way == "consumer" { GroupProtocol::Consumer } else { GroupProtocol::Classic };
    let first = if way == "cooperative" { Assignor::CooperativeSticky } else { Assignor::Range };
    let strategies = Strategies { first, second: None };
    let settings = Membership { protocol, strategies, ..Membership::of(GroupIndex(1)) };
    let restarts = Restarts::Together;
    let rollout =
        Rollout { members: 100, partitions: 1_000, settings, restarts, down_ms: 5_000, kills: false, works_ms: 0 };
    rollout.play().lanes.all_are_read()
}

/// A long run in which to seek: three brokers and a controller, two readers, a producer that never stops.
#[wasm_bindgen]
#[derive(Debug)]
pub struct LongRun {
    run: Run,
}

#[wasm_bindgen]
impl LongRun {
    /// Plays until there are this many events, in a topic with so many partitions; what has begun then is brought to
    /// its end.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(events: usize, partitions: u16) -> Self {
        let keys = 5 * usize::from(partitions);
        let mut text = format!(
            "version 1\nseed 1\ncluster brokers=3 controllers=1 partitions={partitions}\n\
             network latency.ms=10 jitter.ms=8\nproducer p1 linger.ms=0\n\
             consumer c1 auto.offset.reset=earliest\nconsumer c2 auto.offset.reset=earliest\n",
        );
        for record in 0..events / 10 {
            text.push_str(&format!("send p1 key=k{} value=+{record}\nwait 30\n", record % keys));
        }
        Self { run: Run::play_at_most(&Script::parse(&text).script, events) }
    }

    /// How many events it has.
    #[must_use]
    pub fn events(&self) -> usize {
        self.run.len()
    }

    /// Goes to a moment and makes the frame that would be drawn; says how many cells it has.
    #[must_use]
    pub fn seek(&self, moment: usize) -> usize {
        of_world(&self.run.world_at(moment), Window::ALL).tapes.iter().map(|tape| tape.cells.len()).sum()
    }

    /// Forks the run at a moment, where broker 3 dies, and looks for the first difference; says whether there is one.
    #[must_use]
    pub fn fork(&self, moment: usize) -> bool {
        let crash = Command::Crash { at: BrokerId(3).into(), keep: None };
        let (script, _) = self.run.forked_script(moment, &[crash]);
        first_difference(&self.run, &Run::play_at_most(&script, self.run.len())).is_some()
    }
}
