//! The same for operators: their exported files are run through crashes and with late records, and their
//! results are compared with what was sent.

use std::collections::BTreeMap;

use super::deployment::{Deployment, WANTED, exported};
use super::designs::{AT_LEAST_ONCE, Choices, Drawn, EXACTLY_ONCE};
use super::experiments::{KEYS, Run};
use super::{own_system, own_verdicts, seeds};

const COUNTED_ONCE: &str = "counted-once=processor w1";
const COUNTS_LATE: &str = "counts-late=processor w1 10s";
const FINDS_ROW: &str = "at-least-once=join w1";

/// A count or a lookup.
fn draw_stateful(seed: u64) -> Drawn {
    let mut choices = Choices { seed, made: 0 };
    let (partitions, consumers) = (choices.pick(&[2, 3, 4], &[]), choices.pick(&[1, 2], &[]));
    let topic = |name, from, partitions| {
        format!("[topic {name}];from={from};partitions={partitions};replication.factor=3;min.insync.replicas=2;")
    };
    let (from, worker, promises) = if seed / 2 % 3 == 2 {
        let table = topic("table", "source r", choices.pick(&[partitions], &[1, 6]));
        let lookup = "[join w1];from=topic t1;from=topic table;join-type=lookup";
        ("join w1", format!("[source r];key=entity;{table}cleanup.policy=compact;{lookup}"), vec![FINDS_ROW])
    } else {
        let (window_ms, grace_ms) = (choices.pick(&[0, 20_000, 60_000], &[]), choices.pick(&[600_000], &[0, 9_999]));
        let (key, commit) = (choices.pick(&["none", "entity"], &[]), choices.pick(&["transaction"], &["after"]));
        let count = format!("operator=count;window.ms={window_ms};grace.ms={grace_ms};new-key={key};commit={commit}");
        ("processor w1", format!("[processor w1];from=topic t1;{count}"), vec![COUNTED_ONCE, COUNTS_LATE])
    };
    let text = format!(
        "version 4;[cluster];brokers=3;zones=3;[source s];key=entity;peak=10;rate=10;{}{worker};consumers={consumers};\
         work.ms=20;{}[promises];{}",
        topic("t1", "source s", partitions),
        topic("t2", from, 1),
        promises.join(";")
    );
    Drawn { text, promises, interval_ms: 100, work_ms: vec![20] }
}

/// A filter or a branch in front of a database. The branch sends what it selects elsewhere.
fn draw_selection(seed: u64) -> Drawn {
    let mut choices = Choices { seed, made: 0 };
    let copies = format!("partitions={};replication.factor=3;min.insync.replicas=2", choices.pick(&[2, 3], &[]));
    let (commit, write) = (choices.pick(&["transaction"], &["after"; 3]), choices.pick(&["upsert"], &["insert"; 3]));
    let (operator, other) = match seed / 2 % 2 {
        0 => ("filter", String::new()),
        _ => ("branch", format!("[topic other];from=processor w1;{copies};")),
    };
    let promises = vec![AT_LEAST_ONCE, EXACTLY_ONCE];
    let text = format!(
        "version 4;[cluster];brokers=3;zones=3;[source s];key=entity;peak=10;rate=10;[topic t1];from=source s;{copies};\
         [processor w1];from=topic t1;operator={operator};commit={commit};consumers=1;work.ms=20;\
         [topic t2];from=processor w1;{copies};{other}[group w2];from=topic t2;consumers=1;work.ms=20;\
         [destination d];from=group w2;write={write};[promises];{}",
        promises.join(";")
    );
    Drawn { text, promises, interval_ms: 100, work_ms: vec![20, 20] }
}

/// The key and the value of each result that a `read_committed` consumer gets.
fn results(run: &Run) -> Vec<(Vec<u8>, String)> {
    let output = run.world.partition_views().find(|view| view.id.topic.as_str() == "t2").expect("a topic");
    let records = output.leader().expect("a leader").0.replica.committed_records();
    let bytes = |bytes: Option<&[u8]>| bytes.unwrap_or_default().to_vec();
    records
        .map(|(it, _)| (bytes(it.key.as_deref()), String::from_utf8(bytes(it.value.as_deref())).expect("text")))
        .collect()
}

/// The sum of each key's last total.
fn counted(run: &Run) -> usize {
    BTreeMap::from_iter(results(run)).values().map(|total| total.parse::<usize>().expect("a count")).sum()
}

/// After a restart in the middle of a poll, at each of these moments.
fn restarted(healthy: &Run) -> impl Iterator<Item = Run> {
    [45, 75, 130].into_iter().map(|ms| {
        let mut run = healthy.clone();
        run.send(1, 1);
        run.play(&format!("wait {ms}\nrestart member-1-0\nwait 70s"));
        run
    })
}

fn is_broken(promise: &str, deployment: &Deployment) -> bool {
    let mut run = Run::new(&deployment.setup);
    if promise == FINDS_ROW {
        run.play(&String::from_iter((0..100).map(|key| format!("send p1 topic=table key=k{key} value=row\n"))));
        run.play("wait 5s");
    }
    run.send(1, 1);
    run.play("wait 3s");
    match promise {
        COUNTED_ONCE => restarted(&run).any(|run| counted(&run) != run.sent),
        COUNTS_LATE => {
            let send = |ms: u32| format!("send p1 topic=t1 key=k0 value=0 timestamp={ms}\nwait 2s\n");
            run.play(&[69_999, 59_999].map(send).concat());
            counted(&run) != KEYS + 2
        }
        AT_LEAST_ONCE | EXACTLY_ONCE => restarted(&run).any(|run| {
            let (rows, is_filter) = (run.rows(), deployment.setup.contains(" filter="));
            (0..run.sent).any(|number| {
                let copies = rows.iter().filter(|row| **row == number).count();
                let expected = usize::from(number.to_string().contains(WANTED) == is_filter);
                if promise == EXACTLY_ONCE { copies != expected } else { copies.min(1) != expected }
            })
        }),
        _ => restarted(&run).any(|run| {
            let joined = results(&run);
            (0..run.sent).any(|number| joined.iter().all(|(_, value)| *value != format!("{number},row")))
        }),
    }
}

#[test]
fn the_engine_contradicts_no_kept_promise_about_a_count_or_a_lookup() {
    compare(draw_stateful);
}

#[test]
fn the_engine_contradicts_no_kept_promise_behind_a_filter_or_a_branch() {
    compare(draw_selection);
}

fn compare(draw: fn(u64) -> Drawn) {
    let mut verdicts = Vec::new();
    for seed in seeds() {
        let drawn = draw(seed);
        let system = own_system(&drawn.text);
        let files = exported(&system);
        let deployment = Deployment::new(&files, &drawn, system.brokers().into_iter().map(|it| it.zone).collect());
        for (promise, (_, verdict)) in drawn.promises.iter().zip(own_verdicts(&system)) {
            let is_broken = is_broken(promise, &deployment);
            assert!(!(is_broken && verdict.is_kept()), "seed {seed}: {promise} is broken: {}", drawn.text);
            verdicts.push((verdict.is_kept(), is_broken));
        }
    }
    let [kept, confirmed] =
        [(true, false), (false, true)].map(|kind| verdicts.iter().filter(|it| **it == kind).count());
    println!("Of {} promises, {kept} are kept, and {confirmed} are broken in the engine too.", verdicts.len());
    assert!(kept > 0 && confirmed > 0, "the designs are too alike");
}
