//! `kafka-lab shell`: Kafka's tools on standard input and output, in simulated time.

use super::{Exit, Streams, live};
use clap::Args;
use kafka_lab_model::text;
use kafka_lab_shell::{Input, START_TIME, SessionId, SessionMode, Shell, Status, Stream};
use kafka_lab_sim::gateway::Gateway;
use std::io::{self, BufRead, IsTerminal, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::time::Duration;

/// How much simulated time passes between checks for output and Ctrl-C.
const SLICE_MS: i64 = 100;
/// How much passes after a line that is typed into a command, so that the console producer sends it.
const TYPING_MS: i64 = 2_500;
const READ_BYTES_MAX: u64 = 4 << 20;

/// Reads commands from standard input. They are described in docs/shell.md.
#[derive(Debug, Args)]
pub(super) struct ShellArgs {
    /// A lab script that sets up the cluster. By default, there are three empty brokers with Kafka's defaults.
    script: Option<PathBuf>,
}

pub(super) fn run(args: &ShellArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let name = args.script.as_deref().unwrap_or(Path::new("")).display();
    let script = match live::read_script(args.script.as_deref(), streams)? {
        Ok(script) => script,
        Err(Exit::Problems) => {
            let hint = "SCRIPT sets up the cluster; for shell commands, use `kafka-lab shell < FILE`";
            return writeln!(streams.err, "kafka-lab: {hint}").map(|()| Exit::Problems);
        }
        Err(exit) => return Ok(exit),
    };
    let play = || {
        let mut gateway = Gateway::start(&script, START_TIME);
        gateway.advance_to(START_TIME.plus_ms(script.duration_ms()));
        gateway
    };
    match live::start(&script, play) {
        Ok(gateway) => interact(Shell::new(gateway), streams),
        Err(problem) => writeln!(streams.err, "{name}: {problem}").map(|()| Exit::Problems),
    }
}

fn interact(mut shell: Shell, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (is_interactive, interrupted) = (io::stdin().is_terminal(), Arc::new(AtomicBool::new(false)));
    if is_interactive {
        signal_hook::flag::register(signal_hook::consts::SIGINT, Arc::clone(&interrupted))?;
        writeln!(streams.err, "A simulated cluster is at localhost:9092. Type `help` for the commands, or `exit`.")?;
    }
    let (sender, inputs) = sync_channel(0);
    std::thread::Builder::new().spawn(move || read_input(&sender, is_interactive))?;
    let session = shell.open(SessionMode::Batch);
    loop {
        let status = shell.run_until_idle(session, shell.now().plus_ms(SLICE_MS));
        print_output(&mut shell, session, streams)?;
        let prompt = match status {
            Status::Exited => return Ok(if shell.exit_code(session) == 0 { Exit::Fine } else { Exit::Problems }),
            Status::Running if !interrupted.load(Ordering::Relaxed) => continue,
            Status::Running => "",
            Status::Prompt => "$ ",
            Status::Continuation => "> ",
            Status::Reading => ">",
        };
        if is_interactive {
            write!(streams.err, "{prompt}")?;
        }
        let input = match next_input(&inputs, &interrupted) {
            Ok(input) => input,
            Err(error) => return writeln!(streams.err, "kafka-lab: standard input: {error}").map(|()| Exit::Usage),
        };
        shell.send(session, &input);
        match input {
            _ if !is_interactive => {}
            Input::Text(_) if status == Status::Reading => shell.advance_to(shell.now().plus_ms(TYPING_MS)),
            Input::Text(_) => {}
            Input::Interrupt | Input::EndOfInput => writeln!(streams.err)?,
        }
    }
}

fn print_output(shell: &mut Shell, session: SessionId, streams: &mut Streams<'_>) -> io::Result<()> {
    // The run is never replayed, so its commands needn't be kept.
    shell.take_commands();
    for output in shell.take_output(session) {
        let stream = if output.stream == Stream::Stdout { &mut streams.out } else { &mut streams.err };
        stream.write_all(output.text.as_bytes())?;
        stream.flush()?;
    }
    Ok(())
}

fn next_input(inputs: &Receiver<io::Result<Input>>, interrupted: &AtomicBool) -> io::Result<Input> {
    while !interrupted.swap(false, Ordering::Relaxed) {
        match inputs.recv_timeout(Duration::from_millis(50)) {
            Ok(input) => return input,
            Err(RecvTimeoutError::Disconnected) => return Ok(Input::EndOfInput),
            Err(RecvTimeoutError::Timeout) => {}
        }
    }
    Ok(Input::Interrupt)
}

/// Runs on its own thread, because a signal doesn't end a blocked read. A terminal can go on after Ctrl-D.
fn read_input(sender: &SyncSender<io::Result<Input>>, is_interactive: bool) {
    for line in 0.. {
        let input = read_text(line);
        let is_last = input.as_ref().map_or(true, |input| *input == Input::EndOfInput && !is_interactive);
        if sender.send(input).is_err() || is_last {
            return;
        }
    }
}

/// The next line, or all of the input if it has the byte-order mark of UTF-16.
fn read_text(lines_before: usize) -> io::Result<Input> {
    let (mut stdin, mut bytes) = (io::stdin().lock().take(READ_BYTES_MAX), Vec::new());
    stdin.read_until(b'\n', &mut bytes)?;
    if matches!(bytes[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
        stdin.read_to_end(&mut bytes)?;
    }
    if stdin.limit() == 0 {
        return Err(io::Error::other("a line, or a whole text in UTF-16, can have at most 4 MiB"));
    }
    match text::decode(&bytes) {
        Ok(_) if bytes.is_empty() => Ok(Input::EndOfInput),
        Ok(decoded) => Ok(Input::Text(decoded.text.into_owned())),
        Err(error) => Err(io::Error::other(text::OtherEncoding { line: lines_before + error.line })),
    }
}
