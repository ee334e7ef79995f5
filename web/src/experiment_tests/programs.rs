//! A lesson's programs are real: each is one process, a group takes over, and what is down stays still.

use std::collections::BTreeSet;
use std::sync::Arc;

use expect_test::expect;
use kafka_lab_model::ids::{ConsumerIndex, Endpoint};
use kafka_lab_picture::close_up::{Body, Content, EntryState, Fences};
use kafka_lab_picture::cluster::{Entity, Health, Note, Target};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::picture::{Host, Instrument, ParcelState};
use kafka_lab_picture::frame::{Frame, ReaderMarkKind, ReplicaRole, TapeId};
use kafka_lab_play::actions::Action;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::{ConsumerEvent, EventKind, NetworkEvent, ProducerEvent};
use kafka_lab_sim::world::{Process, World};
use web_platform::content::View;
use web_widgets::lesson_cluster::lesson_frame;

use super::findings::press;
use super::picture;
use super::trial::{Stop, Trial};
use crate::content_tests::{file, scenes};

pub(super) fn is_down(world: &World, node: Endpoint) -> bool {
    match node {
        Endpoint::Producer(id) => world.producers.get(&id).is_some_and(|it| it.ended),
        _ => matches!(world.process(node), Process::Down { .. }),
    }
}

/// Whatever a machine that is down has done, or is drawn as remembering.
pub(super) fn signs_of_life(trial: &Trial, folded: &mut FoldedRun) -> Vec<String> {
    let Stop { run, picture, terms, .. } = &trial.next;
    let memories = if picture.view == View::Cluster {
        let state = lesson_frame(folded, (run.len(), None), picture, *terms).state;
        let clients = state.producers.iter().chain(state.groups.iter().flat_map(|it| &it.members)).map(|it| &it.node);
        let nodes = clients.chain(&state.controllers).chain(state.brokers.iter().map(|it| &it.node));
        let is_memory = |note: &Note| matches!(note, Note::Assigned(_) | Note::Busy | Note::Blocked | Note::Active);
        let dead = nodes.filter(|it| it.health == Health::Crashed && it.notes.iter().any(is_memory));
        dead.map(|it| it.name.clone()).collect()
    } else if let Some(close_up) = picture.close_up(folded, run.len(), None) {
        in_close_up(&close_up.content)
    } else {
        on_stage(&picture::frame(&trial.next), run.end())
    };
    let memories = memories.into_iter().map(|it| format!("down, but shows memory: {it}"));
    memories.chain(deeds(trial).into_iter().map(|it| format!("down, but acts: {it}"))).collect()
}

/// The machines that sent something although they were down, and the action didn't start them.
fn deeds(Trial { action, before, experiment, .. }: &Trial) -> BTreeSet<Endpoint> {
    let starts = |command: &Command| {
        use Command::{Consumer, Producer, Restart, Start};
        matches!(command, Start { .. } | Restart { .. } | Producer { .. } | Consumer { .. })
    };
    if action.commands.iter().map(|it| it.unscoped()).any(starts) {
        return BTreeSet::new();
    }
    let senders = experiment.run.events()[experiment.forked_at..].iter().filter_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => Some(message.id.from),
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. }) => Some((*producer).into()),
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { .. }) => Some((*consumer).into()),
        _ => None,
    });
    senders.filter(|node| is_down(before, *node)).collect()
}

fn on_stage(frame: &Frame, world: &World) -> Vec<String> {
    let mut found = Vec::new();
    for tape in &frame.tapes {
        let positions = tape.marks.iter().filter(|it| it.kind == ReaderMarkKind::Position);
        let dead = positions.filter(|it| is_down(world, it.consumer.into()));
        found.extend(dead.map(|it| format!("{}'s position", it.consumer)));
        if let TapeId::Broker(id) = tape.id
            && tape.role == ReplicaRole::Leader
            && is_down(world, id.into())
        {
            found.push(format!("broker {id}'s role"));
        }
    }
    for actor in frame.actors.iter().filter(|it| is_down(world, it.id)) {
        if !actor.pending.is_empty() || actor.table.as_ref().is_some_and(|table| !table.rows.is_empty()) {
            found.push(format!("{}'s records", actor.id));
        }
    }
    for (host, instrument) in &frame.picture.instruments {
        let is_memory = match instrument {
            // Finished work has left the program.
            Instrument::Tray { label, records, .. } if label.starts_with("orders ") => {
                records.iter().any(|it| it.note == "to do")
            }
            Instrument::Tray { records, .. } => records.iter().any(|it| it.state != ParcelState::Missing),
            Instrument::Table { rows, .. } => !rows.is_empty(),
            Instrument::Flow { record, .. } => record.is_some(),
            Instrument::Counter(counter) => {
                ["position", "id", "epoch", "sequence"].contains(&&*counter.label)
                    && counter.value.parse::<i64>().is_ok()
            }
            _ => false,
        };
        if let Host::Node(client @ (Endpoint::Producer(_) | Endpoint::Consumer(_))) = host
            && is_memory
            && is_down(world, *client)
        {
            found.push(format!("{client}'s {instrument:?}"));
        }
    }
    found
}

fn in_close_up(content: &Content) -> Vec<String> {
    let is_dead = |body: &Body| matches!(body.health, Health::Crashed | Health::Stopped);
    let is_broker = |body: &Body| matches!(body.target, Target::Entity(Entity::Broker(_)));
    let remembering: Vec<&Body> = match content {
        Content::Queue(it) => it.workers.iter().filter(|it| it.job.is_some()).map(|it| &it.body).collect(),
        Content::Tiers(it) => it.readers.iter().filter(|it| it.position.is_some()).map(|it| &it.body).collect(),
        Content::Cache(it) => it.readers.iter().filter(|it| it.column.is_some()).map(|it| &it.body).collect(),
        Content::Zones(it) => {
            let residents = it.zones.iter().flat_map(|zone| &zone.residents);
            residents.filter(|it| it.tail.is_some() && !is_broker(&it.body)).map(|it| &it.body).collect()
        }
        Content::Route(it) => {
            it.hops.iter().filter(|it| it.batch.is_some() && !is_broker(&it.body)).map(|it| &it.body).collect()
        }
        Content::Quorum(it) => {
            let observers = it.observers.iter().filter(|it| it.read_to.is_some()).map(|it| &it.body);
            it.voters.iter().filter(|it| it.is_active).map(|it| &it.body).chain(observers).collect()
        }
        Content::Rebalance(group) => {
            let claims = |id| group.lanes.iter().any(|lane| lane.claimants.contains(&id));
            group.members.iter().filter(|it| it.latest.is_some() || claims(it.id)).map(|it| &it.body).collect()
        }
        Content::Counts(it) => it.counter.iter().filter(|_| it.totals.iter().any(|it| it.value.is_some())).collect(),
        Content::Work(it) => {
            let programs = it.programs.iter().chain(&it.retrier);
            programs.filter(|it| it.hands.iter().any(|hand| hand.order.is_some())).map(|it| &it.body).collect()
        }
        // Half of a program that lives on is the other half's memory.
        Content::Fences(it) => {
            let split = it.programs.iter().filter(|it| is_dead(&it.reader) != is_dead(&it.writer));
            split.flat_map(|it| [&it.reader, &it.writer]).collect()
        }
        // Its batches are those in the broker's log.
        Content::Batches(_) => Vec::new(),
    };
    remembering.into_iter().filter(|body| is_dead(body)).map(|body| body.name.clone()).collect()
}

/// The soak only samples its actions. This crashes every client, once for each kind of picture in a scene.
#[test]
fn a_crashed_client_shows_no_memory() {
    let mut problems = Vec::new();
    for scene in scenes() {
        let (stops, mut seen) = (Stop::all(&scene), BTreeSet::new());
        let mut folded = FoldedRun::new(Arc::clone(&stops[0].run));
        for stop in stops.iter().rev() {
            let ideas = stop.picture.ideas.iter().filter_map(|it| it.split(' ').next());
            let kinds = ideas.map(str::to_owned).chain([format!("{:?}", stop.picture.view)]);
            if kinds.filter(|kind| seen.insert(kind.clone())).count() == 0 {
                continue;
            }
            let world = stop.run.world_at(stop.picture.moments.end);
            let clients = world.producers.keys().map(|id| Endpoint::from(*id));
            for at in clients.chain(world.consumers.keys().map(|id| (*id).into())).filter(|it| !is_down(&world, *it)) {
                let crash = Action::on("it", "crash", vec![Command::Crash { at, keep: None }]);
                let trial = stop.glance(&crash, &mut folded);
                let found = signs_of_life(&trial, &mut folded);
                problems.extend(found.into_iter().map(|it| format!("{}, without {at}: {it}", stop.name)));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_record_cannot_be_sent_again_by_a_program_that_has_ended() {
    let ended = press("03/key", 9, "End the program").pop().unwrap().next;
    let sends = ended.cards().concat().into_iter().filter(|it| matches!(it.command(), Some(Command::Send { .. })));
    assert_eq!(Vec::from_iter(sends.map(|it| it.name())), Vec::<String>::new());
}

#[test]
fn a_crashed_packers_partition_is_taken_over_after_the_session_timeout() {
    let trials = press("03/hot", 9, "Crash (consumer c2), Wait");
    let (crashed_at, world) = (trials[0].before.tick, trials[1].next.run.end());
    let hot = world.partitions_of_users()[1];
    let readers = |world: &World| {
        let readers = world.partition(hot).consumers().filter(|it| it.assigned).map(|it| (it.id, it.position.0));
        Vec::from_iter(readers)
    };
    assert_eq!(readers(&trials[1].before), []);
    assert_eq!(readers(world), [(ConsumerIndex(1), 8)]);
    let mut events = trials[1].next.run.events().iter();
    let assigned =
        events.rfind(|it| matches!(it.kind, EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. }))).unwrap();
    // The session began with its last heartbeat, and the others learn of the rebalance with their next.
    assert!((42_000..49_000).contains(&(assigned.tick.0 - crashed_at.0)), "{}", assigned.tick);
}

#[test]
fn packing_is_drawn_as_crashed_before_it_skips_an_order() {
    let is_drawn_down = |stop: &Stop| {
        let world = stop.run.world_at(stop.picture.moments.end);
        stop.name == "02a/first" && is_down(&world, ConsumerIndex(1).into())
    };
    assert!(Stop::all(&file("02a.bin")).iter().any(is_drawn_down));
}

fn fences(Stop { run, picture, .. }: &Stop) -> (Fences, String) {
    let close_up = picture.close_up(&mut FoldedRun::new(Arc::clone(run)), picture.moments.end, None).unwrap();
    let Content::Fences(fences) = &close_up.content else { panic!("{picture:?} has another view") };
    ((**fences).clone(), close_up.describe())
}

#[test]
fn restarting_billing_aborts_its_open_receipt_and_it_bills_the_next_payment() {
    for half in ["producer p1", "consumer c1"] {
        let presses = format!("Begin, Send*(producer p1), Crash ({half}), Start ({half}), Send*(producer p9)");
        let trials = press("08/offsets", 9, &presses);
        let crashed = &fences(&trials[2].next).0.programs[0];
        assert_eq!([crashed.reader.health, crashed.writer.health], [Health::Crashed; 2]);
        let (Fences { input, output, committed, .. }, shown) = fences(&trials[4].next);
        let newest = Vec::from_iter(output.entries.iter().rev().take(2));
        assert_eq!([newest[1].state, newest[0].state], [EntryState::Aborted, EntryState::Counts], "{shown}");
        assert_ne!(newest[0].key, newest[1].key, "{shown}");
        assert_eq!((committed, input.entries.len()), (4, 4), "{shown}");
    }
}

#[test]
fn billing_that_is_crashed_and_started_at_any_stop_gives_each_payment_one_receipt() {
    let stops = Stop::all(&file("08.bin"));
    // Without a transaction, a restart can repeat a receipt, which is the point of that step.
    for stop in stops.iter().filter(|it| ["08/transaction", "08/offsets"].contains(&&*it.name)) {
        let mut folded = FoldedRun::new(Arc::clone(&stop.run));
        let restart = Action::on("it", "restart", vec![Command::Restart { consumer: ConsumerIndex(1) }]);
        let (Fences { input, output, .. }, shown) = fences(&stop.take(&restart, &mut folded).next);
        assert!(output.readable().map(|it| &it.key).eq(input.entries.iter().map(|it| &it.key)), "{shown}");
    }
}

#[test]
fn the_coordinators_stay_in_the_picture_while_their_broker_is_down() {
    let (Fences { transactions, .. }, shown) = fences(&press("08/transaction", 9, "Crash (broker 2)")[0].next);
    assert_eq!(Vec::from_iter(transactions.iter().map(|it| it.state)), ["unknown"], "{shown}");
}

#[test]
fn a_zombies_refused_write_is_the_news_when_its_link_is_released() {
    let caption = press("08/zombie", 2, "Release").pop().unwrap().caption();
    assert!(caption.contains("INVALID_PRODUCER_EPOCH"), "{caption}");
}

#[test]
fn a_blocked_program_is_shown_waiting_in_its_call() {
    let trial = press("08/zombie", 0, "Wait").pop().unwrap();
    assert_eq!(fences(&trial.next).0.programs[0].blocking_call, Some("flush()"));
    let trial = press("02a/two", 0, "Crash (broker 1), Commit").pop().unwrap();
    let notes = picture::frame(&trial.next).picture.instruments;
    assert!(notes.iter().any(|it| matches!(&it.1, Instrument::Note { text, .. } if text == "waits in commitSync()")));
}

#[test]
fn each_name_has_its_own_epoch_and_none_goes_down() {
    let stops = Stop::all(&file("08.bin")).into_iter().filter(|it| it.name == "08/generation");
    let lines = stops.map(|stop| fences(&stop).1.lines().find(|line| line.starts_with("Epoch")).unwrap().to_owned());
    expect![[r#"
        Epoch: 7.
        Epoch: bill-a 7, bill-b none.
        Epoch: bill-a 7, bill-b 1.
        Epoch: bill-a 8, bill-b 1."#]]
    .assert_eq(&Vec::from_iter(lines).join("\n"));
}
