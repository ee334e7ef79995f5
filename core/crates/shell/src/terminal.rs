//! One session's state: its queued input, its output, its variables and its jobs.

use crate::host::{BUFFER_BYTES_MAX, Host, Task};
use kafka_lab_model::ids::PartitionId;
use kafka_lab_model::text;
use kafka_lab_picture::external::{ClientState, Delivery};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::{Rc, Weak};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionMode {
    /// Time passes by itself, and a console consumer runs until Ctrl-C.
    Live,
    /// Time only passes while a command runs, so a console consumer in the foreground stops once it has caught up.
    Batch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Prompt,
    /// The command so far is incomplete, for example inside quotes.
    Continuation,
    /// A command, such as the console producer, is reading lines.
    Reading,
    Running,
    Exited,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    Stdout,
    Stderr,
}

/// Plain text, with no control characters other than tabs and line feeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    pub stream: Stream,
    pub text: String,
}

/// What a job has been asked to do.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Signal {
    #[default]
    None,
    Interrupt,
    Kill,
}

#[derive(Default)]
pub(crate) struct Job {
    pub signal: Cell<Signal>,
    pub is_background: bool,
    pub text: String,
}

pub(crate) struct Terminal {
    pub host: Rc<Host>,
    pub mode: SessionMode,
    pub status: Cell<Status>,
    pub exit_code: Cell<u8>,
    pub is_exiting: Cell<bool>,
    /// The command started with `$ `, so the lines after it are probably from the same transcript.
    pub is_transcript: Cell<bool>,
    pub variables: RefCell<BTreeMap<String, String>>,
    pub foreground: Rc<Job>,
    pub jobs: RefCell<BTreeMap<usize, Rc<Job>>>,
    pub clients: RefCell<Vec<Weak<ClientTrace>>>,
    pub spawned: RefCell<Vec<Task<'static, ()>>>,
    /// `None` is Ctrl-D.
    input: RefCell<VecDeque<Option<String>>>,
    output: RefCell<Vec<Output>>,
    output_bytes: Cell<usize>,
}

impl Terminal {
    pub(crate) fn new(host: Rc<Host>, mode: SessionMode) -> Self {
        Terminal {
            host,
            mode,
            status: Cell::new(Status::Prompt),
            exit_code: Cell::default(),
            is_exiting: Cell::default(),
            is_transcript: Cell::default(),
            variables: RefCell::default(),
            foreground: Rc::default(),
            jobs: RefCell::default(),
            clients: RefCell::default(),
            spawned: RefCell::default(),
            input: RefCell::default(),
            output: RefCell::default(),
            output_bytes: Cell::default(),
        }
    }

    pub(crate) fn type_text(&self, typed: &str) {
        let mut input = self.input.borrow_mut();
        if typed.len() + input.iter().flatten().map(|line| line.len() + 1).sum::<usize>() > BUFFER_BYTES_MAX {
            return self.fail("The input was dropped, because it exceeds 4 MiB.");
        }
        let lines = text::lines(text::without_mark(typed)).chain(typed.is_empty().then_some(""));
        input.extend(lines.map(|line| Some(line.to_owned())));
    }

    pub(crate) fn end_input(&self) {
        self.input.borrow_mut().push_back(None);
    }

    pub(crate) fn interrupt(&self) {
        self.input.borrow_mut().clear();
        self.foreground.signal.update(|signal| if signal == Signal::None { Signal::Interrupt } else { Signal::Kill });
    }

    pub(crate) async fn read_line(&self, status: Status) -> Option<String> {
        let next = || {
            let line = self.input.borrow_mut().pop_front();
            self.status.set(if line.is_some() { Status::Running } else { status });
            line
        };
        self.host.wait_for(next).await
    }

    /// A line for a command. `^C` and `^D` end its input, and so does a transcript's next prompt.
    pub(crate) async fn read_data(&self) -> Option<String> {
        let line = self.read_line(Status::Reading).await?;
        if self.is_transcript.get() && line.starts_with("$ ") {
            self.input.borrow_mut().push_front(Some(line));
            return None;
        }
        let line = line.strip_prefix('>').filter(|_| self.is_transcript.get()).unwrap_or(&line);
        (!matches!(line, "^C" | "^D")).then(|| line.to_owned())
    }

    pub(crate) fn write(&self, stream: Stream, text: &str) {
        let before = self.output_bytes.replace(self.output_bytes.get().saturating_add(text.len()));
        let kept = &text[..text.floor_char_boundary(BUFFER_BYTES_MAX.saturating_sub(before))];
        let visible = kept.replace(|c: char| c.is_control() && c != '\n' && c != '\t', "\u{fffd}");
        let mut output = self.output.borrow_mut();
        match output.last_mut() {
            _ if visible.is_empty() => {}
            Some(last) if last.stream == stream => last.text += &visible,
            _ => output.push(Output { stream, text: visible }),
        }
    }

    pub(crate) fn fail(&self, message: &str) {
        self.write(Stream::Stderr, &format!("kafka-lab: {message}\n"));
        self.exit_code.set(2);
    }

    pub(crate) fn take_output(&self) -> Vec<Output> {
        let mut output = self.output.take();
        if let dropped @ 1.. = self.output_bytes.take().saturating_sub(BUFFER_BYTES_MAX) {
            output.push(Output {
                stream: Stream::Stderr,
                text: format!("\nkafka-lab: {dropped} bytes of output were dropped.\n"),
            });
        }
        output
    }
}

/// What a console client is reading or writing. `client/trace.rs` fills it in.
pub(crate) struct ClientTrace {
    pub state: RefCell<Rc<ClientState>>,
    /// Only the latest of each partition, because nobody may be taking them.
    pub deliveries: RefCell<BTreeMap<PartitionId, Delivery>>,
}
