//! Random edits, most of which make no sense.

use std::ops::Range;

use super::{Rng, chains, graphs};
use crate::design::Knob;
use crate::topology::miniature::Options;
use crate::topology::{Edit, NodeKind, Setting, System, Topology};

/// Makes random edits.
///
/// # Panics
/// If they leave a design that doesn't print or run, or that hints can't complete.
pub fn check_edits(seeds: Range<u64>) {
    for seed in seeds {
        let mut rng = Rng(seed, 0);
        let context = if seed % 2 == 0 { chains::context(&mut rng) } else { graphs::context() };
        let mut system = System::new(Topology::empty(&context), context.clone());
        for _ in 0..rng.below(150) {
            let (mut topology, boxes) = (system.topology.clone(), system.boxes().collect::<Vec<_>>());
            let node = rng.pick(&boxes);
            let setting = rng.pick(&[topology.settings(node, &context), vec![Setting::Knob(Knob::Cleanup)]].concat());
            let edit = match rng.below(24) {
                0..3 => Edit::Add(rng.pick(&[context.palette(), vec![NodeKind::Topic]].concat())),
                3 => rng.pick(&[Edit::Remove(node), Edit::Disconnect(topology.input(node).unwrap_or(node), node)]),
                4 => Edit::Rename(
                    node,
                    rng.expand("{c1|9|a.b|a_b|end|__consumer_offsets|relay}").repeat(rng.pick(&[1, 1, 13])),
                ),
                5..9 => Edit::Set(node, setting, rng.pick(&setting.choices(&topology, &context))),
                _ => Edit::Connect(node, rng.pick(&boxes)),
            };
            if topology.apply(&edit, &context).is_ok() {
                assert_eq!(Topology::parse(&topology.to_string(), &context).as_ref(), Ok(&topology), "seed {seed}");
                system = system.with_topology(topology);
            }
        }
        assert!(!system.small_model(Options::default()).is_refused, "seed {seed}\n{}", system.topology);
        for _ in 0..120 {
            let Some(gap) = system.gap() else { break };
            system = system.with_topology(system.completion(gap.at).applied_to(&system).expect("it applies"));
        }
        assert_eq!(system.gap(), None, "seed {seed}\n{}", system.topology);
        let script = system.sandbox().expect("it runs").to_string();
        assert_eq!(crate::command::Script::parse(&script).problems, [], "{script}");
    }
}
