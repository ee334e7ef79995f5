use super::{IDEAS, loss_account};
use crate::command::Script;
use crate::frame::picture::Instrument;
use crate::frame::{Frame, Terms, on_stage};
use crate::ideas::{Context, illustrate};
use crate::timeline::Run;
use crate::words::story_in;

const REPLICATED: &str = "cluster brokers=3 controllers=1; producer p1 acks=all linger.ms=0; \
    send p1 key=ada value=+50; wait 1000";
const TRANSACTION: &str = "cluster brokers=2 controllers=1 replication.factor=1 offsets.topic.num.partitions=1 \
    transaction.state.log.num.partitions=1; producer p1 transactional.id=x1 linger.ms=0; \
    consumer c1 isolation.level=read_committed; consumer c2; wait 300; transaction p1 begin; \
    send p1 key=ada value=+50; wait 300";

/// Commands are separated by semicolons.
fn play(setup: &str, step: &str) -> Run {
    let parsed = Script::parse(&format!("version 1; {setup}; mark step; {step}\n").replace("; ", "\n"));
    assert_eq!(parsed.problems, []);
    Run::play(&parsed.script)
}

fn frame(run: &Run, ideas: &[&str], asking: bool) -> Frame {
    let step_start = run.moment_of_mark("step").expect("the mark");
    let context = Context { run, moment: run.len(), world: run.end(), step_start, terms: Terms::ALL, asking };
    let mut frame = on_stage(run.end(), None);
    illustrate(&context, "logs", &ideas.iter().map(ToString::to_string).collect::<Vec<_>>(), &mut frame);
    frame
}

/// Checks that the picture states these facts. An empty list means that it states none.
#[track_caller]
fn check(run: &Run, ideas: &[&str], facts: &[&str]) {
    let spoken = frame(run, ideas, false).picture.spoken.join("\n");
    assert_eq!(spoken.is_empty(), facts.is_empty(), "{spoken}");
    for fact in facts {
        assert!(spoken.contains(fact), "no `{fact}` in:\n{spoken}");
    }
}

#[test]
fn the_lag_timer_overruns_until_the_next_check() {
    let cut = |rest| play(REPLICATED, &format!("cut 2-1 both=true; send p1 key=bo value=+20; {rest}"));
    let overdue = cut("wait 34000");
    check(&overdue, &["lag-timer"], &["broker 2: behind 34 s of 30 s", "broker 3: caught up", "check in 10 s"]);
    check(&overdue, &["uncommitted", "log-ends"], &["offset 1, waits for broker 2", "2: reported 1", "3: reported 2"]);
    check(&overdue, &["isr-change"], &[]);
    let facts = ["Broker 2 leaves the ISR (behind for more than 30 s)", "offset 1, now committed"];
    check(&cut("wait 45000"), &["isr-change", "uncommitted"], &facts);
    check(&cut("wait 45000; heal 2-1 both=true; wait 32000"), &["isr-change"], &["Broker 2 rejoins"]);
}

#[test]
fn an_idle_follower_is_not_behind() {
    check(&play(REPLICATED, "cut 2-1 both=true; wait 40000"), &["lag-timer"], &["broker 2: caught up"]);
}

#[test]
fn followers_hear_of_a_commit_one_fetch_late() {
    let sent = |ms| play(REPLICATED, &format!("send p1 key=bo value=+20; wait {ms}"));
    check(&sent(60), &["late-watermark", "last-fetch"], &["3's log: offset 1, hasn't heard", "asked for offset 1"]);
    check(&sent(1000), &["late-watermark"], &[]);
}

#[test]
fn a_silent_leader_is_replaced_by_one_metadata_record() {
    let after = |step| play("cluster brokers=3 controllers=3 partitions=2; wait 1000", step);
    check(&after("wait 1"), &["roles"], &["broker 1: leads partition 0", "broker 1: follows partition 1"]);
    check(&after("crash 1; wait 4000"), &["heartbeats"], &["broker 1: no heartbeat 4", "broker 2: heartbeat"]);
    let facts = ["broker 2: leads partition 0", "Broker 2 takes over", "leader epoch 1"];
    check(&after("crash 1; wait 11000"), &["roles", "election", "partition-epochs"], &facts);
    let facts = ["broker 1: thinks it leads partition 0"];
    check(&after("cut 1-k1 both=true; wait 11000"), &["roles"], &facts);
    check(&after("crash k1; wait 8000"), &["quorum"], &["takes over (2 of 3 is a majority)"]);
    check(&after("crash k1; crash k2; wait 8000"), &["quorum"], &["No active controller (1 of 3 isn't a majority)"]);
}

#[test]
fn a_reply_counts_the_copies_at_the_time() {
    let run = play(REPLICATED, "producer p2 acks=1; send p2 key=bo value=1; send p1 key=cy value=2; wait 900");
    check(&run, &["reply p1 p2"], &["bo 1: acknowledged with 1 copy", "cy 2: acknowledged with 3 copies"]);
    check(&run, &["acks"], &["p1: waited for 3 copies", "p2: waited for 1 copy"]);
    check(&play(REPLICATED, "wait 10"), &["reply"], &[]);
    let run = play(REPLICATED, "config min.insync.replicas=3; crash 3; wait 11000; send p1 key=bo value=1; wait 99");
    check(&run, &["knobs", "reply", "isr-change"], &["min in sync 3", "refused: 2 in sync, needs 3", "fenced it"]);
}

#[test]
fn a_power_cut_loses_what_was_only_in_memory() {
    let setup = format!("{REPLICATED}; sync 1; crash 2; crash 3; wait 11000; send p1 key=bo value=+20; wait 100");
    check(&play(&setup, "wait 1"), &["disk"], &["1's log: offset 0, on disk", "1's log: offset 1, in memory"]);
    let restart = |crash| play(&setup, &format!("{crash}; wait 11000; start 1; wait 3000"));
    let facts = ["offset 1, lost in a power cut", "bo +20: acknowledged, then lost"];
    check(&restart("crash 1 keep=1"), &["cuts", "loss"], &facts);
    check(&restart("crash 1"), &["cuts", "loss"], &[]);
    check(&restart("crash 1 keep=2"), &["disk"], &["1's log: offsets 0 to 1, on disk"]);
}

#[test]
fn a_loss_is_explained_by_what_happened_to_each_copy() {
    let alone = "freeze 2; freeze 3; wait 12000; send p1 key=bo value=+20; wait 100";
    let everywhere = "send p1 key=bo value=+20; wait 600; crash 1 keep=1; crash 2 keep=1; crash 3 keep=1; wait 11000";
    for (before, after, expected) in [
        (alone, "crash 1 keep=1; wait 11000; start 1", "1 copy. Broker 1 lost power before it was on disk. No replica"),
        (alone, "crash 1; thaw 2; wait 11000; elect unclean", "still on broker 1, but broker 2 leads. Broker 2 took"),
        (everywhere, "start 1; start 2; start 3", "wouldn't have added any. Brokers 1, 2 and 3 lost power"),
    ] {
        let run = play(REPLICATED, &format!("{before}; {after}; wait 20000"));
        let account = loss_account(&run, run.len()).expect(expected);
        assert!(account.contains(expected), "{account}");
        assert_eq!(loss_account(&run, run.moment_of_mark("step").expect("the mark")), None);
    }
}

#[test]
fn the_epoch_question_finds_where_logs_diverge() {
    let setup = format!(
        "{REPLICATED}; truncation-rule kip-279; cut 1-2; cut 1-3; send p1 key=bo value=+20; wait 50; crash 1; \
         heal 1-2; heal 1-3; wait 11000; producer p2; send p2 key=cy value=+70; wait 500"
    );
    let diverged = play(&setup, "wait 1");
    let facts = ["differ at offset 1 (cy on broker 2, bo on broker 1)", "so far, 0 (broker 1), 1 (broker 2)."];
    check(&diverged, &["divergence", "epochs"], &facts);
    assert_eq!(frame(&diverged, &["divergence"], true).picture.verdicts, []);
    let repaired = play(&setup, "start 1; wait 3000");
    let facts = ["Where did epoch 0 end?", "Epoch 0 ended at offset 1", "to match the leader, dropping bo +20"];
    check(&repaired, &["cuts", "epoch-question 1"], &facts);
    check(&repaired, &["divergence", "loss"], &[]);
    let caption = frame(&repaired, &["epochs", "epoch-question 1", "cuts"], false).caption.to_string();
    assert_eq!(caption, "Broker 1 copies cy +70, stamp and all.", "the cut is no longer the latest news");
}

#[test]
fn the_counter_has_every_epoch_including_those_without_records() {
    let run = play(REPLICATED, "crash 1; fence 1; wait 60; crash 2; fence 2; wait 60; crash 3; fence 3; wait 60");
    let instruments = frame(&run, &["epochs"], false).picture.instruments;
    let [(_, Instrument::EpochCounter(ticks))] = &instruments[..] else { panic!("{instruments:?}") };
    let ticks: Vec<_> = ticks.iter().map(|it| (it.epoch.0, it.leader.map(|id| id.0), it.has_records)).collect();
    assert_eq!(ticks, [(0, Some(1), true), (1, Some(2), false), (2, Some(3), false), (3, None, false)]);
}

#[test]
fn a_sequence_number_catches_a_retry_but_not_a_restart() {
    let setup = "cluster brokers=1; producer p1 enable.idempotence=true request.timeout.ms=1000; wait 100";
    let lost = |rest| play(setup, &format!("drop-next produce-response 1-p1; send p1 key=a value=1; wait 99; {rest}"));
    check(&lost("wait 1"), &["reply", "producer-counters"], &["the reply is lost", "p1: id 0", "p1: sequence 0"]);
    check(&lost("wait 2000"), &["reply"], &["not stored again (already has id 0, sequence 0)"]);
    let facts = ["offset 1, id 1, seq 0", "stored twice (sent as id 0, then as id 1)"];
    check(&lost("crash p1; send p1 key=a value=1; wait 300"), &["stamps", "repeats"], &facts);
}

#[test]
fn a_zombie_is_refused_by_comparing_epochs() {
    let run = play(TRANSACTION, "producer p2 transactional.id=x1; wait 600; send p1 key=bo value=1; wait 300");
    let facts = ["p1: epoch 0", "p1: sequence 1", "p2: epoch 2", "epoch seen 1", "refused: 0 is older than 1"];
    check(&run, &["producer-counters", "epoch-check"], &facts);
    check(&run, &["transactions", "isolation c1"], &["offsets 0 to 1, aborted", "has read nothing"]);
    check(&run, &["isolation c2"], &["has read ada +50"]);
}

#[test]
fn a_replaced_member_keeps_its_old_generation() {
    let step = "consumer c3 group=g1 session.timeout.ms=6000; wait 5000; freeze c3; consumer c4 group=g1; \
        wait 12000; add-offsets p1 consumer=c3; wait 300";
    check(&play(TRANSACTION, step), &["generations"], &["c3: generation 1", "c4: generation 2", "offset is refused"]);
}

#[test]
fn no_idea_has_a_verdict_without_a_cluster() {
    let ideas: Vec<_> = IDEAS.iter().map(|(name, _)| *name).collect();
    assert_eq!(frame(&play("# no cluster", "wait 1"), &ideas, false).picture.verdicts, []);
}

#[test]
fn the_story_admits_a_skipped_session_timeout() {
    let shortcuts = |step| {
        let run = play(REPLICATED, step);
        run.events().iter().filter(|event| story_in(&run, event).to_string().contains("shortcut")).count()
    };
    assert_eq!([shortcuts("crash 1; fence 1; wait 10"), shortcuts("crash 1; wait 11000")], [1, 0]);
}
