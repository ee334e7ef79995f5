//! Checks what the canvas shows for the course's briefs.

use kafka_lab::design::{Attack, Brief, Check, Knob, Part, Replay, SearchCache, Sizing, answered_trade_offs};
use kafka_lab::event::EventKind;
use kafka_lab::groups::member::MemberTurn;
use kafka_lab::summary::{FindingKind, Summary};
use kafka_lab_sim::scenario::Scenario;

use crate::platform::content::{CanvasText, packed};
use crate::playback::synced::{Side, SyncedRuns};
use crate::widgets::attack_replay::received;

fn content() -> CanvasText {
    postcard::from_bytes(packed::file(CanvasText::FILE).unwrap()).unwrap()
}

fn payments() -> Brief {
    Brief::parse(&content().briefs[0].1).unwrap()
}

fn finish<T>(work: impl FnMut() -> Option<T>) -> T {
    std::iter::repeat_with(work).flatten().next().unwrap()
}

/// Whether the player shows the design's names, and the harm that the check is about.
fn shows_verdict(sizing: &Sizing, check: &Check, replay: &Replay) -> bool {
    let script = Scenario::parse(&replay.script).scenario;
    let (run, mut playback) = (script.play(), SyncedRuns::new(&[Side::new("", &script)], "show", &[]));
    let end_ms = playback.duration_ms();
    let (last, summary, received) = (playback.snapshot(0, end_ms), Summary::of(&run, run.len()), received(&run));
    let (state, design) = (&last.frame.state, &sizing.design);
    let mut members = state.groups.iter().flat_map(|group| &group.members);
    let has_names = state.brokers.iter().all(|broker| {
        broker.zone.is_some_and(|zone| design.cluster.zones().contains(&zone.as_str()))
            && broker.replicas.iter().all(|replica| replica.partition.topic.as_str() == design.topic.name)
    }) && state.producers[0].node.name.contains(&sizing.workload.source.replace(' ', "-"))
        && members.clone().all(|member| design.groups.iter().any(|group| member.node.name.contains(&group.name)));
    let time_of = |is_it: fn(&EventKind) -> bool| run.events().iter().find(|it| is_it(&it.kind)).map(|it| it.tick.0);
    let (counts, skipped) = (last.counts, summary.records(FindingKind::Skipped));
    let is_harmed = match check {
        Check::Durable { .. } => counts.lost > 0,
        Check::Available { .. } => {
            state.brokers.len() == design.cluster.brokers.len()
                && (counts.sent / 2..counts.sent).contains(&counts.read)
                && !last.findings.is_empty()
        }
        Check::Ordered { .. } => !received.is_sorted(),
        Check::StoredOnce => counts.duplicated > 0,
        Check::AtLeastOnce { .. } if skipped > 0 => true,
        Check::ExactlyOnce { .. } => counts.duplicated + counts.lost + skipped > 0,
        Check::AtLeastOnce { .. } | Check::Replay { .. } | Check::Rebuild { .. } => {
            !received.is_empty() && !received.contains(&"ada 50".to_owned())
        }
        Check::Deletes { .. } => received.len() > 1 && received[0] == "ada 50" && !received.contains(&"ada".to_owned()),
        Check::KeepsUp => counts.read > 0 && members.any(|member| member.backlog.records > 1),
        Check::Latency { ms } => {
            let sent = time_of(|kind| matches!(kind, EventKind::RecordAccumulated { .. })).unwrap();
            time_of(|kind| matches!(kind, EventKind::Acknowledged { .. })).is_some_and(|at| at - sent > i64::from(*ms))
        }
        Check::Deploys { .. } => (0..end_ms).step_by(500).any(|ms| {
            let group = playback.snapshot(0, ms).frame.state.groups.first().and_then(|group| group.node.clone());
            group.is_some_and(|node| node.notes.iter().any(|note| matches!(note, kafka_lab::cluster::Note::Unread(_))))
        }),
        Check::SlowRecords { .. } => {
            time_of(|kind| matches!(kind, EventKind::MemberTurned { turn: MemberTurn::FellOut, .. })).is_some()
        }
        Check::Fits | Check::Recovers { .. } | Check::Budget { .. } => false,
    };
    has_names && is_harmed
}

#[test]
fn every_played_attack_shows_its_verdict_under_the_designs_names() {
    let (mut cache, mut failures) = (SearchCache::default(), String::new());
    for (slug, source) in content().briefs {
        let (brief, mut played) = (Brief::parse(&source).unwrap(), 0);
        let tempting = brief.tempting.iter().map(|example| (brief.design_of(example), example.neglects.as_ref()));
        for (design, only) in tempting.chain([(brief.start(), None)]) {
            let sizing = Sizing::new(design, brief.workload(true));
            for promise in brief.promises(true).iter().filter(|promise| only.is_none_or(|id| *id == promise.id)) {
                let mut attack = Attack::new(&sizing, &promise.check);
                let verdict = finish(|| cache.work(&mut attack));
                let Some(replay) = Replay::new(&sizing, Some(&promise.check), &verdict) else { continue };
                played += 1;
                if !shows_verdict(&sizing, &promise.check, &replay) {
                    failures += &format!("{slug}/{}: {:?}\n", promise.id, replay.script);
                }
            }
        }
        assert!(played > 0, "{slug}");
    }
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn a_name_that_scripts_cannot_use_falls_back_to_the_generic_run() {
    let mut workload = payments().workload(false);
    workload.source = "42 \u{5e97}\ncrash 1".to_owned();
    let sizing = Sizing::new(payments().start(), workload);
    let verdict = Attack::new(&sizing, &Check::StoredOnce).finish();
    assert_eq!(Replay::new(&sizing, None, &verdict).unwrap().script, verdict.script.unwrap());
}

#[test]
fn a_run_without_a_check_gets_names_but_no_zones() {
    let sizing = Sizing::new(payments().start(), payments().workload(false));
    let verdict = Attack::new(&sizing, &Check::Durable { failures: 1 }).finish();
    let Replay { script, scale, .. } = Replay::new(&sizing, None, &verdict).unwrap();
    assert!(script.contains("topic payments") && !script.contains("racks") && scale.is_none(), "{script}");
}

#[test]
fn every_setting_that_the_course_teaches_links_to_a_step() {
    let lessons = content().lessons;
    let mut unlinked: Vec<_> = payments().start().parts().flat_map(Part::knobs).copied().collect();
    unlinked.retain(|knob| lessons.iter().all(|(name, _)| name != knob.name()));
    unlinked.dedup();
    assert_eq!(unlinked, [Knob::MaxInFlight, Knob::BrokerSize, Knob::RackAware, Knob::Upserts]);
}

#[test]
fn the_model_answer_knows_when_more_consumers_would_be_idle() {
    let brief = payments();
    let answers = answered_trade_offs(&Sizing::new(brief.design_of(&brief.references[0]), brief.workload(true)), &[]);
    let (_, answer) = answers.iter().find(|(trade_off, _)| trade_off.knob == Knob::Partitions).unwrap();
    assert!(answer.contains("12 consumers for 12 partitions. More consumers alone won't"), "{answer}");
}

#[test]
fn a_briefs_own_model_answers_are_optional_and_must_name_settings() {
    let with = |table: &str| Brief::parse(&format!("{}\n{table}", Brief::OWN));
    assert_eq!(with("").unwrap().model_answer(Knob::Acks), None);
    assert_eq!(with("[model-answers]\nacks = 'Wait.'").unwrap().model_answer(Knob::Acks), Some("Wait."));
    assert!(with("[model-answers]\nack = 'Wait.'").unwrap_err().says.contains("`ack`"));
}
