//! What the tests of several subjects do alike.

use kafka_lab::cli::Exit;
use kafka_lab::command::Script;
use kafka_lab::event::{Event, EventKind, ProducerEvent};
use kafka_lab::ids::{BrokerId, ControllerId};
use kafka_lab::rules::election::Registration;
use kafka_lab::timeline::Run;
use kafka_lab::world::{BrokerView, ControllerView, ErrorCode, World};
use kafka_lab_analysis::words::story;

/// Parses a script that has no problems. It is of version 1 unless it names another.
pub(crate) fn parse(text: &str) -> Script {
    let parsed = Script::parse(&format!("version 1\n{text}"));
    assert_eq!(parsed.problems, [], "{text}");
    parsed.script
}

pub(crate) fn play(text: &str) -> Run {
    Run::play(&parse(text))
}

/// Plays a script of which no line is refused.
pub(crate) fn play_accepted(text: &str) -> Run {
    let run = play(text);
    let refused = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
    assert_eq!(refused.map(|event| story(event).to_string()), None, "{text}");
    run
}

/// No promise is broken at any moment.
pub(crate) fn checked(run: Run) -> Run {
    let mut world = World::new(run.seed());
    for event in run.events() {
        world.apply_event(event);
        assert_eq!(world.broken_promise(), None, "seed {}, after {event:?}", run.seed());
    }
    run
}

pub(crate) fn at_mark(run: &Run, mark: &str) -> World {
    run.world_at(run.moment_of_mark(mark).expect("the mark is in the script"))
}

/// The default partition, as the active controller has it.
pub(crate) fn partition(world: &World) -> &Registration {
    &world.default_partition().active_controller().expect("a controller leads").known.partition
}

/// A broker, with its replica of the default partition.
pub(crate) fn broker(world: &World, id: BrokerId) -> BrokerView<'_> {
    world.default_partition().broker(id).expect("a broker")
}

pub(crate) fn controller(world: &World, id: ControllerId) -> ControllerView<'_> {
    world.default_partition().controller(id).expect("a controller")
}

/// How many records of the default partition have been acknowledged.
pub(crate) fn acknowledged(world: &World) -> usize {
    world.default_partition().state.ledger.acknowledged.size()
}

/// What `pick` finds in the events, in order.
pub(crate) fn picked<T>(run: &Run, pick: impl Fn(&Event) -> Option<T>) -> Vec<T> {
    run.events().iter().filter_map(|event| pick(event)).collect()
}

/// How sends failed, in order.
pub(crate) fn failures(run: &Run) -> Vec<ErrorCode> {
    picked(run, |event| {
        if let EventKind::Producer(_, ProducerEvent::SendFailed { error, .. }) = event.kind {
            Some(error)
        } else {
            None
        }
    })
}

/// The second and the story of each matching event, with a line for each clause.
pub(crate) fn timed_story(run: &Run, is_told: impl Fn(&EventKind) -> bool) -> String {
    let tell = |event: &Event| {
        let said = story(event).to_string().replace(". ", ".\n          ").replace(": ", ":\n          ");
        format!("{:>6} s  {said}\n", event.tick.0 / 1_000)
    };
    picked(run, |event| is_told(&event.kind).then(|| tell(event))).concat()
}

/// Runs the program in this process. Returns its exit, standard output and standard error.
pub(crate) fn cli(arguments: &[&str]) -> (Exit, String, String) {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let exit = kafka_lab::cli::run(["kafka-lab"].iter().chain(arguments).map(Into::into), &mut out, &mut err);
    (exit, String::from_utf8(out).expect("UTF-8"), String::from_utf8(err).expect("UTF-8"))
}

/// Sets a batch's CRC right again after a change, so that the change is met behind it.
pub(crate) fn with_right_crc(mut bytes: Vec<u8>) -> Vec<u8> {
    if bytes.len() >= 61 {
        let crc = crc32c::crc32c(&bytes[21..]);
        bytes[17..21].copy_from_slice(&crc.to_be_bytes());
    }
    bytes
}
