//! A second opinion on the canvas's verdicts. It plays a design's exported files at full size in the engine, and reads
//! only logs and destinations. `./lab soak --second-opinion` runs more seeds.

mod deployment;
mod designs;
mod experiments;
mod graphs;
mod operators;

use std::ops::Range;

use kafka_lab_design::topology::NodeId;

use self::deployment::{Deployment, exported};
use self::designs::Drawn;
use super::{busiest, own_system, own_verdicts};

/// Whether the canvas passes the design, and whether it fails in the engine.
fn compare(seed: u64, contradictions: &mut Vec<String>) -> (bool, bool) {
    let drawn = Drawn::new(seed);
    let system = own_system(&drawn.text);
    let files = exported(&system);
    let deployment = Deployment::new(&files, &drawn, system.brokers().into_iter().map(|it| it.zone).collect());
    let (verdicts, harms, lagging) = (own_verdicts(&system), deployment.harms(), deployment.lagging(drawn.interval_ms));
    let mut contradict = |what: String| contradictions.push(format!("seed {seed}: {what}: {}", drawn.text));
    let mut fails = lagging.contains(&true);
    for (promise, (_, verdict)) in drawn.promises.iter().zip(&verdicts) {
        fails |= harms.contains_key(promise);
        if let Some(outage) = harms.get(promise).filter(|_| verdict.is_kept()) {
            contradict(format!("{promise} is broken without {outage}"));
        }
    }
    for (worker, lags) in lagging.into_iter().enumerate() {
        let load = busiest(&system, NodeId::Worker(worker));
        if if lags { load < 900_000 } else { load > 1_100_000 } {
            contradict(format!("worker {worker} has a load of {load} millionths"));
        }
        // Its output comes in bursts, so the next one's keys aren't even.
        if load >= 900_000 {
            break;
        }
    }
    (verdicts.iter().all(|(_, verdict)| verdict.is_kept()), fails)
}

fn seeds() -> Range<u64> {
    let seeds = std::env::var("DESIGN_SEEDS").unwrap_or_else(|_| "0..6".into());
    let (from, to) = seeds.split_once("..").expect("seeds such as 0..300");
    from.parse().expect("a seed")..to.parse().expect("a seed")
}

#[test]
fn the_engine_contradicts_no_kept_promise() {
    let mut contradictions = Vec::new();
    let results = Vec::from_iter(seeds().map(|seed| compare(seed, &mut contradictions)));
    let passed = results.iter().filter(|(passes, _)| *passes).count();
    let failed = results.iter().filter(|(passes, fails)| !passes && *fails).count();
    println!("Of {} designs, {passed} pass, and {failed} fail in the engine too.", results.len());
    assert!(contradictions.is_empty(), "{contradictions:#?}");
    assert!(passed.min(failed) >= results.len() / 3, "the designs are too alike");
}
