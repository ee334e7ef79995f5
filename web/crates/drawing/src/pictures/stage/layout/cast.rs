//! Which bodies a frame has, and what each of them says and holds.

use kafka_lab_analysis::words::{Noun, Sentence};
use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::cluster::{Entity, Health};
use kafka_lab_picture::frame::picture::{Host, Instrument, Parcel, Row, Tone};
use kafka_lab_picture::frame::{Actor, Frame, Membership, ReplicaRole, TableView, Tape, TapeId, Term, standing_lines};

use super::{Answer, Detail, Relevance, View};
use crate::kit::button;
use crate::kit::machine::{self, Density, Duty, Icon, Machine};
use crate::kit::record::tone_class;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, label, rect};
use crate::paint::subject::Subject;
use crate::paint::text;
use crate::pictures::stage::instruments::Block;
use crate::pictures::stage::labels;
use crate::pictures::stage::layers::tape_key;
use crate::pictures::stage::naming::Naming;

const CHIP_MAX_PX: f64 = 210.0;

/// A body before it is laid out.
pub(super) struct Member<'a> {
    pub host: Host,
    pub class: &'static str,
    pub instruments: Vec<Instrument>,
    pub logs: Vec<&'a Tape>,
    /// Its only instrument is a producer's default tray of unsent records.
    pub is_plain: bool,
    /// The step is not about it, so it is only a dimmed band.
    pub is_quiet: bool,
    pub relevance: Relevance,
    /// The most that is drawn of it.
    pub density: Density,
    /// It is an outlined chip, without wires.
    pub is_folded: bool,
    icon: Icon,
    name: String,
    notes: Vec<(String, &'static str)>,
    label: String,
}

pub(in crate::pictures::stage) fn host_key(host: &Host) -> String {
    match host {
        Host::Node(node) => node.to_string(),
        Host::Log(log) => tape_key(log),
        Host::Cleaner => "cleaner".into(),
        Host::Top => "top".into(),
        Host::Bottom => "bottom".into(),
    }
}

pub(super) fn instruments_of(frame: &Frame, host: &Host) -> Vec<Instrument> {
    frame
        .picture
        .instruments
        .iter()
        .filter(|(at, _)| at == host)
        .map(|(_, it)| Naming::of(frame).instrument(it))
        .collect()
}

/// The body that holds a log. A partition without a leader has one to itself.
fn holder(tape: &Tape) -> Host {
    match (&tape.id, tape.led_by) {
        (&TapeId::Broker(id), _) | (_, Some(id)) => id.into(),
        (id, None) => Host::Log(id.clone()),
    }
}

pub(super) fn members<'a>(frame: &'a Frame, view: &View, detail: Option<Detail>) -> Vec<Member<'a>> {
    let equipped = frame.picture.instruments.iter().map(|(host, _)| host.clone());
    let equipped = equipped.filter(|host| matches!(host, Host::Node(_)));
    let actors = frame.actors.iter().map(|actor| Host::Node(actor.id));
    let mut members: Vec<Member<'a>> = Vec::new();
    for host in frame.tapes.iter().map(holder).chain(actors).chain(equipped) {
        if members.iter().all(|member| member.host != host) {
            let member = members.push_mut(Member::new(frame, host, view.answer.as_ref()));
            // Where traffic flows, a machine says one thing, so that it keeps its size.
            if frame.picture.flow.is_some() {
                member.keep_first_note();
            }
            if let Some(detail) = detail {
                member.relevance = view.relevance(frame, &member.host, &member.logs);
                member.reduce_to(detail);
            }
        }
    }
    members
}

impl<'a> Member<'a> {
    fn new(frame: &'a Frame, host: Host, answer: Option<&Answer>) -> Self {
        let logs: Vec<&Tape> = frame.tapes.iter().filter(|tape| holder(tape) == host).collect();
        let (name, class, instruments) = match &host {
            Host::Node(node) => (Naming::of(frame).machine(*node), "", instruments_of(frame, &host)),
            _ => ("no leader".into(), "cv-crashed", Vec::new()),
        };
        let (label, is_plain) = (name.clone(), instruments.is_empty());
        let mut member = Member {
            host,
            class,
            instruments,
            logs,
            is_plain,
            is_quiet: false,
            relevance: Relevance::Subject,
            density: Density::Card,
            is_folded: false,
            icon: Icon::Stopped,
            name,
            notes: Vec::new(),
            label,
        };
        if let Host::Node(node) = member.host {
            let actor = frame.actors.iter().find(|actor| actor.id == node);
            member.describe(frame, node, actor);
            if matches!(node, Endpoint::Producer(_) | Endpoint::Consumer(_)) {
                member.move_notes_to_heading();
            }
            actor.into_iter().for_each(|actor| member.equip(actor, answer));
        }
        member
    }

    /// Leaves out what a compact picture has no room for. A fault always stays.
    fn reduce_to(&mut self, detail: Detail) {
        let is_other = self.relevance == Relevance::Other;
        if is_other && detail >= Detail::BrokerChips {
            self.logs.clear();
        }
        let is_spared = detail.spares(self.relevance, !self.logs.is_empty());
        if !is_spared {
            self.instruments.retain(|it| matches!(it, Instrument::Control { .. }));
        }
        if self.logs.is_empty() && self.instruments.is_empty() && (self.is_quiet || self.notes.is_empty() || !is_spared)
        {
            self.keep_first_note();
            // A long fault needs a body.
            let is_long = self.has_fault() && machine::chip_width(&self.name, &self.notes[0].0) > CHIP_MAX_PX;
            self.density = if is_long { Density::Card } else { Density::Chip };
            self.is_folded = self.is_quiet && is_other && !self.has_fault();
        }
        if self.is_folded {
            self.class = machine::FOLDED;
        }
    }

    /// A fault comes first.
    fn keep_first_note(&mut self) {
        self.notes.sort_by_key(|(_, class)| !is_fault(class));
        self.notes.truncate(1);
    }

    /// The least width at which each of its controls is whole.
    pub(super) fn controls_width(&self) -> f64 {
        let widths = self.instruments.iter().filter_map(|instrument| match instrument {
            Instrument::Control { sizes, .. } => sizes.last().map(|size| size.width),
            _ => None,
        });
        widths.max().unwrap_or(0).into()
    }

    pub(super) fn has_fault(&self) -> bool {
        self.notes.iter().any(|(_, class)| is_fault(class))
    }

    /// Its log, if it is a broker among a partition's replicas.
    fn replica(&self) -> Option<&'a Tape> {
        self.logs.first().copied().filter(|tape| matches!(tape.id, TapeId::Broker(_)))
    }

    fn describe(&mut self, frame: &Frame, node: Endpoint, actor: Option<&Actor>) {
        let health = frame.unhealthy.iter().find(|(id, _)| *id == node).map_or(Health::Up, |(_, is)| *is);
        let mut lines = self.replica().map(standing_lines).unwrap_or_default();
        lines.extend(actor.iter().flat_map(|actor| actor.lines.iter().cloned()));
        self.notes = lines.iter().map(|line| (Naming::of(frame).resolve(line), note_class(line))).collect();
        let state = match health {
            Health::Up => None,
            Health::Frozen => Some("frozen"),
            Health::Crashed => Some("down"),
            Health::Stopped => Some("stopped"),
        };
        let is_new = |state: &&str| self.notes.iter().all(|(note, class)| note != state && *class != "cv-danger");
        if let Some(state) = state.filter(is_new) {
            self.notes.insert(0, (state.into(), "cv-danger"));
        }
        // A replica's own lines say how slow.
        if self.replica().is_none() && frame.slow_disks.iter().any(|id| node == Endpoint::Broker(*id)) {
            self.notes.push(("slow disk".into(), "cv-warning"));
        }
        if let Some(tape) = self.replica() {
            self.label = labels::standing(tape);
        } else if !self.notes.is_empty() {
            let notes: Vec<&str> = self.notes.iter().map(|(note, _)| note.as_str()).collect();
            self.label = format!("{}: {}", self.name, notes.join(" · "));
        }
        let is_quiet = frame.picture.quiet.contains(&node);
        let is_standby = self.notes.iter().any(|(note, _)| note == "standby");
        self.notes.retain(|(_, class)| !is_quiet || *class == "cv-danger");
        let duty = match self.replica() {
            _ if is_quiet => Duty::Quiet,
            _ if is_standby => Duty::Standby,
            replica => replica.and_then(duty_of).unwrap_or(Duty::Usual),
        };
        (self.is_quiet, (self.class, self.icon)) =
            (is_quiet, Machine::new(Entity::from(node), health).on_duty(duty).look());
    }

    fn move_notes_to_heading(&mut self) {
        self.instruments.retain(|instrument| {
            let Instrument::Note { text, tone } = instrument else { return true };
            self.notes.push((text.clone(), tone_class(*tone)));
            false
        });
        self.is_plain = self.instruments.is_empty();
    }

    fn equip(&mut self, actor: &Actor, answer: Option<&Answer>) {
        for batch in actor.pending.chunk_by(|_, next| !next.begins_batch) {
            let records = batch.iter().map(Parcel::from).collect();
            self.instruments.push(Instrument::Tray { label: String::new(), records, slots: 0, tone: Tone::Quiet });
        }
        let (Endpoint::Consumer(id), Some(view)) = (actor.id, &actor.table) else { return };
        self.is_plain = false;
        if !self.instruments.iter().any(|instrument| matches!(instrument, Instrument::Table { .. })) {
            self.instruments.push(table(view));
        }
        for instrument in &mut self.instruments {
            let (Instrument::Table { rows, .. }, Some(answer)) = (instrument, answer) else { continue };
            for row in rows.iter_mut().filter(|row| answer.question.is_about_row(id, &row.key)) {
                row.value = format!("{}, then {}", row.value, answer.said());
            }
        }
    }

    /// Its place in a row: writers at the left, readers at the right, and the rest between them.
    pub(super) fn column(&self) -> u8 {
        match self.host {
            Host::Node(Endpoint::Producer(_)) => 0,
            Host::Node(Endpoint::Consumer(_)) => 2,
            _ => 1,
        }
    }

    pub(super) fn slot(&self, area: Bounds, is_in_band: bool) -> Option<Shape> {
        let Host::Node(node) = self.host else { return None };
        Some(button::slot(node.into(), area, if is_in_band { self.class } else { button::PLAIN }))
    }

    /// The width of its icon and its whole name.
    pub(super) fn name_width(&self) -> f64 {
        machine::NAME_X + text::width_px(&self.name, TextStyle::Name).ceil() + 1.0
    }

    /// The same for the shortest form of its name.
    pub(super) fn short_name_width(&self) -> f64 {
        machine::NAME_X + text::width_px(machine::short_name(&self.name), TextStyle::Bold).ceil().min(120.0)
    }

    /// The width of its longest note.
    pub(super) fn note_width(&self) -> f64 {
        self.notes.iter().map(|(note, _)| text::width_px(note, TextStyle::Small).ceil()).fold(0.0, f64::max)
    }

    /// Its name, and the notes that fit beside that in a band of this size. Also returns how many do.
    pub(super) fn heading(&self, (width, height): (f64, f64)) -> (Block, usize) {
        let (mut shape, mut end) =
            machine::nameplate(self.selector((width, height)), self.icon, &self.name, (width, height));
        let mut shown = 0;
        for (note, _) in &self.notes {
            let right = end + 10.0 + text::width_px(note, TextStyle::Small);
            if right > width {
                break;
            }
            shape = shape.text(label(end + 10.0, height / 2.0 + 5.0, note.clone(), "on-band"));
            (end, shown) = (right, shown + 1);
        }
        shape.target.iter_mut().for_each(|target| target.hit = rect(0.0, 0.0, end + 4.0, height));
        (Block::of(shape, end, height), shown)
    }

    /// Its notes from `first` on, wrapped.
    pub(super) fn notes(&self, first: usize, width: f64, is_on_band: bool) -> Block {
        const LINE: f64 = 15.0;
        let mut shape = Shape::new(format!("notes/{}", host_key(&self.host)), Point::default(), self.class);
        let (mut x, mut bottom, mut widest) = (f64::MAX, 0.0, 0.0_f64);
        for (note, class) in &self.notes[first..] {
            for part in text::wrap(note, TextStyle::Small, width) {
                let part_width = text::width_px(&part, TextStyle::Small);
                if x + part_width > width {
                    (x, bottom) = (0.0, bottom + LINE);
                }
                shape = shape.text(label(x, bottom - 4.0, part, if is_on_band { "on-band" } else { class }));
                (widest, x) = (widest.max(x + part_width), x + part_width + 14.0);
            }
        }
        Block::of(shape, widest, bottom)
    }

    pub(super) fn note_count(&self) -> usize {
        self.notes.len()
    }

    /// The widths of its chip with only an icon, with only its name, and with both and a note.
    pub(super) fn chip_widths(&self) -> [f64; 3] {
        let note = self.notes.first().map_or("", |(note, _)| note);
        let whole = machine::chip_width(&self.name, note);
        let name = machine::chip_width(&self.name, if self.has_fault() { note } else { "" });
        let name = if self.density == Density::Chip { name } else { machine::chip_width(&self.name, "") };
        [machine::icon_chip_width(&self.name), name - machine::CHIP_ICON, whole]
    }

    /// With its icon and its name.
    pub(super) fn plain_chip_width(&self) -> f64 {
        machine::chip_width(&self.name, "")
    }

    /// Its name in a compact band of this size, and how many of its notes are beside that.
    pub(super) fn chip_heading(&self, size @ (width, height): (f64, f64)) -> (Block, usize) {
        let note = self.notes.first().map_or("", |(note, _)| note);
        let shape = machine::band_nameplate(self.selector(size), self.icon, [&self.name, note], size);
        let shown = usize::from(shape.texts().any(|text| text == note));
        (Block::of(shape, width, height), shown)
    }

    /// The lines under a broker's name in a row, the most important first.
    pub(super) fn row_notes(&self, width: f64) -> Vec<String> {
        let own = self.instruments.iter().filter_map(|instrument| match instrument {
            Instrument::Note { text, .. } => Some((1, text.as_str())),
            _ => None,
        });
        let rank = |note: &str, class| match class {
            _ if is_fault(class) => 0,
            "cv-notice" => 1,
            "follower-words" if note == "follower" => 3,
            _ => 2,
        };
        let mut notes: Vec<_> =
            self.notes.iter().map(|(note, class)| (rank(note, class), note.as_str())).chain(own).collect();
        notes.sort_by_key(|(rank, _)| *rank);
        // That it follows goes without saying if there is anything else.
        if notes.len() > 1 {
            notes.pop_if(|(rank, _)| *rank == 3);
        }
        let parts = notes.into_iter().flat_map(|(_, note)| match text::width_px(note, TextStyle::Small) <= width {
            true => vec![note],
            false => note.split(", ").collect(),
        });
        parts.flat_map(|part| text::wrap(part, TextStyle::Small, width)).collect()
    }

    /// Its name, and as many of these lines as fit, in a row's band of this size.
    pub(super) fn row_heading(&self, notes: &[String], size @ (width, height): (f64, f64)) -> Block {
        Block::of(machine::row_nameplate(self.selector(size), &self.name, notes, size), width, height)
    }

    /// The empty shape that selects this body, from its corner to this size.
    fn selector(&self, (width, height): (f64, f64)) -> Shape {
        let (key, subject) = match (self.replica(), &self.host) {
            (Some(tape), _) => (format!("name/{}", tape_key(&tape.id)), Some(Subject::Tape(tape.id.clone()))),
            (None, Host::Node(node)) => (format!("actor/{node}"), Some(Subject::Actor(*node))),
            (None, host) => (format!("actor/{}", host_key(host)), None),
        };
        let shape = Shape::new(key, Point::default(), self.class);
        match subject {
            Some(subject) => shape.target(subject, self.label.clone(), rect(0.0, 0.0, width, height)),
            None => shape,
        }
    }
}

fn is_fault(class: &str) -> bool {
    class == "cv-danger" || class == tone_class(Tone::Danger)
}

fn duty_of(tape: &Tape) -> Option<Duty> {
    let standing = tape.standing.as_ref()?;
    match standing.membership {
        _ if standing.fenced => Some(Duty::Fenced),
        Membership::NoReplica => Some(Duty::Standby),
        Membership::Outside | Membership::Eligible if tape.terms.contains(Term::InSyncReplicas) => Some(Duty::Lagging),
        _ if tape.role == ReplicaRole::Leader => Some(Duty::Leading),
        _ => Some(Duty::Following),
    }
}

fn note_class(note: &Sentence) -> &'static str {
    let classes = [(Noun::Danger, "cv-danger"), (Noun::Leader, "cv-notice"), (Noun::Follower, "follower-words")];
    classes.into_iter().find(|(noun, _)| note.speaks_of(*noun)).map_or("quiet", |(_, class)| class)
}

fn table(view: &TableView) -> Instrument {
    let rows = view.rows.iter().map(|(key, value)| {
        let last = view.folded.as_ref().filter(|folded| folded.key == *key);
        let tone = last.map_or(Tone::Normal, |folded| if folded.changed { Tone::Accent } else { Tone::Warning });
        Row { key: key.clone(), value: value.to_string(), tone }
    });
    let progress = view.folded.as_ref().map(|folded| format!(", up to {}", folded.offset)).unwrap_or_default();
    Instrument::Table { label: format!("{}{progress}", view.program.word()), rows: rows.collect(), slots: 3 }
}
