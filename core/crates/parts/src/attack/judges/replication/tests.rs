//! Most wrong versions are one edit away from a starting version that passes.

use super::election::{AVAILABLE, LAST_RESORT};
use super::high_watermark::{COMMITS, MONOTONIC};
use super::truncation::{CATCHES_UP, KEEPS};
use super::writes::{ACKS_1, ACKS_ALL, REJECTS};
use super::*;
use crate::attack::SearchStep;
use crate::attack::judges::judge;
use crate::attack::testing::{assert_kafka_is_clean, assert_passes, assert_refuted, compile, function};
use crate::describe;

const PARTS: [Part; 4] = [Part::HighWatermark, Part::ChooseLeader, Part::HandleWrite, Part::TruncateTo];

macro_rules! start {
    ($scene:literal, $id:literal) => {
        include_str!(concat!("../../../../starts/", $scene, "/", $id, ".rhai"))
    };
}

#[track_caller]
fn edited(source: &str, old: &str, new: &str) -> String {
    assert!(source.contains(old), "no {old} in {source}");
    source.replace(old, new)
}

fn assert_edits_fail(part: Part, source: &str, edits: &[(&str, &str, usize)]) {
    for (old, new, promise) in edits {
        assert_refuted(part, &edited(source, old, new), *promise);
    }
}

#[test]
fn kafka_keeps_every_promise_in_every_case() {
    PARTS.into_iter().for_each(assert_kafka_is_clean);
}

#[test]
fn reference_versions_pass_and_reach_the_same_states_as_kafka() {
    use kafka_lab_checker::checker::durability::{Harm, Inquiry, Knobs, Question};
    for judge in [&high_watermark::JUDGE, &election::JUDGE, &writes::JUDGE, &truncation::JUDGE] {
        let pass = assert_passes(judge.part, describe(judge.part).reference);
        assert_eq!(pass.difference, None);
        let question = Question::new(Knobs { bounds: judge.bounds, ..Knobs::default() }).unwrap();
        let mut kafka = Inquiry::new(question, Harm::Lost).unwrap();
        kafka.advance(usize::MAX);
        assert!(pass.tried.concat().contains(&format!("all {} states", kafka.states())), "{}", kafka.states());
    }
}

#[test]
fn right_starting_versions_pass() {
    let sources = [start!("04", "isr"), start!("04a", "complete"), start!("05", "checked"), start!("06", "kip-279")];
    for (part, source) in PARTS.into_iter().zip(sources) {
        assert_passes(part, source);
    }
}

#[test]
fn safe_rules_that_differ_from_kafkas_pass_and_say_how() {
    // With too small an ISR, it still commits what every replica has.
    let without_freeze = edited(start!("04", "isr"), "return current;", "");
    let last_epoch = "if reply == () { return log_end; } let last = epochs[epochs.len() - 1];
        if last.epoch > reply.epoch { last.start_offset } else { reply.end_offset }";
    let versions = [
        (edited(&without_freeze, "f.in_sync", "f.in_sync || isr_size < min_isr"), "earlier"),
        (
            edited(start!("04a", "complete"), "for id in isr + elr", "isr.reverse(); for id in isr + elr"),
            "different one",
        ),
        (edited(start!("05", "checked"), "!appended && ", ""), "rejects"),
        (function(Part::TruncateTo, last_epoch), "truncates less"),
    ];
    for (part, (source, words)) in PARTS.into_iter().zip(versions) {
        let difference = assert_passes(part, &source).difference.expect(words);
        assert!(difference.summary.contains(words) && difference.example.differs(), "{difference:?}");
    }
}

#[test]
fn the_model_alone_finds_a_loss_that_plays() {
    let sources =
        [start!("04", "majority"), start!("04a", "live"), start!("05", "minimum"), start!("06", "high-watermark")];
    for (part, source) in PARTS.into_iter().zip(sources) {
        let rules = compile(part, source).rules();
        let mut search = judge(part).search(&rules).unwrap();
        let script = loop {
            match search.step() {
                SearchStep::Working => {}
                SearchStep::Suspect(case) => break case.script(),
                SearchStep::Done(coverage) => panic!("{part:?}: {coverage}"),
            }
        };
        assert_eq!(
            judge(part).check(&Run::play_with(&script, Some(rules))).first().map(|found| found.promise),
            Some(NO_LOSS)
        );
        assert!(judge(part).check(&Run::play(&script)).is_empty());
    }
}

#[test]
fn wrong_high_watermarks_fail() {
    let part = Part::HighWatermark;
    assert_refuted(part, start!("04", "leader"), NO_LOSS);
    assert_refuted(part, start!("04", "majority"), NO_LOSS);
    assert_refuted(part, start!("04", "all"), COMMITS);
    let edits = [
        ("max(current, end)", "current", COMMITS),
        ("max(current, end)", "end", MONOTONIC),
        ("max(current, end)", "max(current, end - 1)", COMMITS),
        ("max(current, end)", "max(current, min(end, current + 1))", COMMITS),
        ("max(current, end)", "if end == leader_end { end } else { current }", COMMITS),
        ("= leader_end", "= min(leader_end, 100)", COMMITS),
        ("f.log_end", "f.log_end + 1", NO_LOSS),
        ("min(end, f.log_end)", "f.log_end", NO_LOSS),
        ("f.in_sync", "f.in_sync && f.id <= 3", NO_LOSS),
        ("f.in_sync", "f.in_sync && f.log_end > 0", NO_LOSS),
        ("isr_size < min_isr", "false", NO_LOSS),
        ("< min_isr", "<= min_isr", COMMITS),
        ("< min_isr", "< 2", COMMITS),
        ("< min_isr", "< min(min_isr, 2)", NO_LOSS),
        ("isr_size <", "1 + followers.filter(|f| f.in_sync).len() <", NO_LOSS),
    ];
    assert_edits_fail(part, start!("04", "isr"), &edits);
}

#[test]
fn wrong_elections_fail() {
    let part = Part::ChooseLeader;
    assert_refuted(part, start!("04a", "live"), NO_LOSS);
    assert_refuted(part, start!("04a", "first-back"), NO_LOSS);
    assert_refuted(part, start!("04a", "last"), AVAILABLE);
    assert_refuted(part, &function(part, "()"), AVAILABLE);
    assert_refuted(part, &function(part, "replicas[0]"), AVAILABLE);
    let edits = [
        ("isr + elr", "isr", AVAILABLE),
        ("if id in live", "if true", AVAILABLE),
        ("if id in live", "if id in live && id <= 3", AVAILABLE),
        ("for id in isr + elr", "let ids = if allow_unclean { live } else { isr + elr }; for id in ids", NO_LOSS),
        ("for id in isr + elr", "let ids = if allow_unclean { isr } else { isr + elr }; for id in ids", NO_LOSS),
        ("elr.is_empty() && ", "", NO_LOSS),
        ("return last_leader;", "", LAST_RESORT),
        ("allow_unclean &&", "false &&", LAST_RESORT),
        ("allow_unclean &&", "(allow_unclean || (isr + elr).is_empty()) &&", NO_LOSS),
        ("last_leader in live", "last_leader != ()", AVAILABLE),
    ];
    assert_edits_fail(part, start!("04a", "complete"), &edits);
}

#[test]
fn wrong_acknowledgements_fail() {
    let part = Part::HandleWrite;
    assert_refuted(part, start!("05", "at-once"), NO_LOSS);
    assert_refuted(part, start!("05", "minimum"), NO_LOSS);
    assert_refuted(part, start!("05", "unchecked"), REJECTS);
    assert_refuted(part, &function(part, r#""reject""#), ACKS_ALL);
    assert_refuted(part, &function(part, r#""wait""#), ACKS_ALL);
    let committed = "high_watermark > last_offset";
    let edits = [
        (committed, "high_watermark >= last_offset", NO_LOSS),
        (committed, "high_watermark > last_offset + 1", ACKS_ALL),
        (committed, "high_watermark == last_offset + 1", ACKS_ALL),
        (committed, "copies >= 3", ACKS_ALL),
        (committed, "copies >= isr_size", NO_LOSS),
        (committed, "copies >= max(isr_size, min_isr)", NO_LOSS),
        (committed, "copies >= 3 || high_watermark > last_offset", NO_LOSS),
        ("< min_isr", "<= min_isr", ACKS_ALL),
        ("< min_isr", "< 2", ACKS_ALL),
        ("!appended", "appended", REJECTS),
        ("acks == 1", "false", ACKS_1),
        ("acks == 1", "acks == 1 && isr_size >= min_isr", ACKS_1),
    ];
    assert_edits_fail(part, start!("05", "checked"), &edits);
}

#[test]
fn truncating_to_the_high_watermark_loses_an_acknowledged_record() {
    let refutation = assert_refuted(Part::TruncateTo, start!("06", "high-watermark"), NO_LOSS);
    let (world, decision) = (refutation.run.end(), refutation.decision.unwrap());
    let (leader, _) = world.default_partition().leader().unwrap();
    assert!(world.default_partition().state.ledger.acknowledged.values().any(|offset| *offset >= leader.log.log_end()));
    assert_eq!((decision.by, returned(&decision)), (leader.id.into(), Some(leader.log.log_end().0)));
}

#[test]
fn wrong_truncations_fail() {
    let part = Part::TruncateTo;
    assert_refuted(part, start!("06", "kip-101"), CATCHES_UP);
    assert_refuted(part, start!("06", "never"), CATCHES_UP);
    assert_refuted(part, &function(part, "0"), NO_LOSS);
    let leaders_end = "min(log_end, reply.end_offset)";
    let unknown_epoch = "if epochs.some(|e| e.epoch == reply.epoch) { reply.end_offset } else { high_watermark }";
    let edits = [
        ("return log_end", "return high_watermark", NO_LOSS),
        (leaders_end, "0", NO_LOSS),
        (leaders_end, "high_watermark", NO_LOSS),
        (leaders_end, "log_end", CATCHES_UP),
        (leaders_end, "max(0, log_end - 1)", NO_LOSS),
        (leaders_end, "min(reply.end_offset, epochs[0].end_offset)", NO_LOSS),
        (leaders_end, unknown_epoch, NO_LOSS),
        ("reply.end_offset", "reply.end_offset + 1", CATCHES_UP),
        ("reply.end_offset", "max(0, reply.end_offset - 1)", NO_LOSS),
        ("> reply.epoch", ">= reply.epoch", NO_LOSS),
        ("> reply.epoch", "== reply.epoch + 1", CATCHES_UP),
        ("reply.end_offset", "max(high_watermark, reply.end_offset)", CATCHES_UP),
        ("> reply.epoch", "> reply.epoch && epochs.some(|own| own.epoch == reply.epoch)", CATCHES_UP),
        ("> reply.epoch", "> reply.epoch && e.start_offset > 0", CATCHES_UP),
        ("e.start_offset", "e.end_offset", CATCHES_UP),
    ];
    assert_edits_fail(part, start!("06", "kip-279"), &edits);
}

#[test]
fn deleting_an_acknowledged_record_counts_even_if_it_is_fetched_again() {
    let script = builder::Builder::new(3, 2, "").write(1).crash(1).build().script();
    let run = Run::play_with(&script, Some(compile(Part::TruncateTo, start!("06", "high-watermark")).rules()));
    assert_eq!(truncation::JUDGE.check(&run).first().map(|violation| violation.promise), Some(KEEPS));
}
