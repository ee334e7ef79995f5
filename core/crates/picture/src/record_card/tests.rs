//! A record's copies are that record, and not whatever else is at its offset.

use std::sync::Arc;

use super::*;
use crate::command::Script;
use crate::fold::FoldedRun;
use crate::ids::Tick;
use crate::timeline::Run;

fn play(script: &str) -> FoldedRun {
    let parsed = Script::parse(&format!("version 1\n{script}"));
    assert_eq!(parsed.problems, []);
    FoldedRun::new(Arc::new(Run::play(&parsed.script)))
}

#[test]
fn a_diverged_replica_has_no_copy() {
    let mut run = play(
        "cluster brokers=3 controllers=1\nproducer p1 acks=1\nsend p1 key=ada\nwait 1000\ncut 1-2 both=true
         cut 1-3 both=true\nsend p1 key=bo\nwait 100\ncrash 1\nwait 12000\nproducer p2\nsend p2 key=cy\nwait 2000",
    );
    let world = run.seek(usize::MAX, |_| None).clone();
    let at = |broker, offset| RecordLocation::new(PartitionId::FIRST, Some(BrokerId(broker)), offset);
    let says = |at| RecordCard::read(&world, at, None).sentences.join(" ");
    assert_eq!(says(at(2, 0)), "Written by p1. Also on broker 1 and broker 3.");
    assert_eq!(says(at(2, 1)), "Written by p2. Also on broker 3.");
    assert!(says(at(1, 1)).starts_with("Written by p1.") && says(at(1, 1)).ends_with("No other server has it."));
    assert_eq!(says(at(2, 2)), NOT_HERE);

    let picture = run.frame(Tick::ZERO, None).state;
    assert_eq!(picture.copies(at(2, 1)), [at(2, 1), at(3, 1)]);
    assert!(picture.record_card(at(2, 1)).sentences.iter().all(|it| !it.contains("p2")));
}

#[test]
fn a_metadata_record_that_lost_an_election_is_not_committed() {
    let run = play(
        "cluster brokers=3 controllers=3\nwait 1000\ncut k1-k2 both=true\ncut k1-k3 both=true
         config min.insync.replicas=2\nwait 50\ncrash k1\nwait 8000",
    );
    let world = run.run().end();
    let old = world.controllers.values().next().unwrap();
    let at = RecordLocation { log: Log::Metadata, holder: Some(old.id.into()), offset: old.log_end().0 - 1 };
    let answer = |at| RecordCard::read(world, at, Some(&Removals::default())).answer.unwrap().text;
    assert_eq!(at.copies(world), [at]);
    assert!(answer(at).starts_with("It was never committed"), "{}", answer(at));
    assert!(answer(RecordLocation { holder: None, ..at }).starts_with("It is committed"));
    assert_eq!(RecordLocation { offset: 0, ..at }.copies(world).len(), 6);
}
