//! A running command's standard streams and signals.

use crate::data_folder::{self, Entry};
use crate::datetime;
use crate::failure::{Exception, Failure, Outcome, unsupported};
use crate::host::{BUFFER_BYTES_MAX, Host};
use crate::terminal::{Job, Signal, Stream, Terminal};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

/// Beyond this, a writer that can wait does so.
const PIPE_BYTES: usize = 64 << 10;

#[derive(Default)]
pub(crate) struct Pipe {
    bytes: RefCell<VecDeque<u8>>,
    /// The process at either end has exited.
    pub is_closed: Cell<bool>,
}

impl Pipe {
    pub(crate) fn holding(text: String) -> Rc<Pipe> {
        Rc::new(Pipe { bytes: RefCell::new(text.into_bytes().into()), is_closed: Cell::new(true) })
    }

    /// `None` if the reader has to wait, and `Some(None)` at the end.
    fn next_line(&self) -> Option<Option<String>> {
        let mut bytes = self.bytes.borrow_mut();
        let end = bytes.iter().position(|byte| *byte == b'\n').map(|index| index + 1);
        let length = end.or(self.is_closed.get().then_some(bytes.len()))?;
        let line: Vec<u8> = bytes.drain(..length).collect();
        Some((length > 0).then(|| String::from_utf8_lossy(&line).trim_end_matches(['\r', '\n']).to_owned()))
    }
}

#[derive(Clone)]
pub(crate) enum Sink {
    Terminal(Stream),
    Pipe(Rc<Pipe>),
    File(String),
    Null,
}

pub(crate) struct Process {
    pub host: Rc<Host>,
    pub terminal: Rc<Terminal>,
    pub job: Rc<Job>,
    /// `None` is the terminal.
    pub stdin: Option<Rc<Pipe>>,
    pub stdout: Sink,
    pub stderr: Sink,
    /// The command shuts down by itself when it is interrupted.
    pub traps_interrupt: Cell<bool>,
    /// A pipe or file was full.
    pub has_overflowed: Cell<bool>,
    /// How many shells it runs in.
    pub depth: u8,
}

impl Process {
    pub(crate) fn new(terminal: &Rc<Terminal>, job: &Rc<Job>) -> Self {
        Process {
            host: Rc::clone(&terminal.host),
            terminal: Rc::clone(terminal),
            job: Rc::clone(job),
            stdin: job.is_background.then(|| Pipe::holding(String::new())),
            stdout: Sink::Terminal(Stream::Stdout),
            stderr: Sink::Terminal(Stream::Stderr),
            traps_interrupt: Cell::default(),
            has_overflowed: Cell::default(),
            depth: 0,
        }
    }

    pub(crate) fn child(&self) -> Self {
        let (stdin, stdout, stderr) = (self.stdin.clone(), self.stdout.clone(), self.stderr.clone());
        Process { stdin, stdout, stderr, depth: self.depth + 1, ..Process::new(&self.terminal, &self.job) }
    }

    pub(crate) fn is_interrupted(&self) -> bool {
        self.job.signal.get() != Signal::None
    }

    pub(crate) fn is_killed(&self) -> bool {
        self.job.signal.get() == Signal::Kill || self.is_interrupted() && !self.traps_interrupt.get()
    }

    /// Whether further output would be lost.
    pub(crate) fn is_stdout_closed(&self) -> bool {
        self.has_overflowed.get() || matches!(&self.stdout, Sink::Pipe(pipe) if pipe.is_closed.get())
    }

    pub(crate) async fn read_line(&self) -> Option<String> {
        match &self.stdin {
            Some(pipe) => self.host.wait_for(|| pipe.next_line()).await,
            None => self.terminal.read_data().await,
        }
    }

    /// Waits while the next command in the pipeline is behind.
    pub(crate) async fn wait_for_reader(&self) {
        if let Sink::Pipe(pipe) = &self.stdout {
            let is_full = |bytes: &VecDeque<u8>| bytes.len() > PIPE_BYTES && bytes.contains(&b'\n');
            self.host.wait_until(|| pipe.is_closed.get() || !is_full(&pipe.bytes.borrow())).await;
        }
    }

    pub(crate) fn print(&self, text: &str) {
        self.write(&self.stdout, text);
    }

    pub(crate) fn eprint(&self, text: &str) {
        self.write(&self.stderr, text);
    }

    /// Something that the lab says, and Kafka doesn't.
    pub(crate) fn note(&self, text: &str) {
        errln!(self, "kafka-lab: {text}");
    }

    /// A line of the tools' log. `class` is relative to `org.apache.kafka`.
    pub(crate) fn log(&self, level: &str, class: &str, message: &str) {
        errln!(self, "[{}] {level} {message} (org.apache.kafka.{class})", datetime::format(self.host.now()));
    }

    /// A path from the working directory, which `cd` only sets inside a broker's log directory.
    pub(crate) fn resolve(&self, path: &str) -> String {
        let variables = self.terminal.variables.borrow();
        let start = variables.get("PWD").filter(|_| !path.starts_with('/'));
        let mut parts = Vec::from_iter(start.into_iter().flat_map(|folder| folder.split('/')));
        for part in path.trim_end_matches('/').split('/').filter(|part| *part != ".") {
            if part == ".." {
                parts.pop();
            } else {
                parts.push(part);
            }
        }
        parts.join("/")
    }

    /// `None` if the path isn't in a broker's log directory.
    pub(crate) fn find_data(&self, path: &str) -> Option<Outcome<Vec<Entry>>> {
        let found = data_folder::find(&self.host.gateway.borrow(), &self.resolve(path))?;
        let found = found.and_then(|mut entries| {
            entries.retain(|entry| entry.is_folder() || !path.ends_with('/'));
            if entries.is_empty() { Err("Only a folder's name can end with a slash.".to_owned()) } else { Ok(entries) }
        });
        Some(found.map_err(|advice| Failure::Lab(format!("{path}: No such file. {advice}"))))
    }

    pub(crate) fn check_writable(&self, path: &str) -> Outcome {
        if self.host.read_file(path).is_none() && self.find_data(path).is_some_and(|found| found.is_ok()) {
            return unsupported("changing a broker's files. Use kafka-delete-records.sh, or `stop 1` and `wipe 1`");
        }
        Ok(())
    }

    pub(crate) fn read_file(&self, path: &str) -> Result<String, Exception> {
        let cause = || Exception::new("java.nio.file.NoSuchFileException", path);
        self.host.read_file(path).ok_or_else(|| {
            Exception::new("java.io.IOException", format!("Unable to read file {path}")).caused_by(cause())
        })
    }

    fn write(&self, sink: &Sink, text: &str) {
        match sink {
            Sink::Terminal(stream) => self.terminal.write(*stream, text),
            Sink::Null => {}
            _ if self.has_overflowed.get() => {}
            Sink::File(path) => self.has_overflowed.set(!self.host.append_file(path, text)),
            Sink::Pipe(pipe) if pipe.is_closed.get() => {}
            Sink::Pipe(pipe) if pipe.bytes.borrow().len() + text.len() > BUFFER_BYTES_MAX => {
                self.has_overflowed.set(true)
            }
            Sink::Pipe(pipe) => pipe.bytes.borrow_mut().extend(text.as_bytes()),
        }
    }
}
