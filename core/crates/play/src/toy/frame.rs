//! What there is to draw of a toy.

use std::ops::Range;

use super::chart::Chart;
use super::expression::fill;
use super::game::Game;
use super::reading::doubles;
use super::simulation::Simulation;
use super::{Detail, Toy, faults};
use crate::close_up::{CloseUp, Focus, Kind};
use crate::frame::{Wire, faulty_wires};
use crate::ids::{ConsumerIndex, Endpoint, Offset, RecordId};
use crate::narration::sentence_case;
use crate::narration::waits::{Wording, wait_clause};
use crate::queries::{Health, is_down, metadata, readable_replica, records_from};
use crate::state::Role;
use crate::waits::waiting_for;
use crate::world::{BrokerView, Consumer, PartitionView};

/// How many of a log's newest records a frame has.
const CELLS: usize = 48;
/// The same for what a client holds.
const HELD: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToyFrame {
    pub worlds: Vec<WorldFrame>,
    pub caption: String,
    /// The clock is standing still.
    pub is_holding: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorldFrame {
    /// Empty for a single world.
    pub name: String,
    pub writer: Machine,
    /// The orders that it has no reply for, oldest first.
    pub pending: Vec<Cell>,
    /// Every replica of every partition.
    pub logs: Vec<Log>,
    pub readers: Vec<Reader>,
    pub controllers: Vec<Machine>,
    pub faulty_wires: Vec<Wire>,
    /// Each figure's number, and its text.
    pub figures: Vec<(i64, String)>,
    pub chart: Option<Chart>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Machine {
    pub id: Endpoint,
    pub name: String,
    pub note: String,
    pub health: Health,
    pub is_cut_off: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Log {
    pub broker: Machine,
    /// Such as "partition 2", where there are several.
    pub partition: Option<String>,
    /// By its own belief.
    pub is_leader: bool,
    /// The broker that it copies from.
    pub follows: Option<Endpoint>,
    pub is_in_sync: bool,
    /// The writer sends to it.
    pub is_written: bool,
    /// The consumer that writes to it instead.
    pub fed_by: Option<Endpoint>,
    pub cells: Vec<Cell>,
    /// The slots from its start to its end.
    pub slots: Range<i64>,
    pub high_watermark: Option<i64>,
    /// Where it was truncated a moment ago.
    pub cut_at: Option<i64>,
    /// Its readers, each with the slot of the first record that it hasn't finished.
    pub positions: Vec<(Endpoint, i64)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub id: Option<RecordId>,
    pub offset: i64,
    /// Its offset, unless the log is [`Detail::Packed`].
    pub slot: i64,
    pub key: Option<String>,
    pub value: Option<String>,
    pub state: CellState,
    /// It is in the same batch as the one before it.
    pub continues_batch: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellState {
    Plain,
    /// Not committed, or not acknowledged.
    Unconfirmed,
    Processed,
    /// It repeats an earlier record, or it was acknowledged and the leader doesn't have it.
    Harmed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reader {
    pub machine: Machine,
    /// Its table's rows, if it keeps one.
    pub rows: Option<Vec<Cell>>,
}

impl ToyFrame {
    /// For someone who can't see the picture.
    #[must_use]
    pub fn describe(&self, toy: &Toy) -> String {
        let world = |world: &WorldFrame| {
            let brokers = world.logs.iter().map(|log| &log.broker);
            let mut machines = Vec::from_iter([&world.writer].into_iter().chain(&world.controllers).chain(brokers));
            machines.extend(world.readers.iter().map(|reader| &reader.machine));
            machines.dedup_by_key(|it| it.id);
            let noted = machines.into_iter().filter(|it| !it.note.is_empty() || it.is_cut_off);
            let states = noted.map(|it| format!("{}: {}. ", it.name, if it.is_cut_off { "cut off" } else { &it.note }));
            let figures = toy.readout.figures.iter().zip(&world.figures);
            let figures = figures.map(|(figure, (_, text))| format!("{}: {text}. ", figure.label));
            let name = (!world.name.is_empty()).then(|| format!("{}. ", world.name));
            name.into_iter().chain(figures).chain(states).map(sentence_case).collect::<String>()
        };
        self.worlds.iter().map(world).collect()
    }
}

impl Cell {
    fn loose(id: Option<RecordId>, key: Option<String>, value: Option<String>, state: CellState) -> Cell {
        Cell { id, slot: 0, key, value, state, offset: 0, continues_batch: false }
    }
}

impl Game {
    #[must_use]
    pub fn frame(&self) -> ToyFrame {
        let worlds = self.worlds.iter().enumerate().map(|(index, world)| self.world_frame(index, world)).collect();
        ToyFrame { worlds, caption: self.caption(), is_holding: self.holding().is_some() }
    }

    /// Of the first world.
    #[must_use]
    pub fn close_up(&self, kind: Kind) -> CloseUp {
        let close_up = self.worlds[0].cluster.close_up(Focus { kind, partition: None, group: None });
        CloseUp { cast: self.cast.clone(), ..close_up }
    }

    fn world_frame(&self, index: usize, world: &Simulation) -> WorldFrame {
        let scope = |name: &str| self.value(name);
        let pending = world.tally.pending().take(HELD);
        let figures = self.toy.readout.figures.iter().filter_map(|it| world.read(&it.reading));
        let readers = world.world().consumers.values().filter(|it| !crate::queries::has_left(it));
        let controllers = world.world().controllers.keys().filter(|_| self.toy.shows(Detail::Controllers));
        let is_active = |id| world.world().active_controller().is_some_and(|it| it.id == id);
        let mut writer =
            self.machine(world, world.writer.into(), if world.tally.is_flushing { "in flush()" } else { "" });
        if world.is_restarting() {
            (writer.health, writer.note) = (Health::Stopped, "restarting".to_owned());
        }
        WorldFrame {
            name: self.toy.worlds.get(index).map(|it| fill(&it.name, &scope)).unwrap_or_default(),
            writer,
            pending: pending
                .map(|it| Cell::loose(Some(it.id), it.key.clone(), it.value.clone(), CellState::Unconfirmed))
                .collect(),
            logs: world.partitions().flat_map(|view| view.brokers().map(move |it| self.log(world, view, it))).collect(),
            readers: readers.map(|it| self.reader(world, it)).collect(),
            controllers: controllers
                .map(|id| self.machine(world, (*id).into(), if is_active(*id) { "active" } else { "" }))
                .collect(),
            faulty_wires: faulty_wires(world.world()),
            figures: figures.map(|it| (it.number, it.text)).collect(),
            chart: self.chart(world),
        }
    }

    /// `note` gives way to a fault.
    fn machine(&self, world: &Simulation, id: Endpoint, note: &str) -> Machine {
        let (health, is_cut_off) = (Health::of(world.world(), id), faults::is_cut_off(world.world(), id));
        let note = match health {
            Health::Up => note,
            Health::Frozen => "frozen",
            Health::Crashed | Health::Stopped => "down",
        };
        Machine { id, name: self.name(id), note: note.to_owned(), health, is_cut_off }
    }

    fn reader(&self, world: &Simulation, consumer: &Consumer) -> Reader {
        let id = consumer.id;
        let is_assigned = world.partitions().any(|view| world.place_of(view, id).is_some());
        let done = world.tally.reads.get(&id).map_or(0, |it| it.total);
        let has_table = self.toy.shows(Detail::Packed);
        let note = match () {
            () if consumer.busy_until > world.now().plus_ms(4_000) => "busy".to_owned(),
            () if !is_assigned => "idle".to_owned(),
            () if !has_table => format!("read {done}"),
            () => String::new(),
        };
        let rows = consumer.table.iter().filter(|_| !is_down(world.world(), id));
        let rows = rows.map(|(key, it)| Cell::loose(None, Some(key.clone()), Some(it.to_string()), CellState::Plain));
        Reader { machine: self.machine(world, id.into(), &note), rows: has_table.then(|| rows.collect()) }
    }

    fn log(&self, world: &Simulation, view: PartitionView<'_>, broker: BrokerView<'_>) -> Log {
        let (replica, is_up) = (broker.replica, !is_down(world.world(), broker.id));
        let is_leader = is_up && matches!(replica.role, Role::Leader(_));
        let is_in_sync = metadata(view).is_none_or(|it| it.partition.isr.contains(&broker.id));
        let note = match () {
            () if view.brokers().count() == 1 => "",
            () if is_leader => "leader",
            () if self.toy.shows(Detail::InSync) && !is_in_sync => "out of sync",
            () => "follower",
        };
        let is_source = readable_replica(view).is_some_and(|(id, _)| id == broker.id);
        let position = |id: &ConsumerIndex| Some(((*id).into(), world.place_of(view, *id)?.0));
        let is_first_topic = view.id.topic == world.partition().id.topic;
        let (cells, slots) = self.cells(world, view, broker);
        Log {
            broker: self.machine(world, broker.id.into(), note),
            partition: partition_label(world, view),
            is_leader,
            follows: match &replica.role {
                Role::Follower(following) if is_up => Some(following.leader.into()),
                _ => None,
            },
            is_in_sync,
            is_written: is_first_topic
                && world.world().leader_known_to(world.writer.into(), view.id) == Some(broker.id),
            fed_by: world.reader_of(world.partition()).filter(|_| !is_first_topic).map(Endpoint::from),
            cells,
            slots,
            high_watermark: (is_up && self.toy.shows(Detail::HighWatermark)).then_some(replica.high_watermark.0),
            cut_at: world.tally.cuts.get(&broker.id).filter(|(at, _)| world.is_recent(*at)).map(|(_, to)| to.0),
            positions: world.world().consumers.keys().filter(|_| is_source).filter_map(position).collect(),
        }
    }

    fn cells(&self, world: &Simulation, view: PartitionView<'_>, broker: BrokerView<'_>) -> (Vec<Cell>, Range<i64>) {
        let (log, is_packed) = (&broker.replica.log, self.toy.shows(Detail::Packed));
        let from = if is_packed { Offset(0) } else { Offset(log.log_end().0 - CELLS as i64) };
        let records = Vec::from_iter(records_from(log, from));
        let doubles = if self.toy.shows(Detail::Doubles) { doubles(view) } else { Vec::new() };
        let has_readers = self.toy.shows(Detail::Positions) && view.id.topic == world.partition().id.topic;
        let processed_to = has_readers.then(|| world.next_to_process(view));
        let is_up = !is_down(world.world(), broker.id);
        let is_lost = |id| world.cluster.summarizer().is_lost(id);
        let text = |bytes: &Option<_>| bytes.as_deref().map(|it: &[u8]| String::from_utf8_lossy(it).into_owned());
        let cells =
            records.iter().zip(0..).skip(records.len().saturating_sub(CELLS)).map(|((batch, record), index)| {
                let state = match record.offset {
                    offset if doubles.contains(&offset) || batch.name_at(offset).is_some_and(is_lost) => {
                        CellState::Harmed
                    }
                    offset if processed_to.is_some_and(|to| offset < to) => CellState::Processed,
                    offset if is_up && offset >= broker.replica.high_watermark => CellState::Unconfirmed,
                    _ => CellState::Plain,
                };
                Cell {
                    slot: if is_packed { index } else { record.offset.0 },
                    offset: record.offset.0,
                    continues_batch: self.toy.shows(Detail::Batches) && record.offset > batch.base_offset(),
                    ..Cell::loose(batch.name_at(record.offset), text(&record.key), text(&record.value), state)
                }
            });
        (cells.collect(), if is_packed { 0..records.len() as i64 } else { log.log_start.0..log.log_end().0 })
    }

    /// A written caption only stands while it accounts for every fault.
    fn caption(&self) -> String {
        let (world, scope) = (&self.worlds[0], |name: &str| self.value(name));
        if let Some(index) = self.holding() {
            return fill(&self.toy.holds[index].text, &scope);
        }
        if self.redeployed_ms > 0 {
            return "That setting needs a restart, so this is a fresh run.".to_owned();
        }
        if world.is_restarting() {
            return self.cast.caption(format!("{} restarts with its new setting.", world.writer));
        }
        let faults = faults::present(world.world());
        let last_order = world.tally.orders.iter().rev().take(8).filter_map(|it| it.key.as_ref());
        let typed = world.tally.typed.as_ref().filter(|(key, _)| last_order.clone().any(|it| it == key));
        if let Some((key, Some(partition))) = typed.filter(|_| faults.is_empty() && world.partitions().count() > 1) {
            return format!("The key “{key}” goes to partition {}.", partition.index);
        }
        let written = self.toy.captions.iter().find(|it| it.faults >= faults.len() && self.all_hold(&it.when));
        written.map_or_else(|| self.fault_caption(world, &faults), |it| fill(&it.text, &scope))
    }

    fn fault_caption(&self, world: &Simulation, faults: &[String]) -> String {
        let mut text = sentence_case(faults.iter().take(2).cloned().collect::<Vec<_>>().join(", and "));
        if faults.len() > 2 {
            text += &format!(", with {} more", crate::narration::count(faults.len() - 2, "fault"));
        }
        let is_stuck = world.tally.pending().next().is_some_and(|it| it.wait_ms(world.now()) > 1_000);
        let wait = world.partitions().find_map(|view| waiting_for(view, world.writer.into()).into_iter().next());
        let why = wait.filter(|_| is_stuck).map(|it| format!(" Orders wait: {}.", wait_clause(&it, Wording::Plain)));
        if text.is_empty() { String::new() } else { self.cast.caption(format!("{text}.{}", why.unwrap_or_default())) }
    }
}

fn partition_label(world: &Simulation, view: PartitionView<'_>) -> Option<String> {
    match world.world().user_topics().len() {
        1 => (world.partitions().count() > 1).then(|| format!("partition {}", view.id.index)),
        _ => Some(world.world().names().resolve(view.id.topic)),
    }
}
