//! Which bodies a frame has, and what each of them says and holds.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::cluster::Health;
use kafka_lab_view::frame::picture::{Host, Instrument, Parcel, Row, Tone};
use kafka_lab_view::frame::{Actor, Frame, Membership, ReplicaRole, TableView, Tape, TapeId, Term};
use kafka_lab_view::words::{Noun, Sentence, standing_lines};

use super::Answer;
use crate::stage::body::{self, Heading};
use crate::stage::layers::tape_key;
use crate::stage::record::tone_class;
use crate::stage::shape::{Bounds, Line, Point, Shape, TextStyle};
use crate::stage::subject::Subject;
use crate::stage::{labels, text};

/// A body before it is laid out.
pub(super) struct Member<'a> {
    pub host: Host,
    pub class: &'static str,
    pub instruments: Vec<Instrument>,
    pub logs: Vec<&'a Tape>,
    /// Its only instrument is a producer's default tray of unsent records.
    pub is_plain: bool,
    name: String,
    notes: Vec<(String, &'static str)>,
    label: String,
}

pub(in crate::stage) fn host_key(host: &Host) -> String {
    match host {
        Host::Node(node) => node.to_string(),
        Host::Log(log) => tape_key(log),
        Host::Cleaner => "cleaner".into(),
        Host::Top => "top".into(),
        Host::Bottom => "bottom".into(),
    }
}

pub(super) fn instruments_of(frame: &Frame, host: &Host) -> Vec<Instrument> {
    frame.picture.instruments.iter().filter(|(at, _)| at == host).map(|(_, instrument)| instrument.clone()).collect()
}

/// The body that holds a log. A partition without a leader has one to itself.
fn holder(tape: &Tape) -> Host {
    match (&tape.id, tape.led_by) {
        (&TapeId::Broker(id), _) | (_, Some(id)) => id.into(),
        (id, None) => Host::Log(id.clone()),
    }
}

pub(super) fn members<'a>(frame: &'a Frame, answer: Option<&Answer>) -> Vec<Member<'a>> {
    let equipped = frame.picture.instruments.iter().map(|(host, _)| host.clone());
    let equipped = equipped.filter(|host| matches!(host, Host::Node(_) | Host::Cleaner));
    let actors = frame.actors.iter().map(|actor| Host::Node(actor.id));
    let mut members: Vec<Member<'a>> = Vec::new();
    for host in frame.tapes.iter().map(holder).chain(actors).chain(equipped) {
        if members.iter().all(|member| member.host != host) {
            members.push(Member::new(frame, host, answer));
        }
    }
    members
}

impl<'a> Member<'a> {
    fn new(frame: &'a Frame, host: Host, answer: Option<&Answer>) -> Self {
        let logs: Vec<&Tape> = frame.tapes.iter().filter(|tape| holder(tape) == host).collect();
        let (name, class, instruments) = match &host {
            Host::Node(node) => (frame.names.resolve(labels::endpoint(*node)), "", instruments_of(frame, &host)),
            Host::Log(_) => ("no leader".into(), "cv-crashed", Vec::new()),
            _ => ("log cleaner".into(), "cv-cleaner", instruments_of(frame, &host)),
        };
        let (label, is_plain) = (name.clone(), instruments.is_empty());
        let mut member = Member { host, class, instruments, logs, is_plain, name, notes: Vec::new(), label };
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

    /// Its log, if it is a broker among a partition's replicas.
    fn replica(&self) -> Option<&'a Tape> {
        self.logs.first().copied().filter(|tape| matches!(tape.id, TapeId::Broker(_)))
    }

    fn describe(&mut self, frame: &Frame, node: Endpoint, actor: Option<&Actor>) {
        let health = frame.picture.unhealthy.iter().find(|(id, _)| *id == node).map_or(Health::Up, |(_, is)| *is);
        let mut lines = self.replica().map(standing_lines).unwrap_or_default();
        lines.extend(actor.iter().flat_map(|actor| actor.lines.iter().cloned()));
        self.notes = lines.iter().map(|line| (frame.names.resolve(line), note_class(line))).collect();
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
        if let Some(tape) = self.replica() {
            self.label = labels::standing(tape);
        } else if !self.notes.is_empty() {
            let notes: Vec<&str> = self.notes.iter().map(|(note, _)| note.as_str()).collect();
            self.label = format!("{}: {}", self.name, notes.join(" · "));
        }
        let is_quiet = frame.picture.quiet.contains(&node);
        let is_standby = self.notes.iter().any(|(note, _)| note == "standby");
        self.notes.retain(|(_, class)| !is_quiet || *class == "cv-danger");
        let role = if is_quiet || is_standby { Some("cv-standby") } else { self.replica().and_then(role_class) };
        self.class = role.filter(|_| health == Health::Up).unwrap_or(body::class(node.into(), health));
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

    /// The width that its name and each of its notes need to stay on one line.
    pub(super) fn text_width(&self) -> f64 {
        let notes = self.notes.iter().map(|(note, _)| text::width_px(note, TextStyle::Small));
        notes.fold(text::width_px(&self.name, TextStyle::Bold), f64::max) + 2.0 * body::PADDING + 1.0
    }

    /// The width below which a note would have to be elided.
    pub(super) fn word_width(&self) -> f64 {
        let width = |text: &str| text::width_px(text, TextStyle::Small);
        let notes =
            self.notes.iter().map(|(note, _)| note.split([' ', '_']).map(width).fold(width(note) / 2.3, f64::max));
        notes.fold(0.0, f64::max).min(200.0) + 2.0 * body::PADDING + 0.5
    }

    /// Its name and notes, and their height. A narrow body drops the word before its name.
    pub(super) fn heading(&self, width: f64) -> (Vec<Line>, f64) {
        let is_tight = text::width_px(&self.name, TextStyle::Bold) > width - 2.0 * body::PADDING;
        let name = self.name.split_once(' ').filter(|_| is_tight).map_or(&*self.name, |(_, name)| name);
        let is_inline = width >= 260.0 || self.notes.len() < 2;
        let (lines, baseline) = Heading { width, reserved: 0.0, is_inline }.lines(name, &self.notes);
        (lines, baseline + 8.0)
    }

    /// The heading as the shape that selects this body.
    pub(super) fn button(&self, lines: Vec<Line>, hit: Bounds) -> Shape {
        let (key, subject) = match (self.replica(), &self.host) {
            (Some(tape), _) => (format!("name/{}", tape_key(&tape.id)), Some(Subject::Tape(tape.id.clone()))),
            (None, Host::Node(node)) => (format!("actor/{node}"), Some(Subject::Actor(*node))),
            (None, host) => (format!("actor/{}", host_key(host)), None),
        };
        let shape = lines.into_iter().fold(Shape::new(key, Point::default(), self.class), Shape::text);
        match subject {
            Some(subject) => shape.target(subject, self.label.clone(), hit),
            None => shape,
        }
    }
}

fn role_class(tape: &Tape) -> Option<&'static str> {
    let standing = tape.standing.as_ref()?;
    match standing.membership {
        _ if standing.fenced => Some("cv-fenced"),
        Membership::NoReplica => Some("cv-standby"),
        Membership::Outside | Membership::Eligible if tape.terms.contains(Term::InSyncReplicas) => Some("cv-lagging"),
        _ => (tape.role == ReplicaRole::Leader && tape.terms.contains(Term::Leader)).then_some("cv-leading"),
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
