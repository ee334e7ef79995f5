//! Reads commands from a terminal and runs them.

use crate::builtins::missing;
use crate::failure::{Failure, Outcome, unsupported};
use crate::host::{join_all, race};
use crate::process::{Pipe, Process, Sink};
use crate::syntax::{self, COMMAND_BYTES_MAX, COMMAND_LINES_MAX, Command, List, Redirect, SyntaxError};
use crate::terminal::{Job, Signal, Status, Terminal};
use crate::{builtins, tools};
use std::rc::Rc;

const JOBS_MAX: usize = 16;
const TOO_LONG: &str = "A command can have 256 KiB and 2,000 lines.";

pub(crate) async fn run(terminal: Rc<Terminal>) {
    let job = &terminal.foreground;
    while !terminal.is_exiting.get() {
        job.signal.set(Signal::None);
        let lists = terminal.host.unless(|| job.signal.get() != Signal::None, read_command(&terminal)).await;
        for list in lists.into_iter().flatten() {
            if job.signal.get() != Signal::None || terminal.is_exiting.get() {
                break;
            }
            if list.is_background {
                spawn(&terminal, list);
            } else {
                run_list(&Process::new(&terminal, job), &list).await;
            }
        }
    }
    terminal.jobs.borrow().values().for_each(|job| job.signal.set(Signal::Interrupt));
}

async fn read_command(terminal: &Terminal) -> Vec<List> {
    let Some(first) = terminal.read_line(Status::Prompt).await else {
        terminal.is_exiting.set(true);
        return Vec::new();
    };
    let first = first.trim_start().to_owned() + "\n";
    // Kafka's older manuals use `>` as the prompt.
    let is_prompt =
        |rest: &&str| rest.starts_with(char::is_whitespace) && (!first.starts_with('>') || rest.contains("kafka-"));
    let prompted = first.strip_prefix(['$', '%', '>']).filter(is_prompt);
    terminal.is_transcript.set(prompted.is_some());
    let mut text = prompted.unwrap_or(&first).to_owned();
    let problem = loop {
        let is_too_long = text.len() > COMMAND_BYTES_MAX || text.lines().count() > COMMAND_LINES_MAX;
        match syntax::parse(&text) {
            Err(SyntaxError::Incomplete) if is_too_long => {
                terminal.fail(&format!("{TOO_LONG} The rest of the input is ignored, up to Ctrl-C or Ctrl-D."));
                while terminal.read_line(Status::Continuation).await.is_some() {}
                return Vec::new();
            }
            _ if is_too_long => break TOO_LONG.to_owned(),
            Ok(lists) => return lists,
            Err(SyntaxError::Invalid(problem)) => break problem,
            Err(SyntaxError::Incomplete) => match terminal.read_line(Status::Continuation).await {
                Some(line) => {
                    text.extend([line.strip_prefix("> ").filter(|_| prompted.is_some()).unwrap_or(&line), "\n"])
                }
                None => {
                    break "The input ended in the middle of a command. Is a quote or a loop still open?".to_owned();
                }
            },
        }
    };
    terminal.fail(&problem);
    Vec::new()
}

fn spawn(terminal: &Rc<Terminal>, list: List) {
    let Some(number) = (1..=JOBS_MAX).find(|number| !terminal.jobs.borrow().contains_key(number)) else {
        return terminal.fail(&format!("There are {JOBS_MAX} jobs already. End one with `kill %1`."));
    };
    let job =
        Rc::new(Job { is_background: true, text: list.pipelines[0].commands[0].words.join(" "), ..Job::default() });
    terminal.jobs.borrow_mut().insert(number, Rc::clone(&job));
    terminal.variables.borrow_mut().insert("!".into(), format!("%{number}"));
    terminal.exit_code.set(0);
    let owner = Rc::clone(terminal);
    terminal.spawned.borrow_mut().push(Box::pin(async move {
        run_list(&Process::new(&owner, &job), &list).await;
        owner.jobs.borrow_mut().remove(&number);
        owner.host.has_progressed.set(true);
    }));
}

/// Its commands inherit the streams of `parent`. Returns the last exit code.
async fn run_list(parent: &Process, list: &List) -> u8 {
    let (terminal, job, mut code) = (&parent.terminal, &parent.job, 0);
    for pipeline in &list.pipelines {
        if pipeline.needs_success == Some(code != 0) || job.signal.get() != Signal::None || terminal.is_exiting.get() {
            continue;
        }
        // If one program is missing, the others would change the cluster and lose their output.
        let is_missing =
            |it: &&Command| program(&it.words).is_some_and(|name| missing::advice_for(name, &it.words).is_some());
        let commands = pipeline.commands.iter().find(is_missing).map_or(&pipeline.commands[..], std::slice::from_ref);
        let pipes: Vec<Rc<Pipe>> = commands.iter().skip(1).map(|_| Rc::default()).collect();
        let stages = commands.iter().enumerate().map(|(index, command)| {
            let (input, output) = (index.checked_sub(1).map(|before| &pipes[before]), pipes.get(index));
            let mut process = parent.child();
            process.stdin = input.cloned().or(process.stdin);
            process.stdout = output.cloned().map_or(process.stdout, Sink::Pipe);
            async move {
                let code = run_command(process, command).await;
                input.into_iter().chain(output).for_each(|pipe| pipe.is_closed.set(true));
                code
            }
        });
        code = join_all(stages).await.pop().unwrap_or(0);
        if !job.is_background {
            terminal.exit_code.set(code);
        }
    }
    code
}

async fn run_command(mut process: Process, command: &Command) -> u8 {
    let outcome = match command.redirects.iter().try_for_each(|it| redirect(&mut process, it)) {
        Ok(()) => process.host.unless(|| process.is_killed(), Box::pin(execute(&process, &command.words))).await,
        failed => Some(failed),
    };
    match outcome {
        _ if process.has_overflowed.get() => {
            process.terminal.fail("The output was cut off, because a pipe or the files reached 4 MiB.")
        }
        Some(Ok(())) if !process.is_interrupted() => return 0,
        None | Some(Ok(())) => return 130,
        Some(Err(Failure::Exit(code))) => return code,
        Some(Err(Failure::Lab(message))) => process.note(&message),
        Some(Err(Failure::Terse(message) | Failure::Usage(message))) => errln!(process, "{message}"),
        Some(Err(Failure::Thrown(exception))) => errln!(process, "{}", exception.trace()),
    }
    1
}

fn lookup(process: &Process, name: &str) -> Option<String> {
    let terminal = &process.terminal;
    if name == "?" {
        Some(terminal.exit_code.get().to_string())
    } else {
        // Tutorials extend these. A tool is found under any path, and every folder is home.
        let preset = [("PATH", "/usr/bin"), ("HOME", "/lab")].into_iter().find(|(known, _)| *known == name);
        terminal.variables.borrow().get(name).cloned().or(preset.map(|(_, value)| value.to_owned()))
    }
}

fn expand(process: &Process, text: &str) -> Outcome<Vec<String>> {
    syntax::expand(text, &|name| lookup(process, name))
}

fn redirect(process: &mut Process, redirect: &Redirect) -> Outcome {
    let (operator, word) = match redirect {
        Redirect::Word(operator, word) => (*operator, expand(process, word)?.join(" ")),
        Redirect::HereDocument { body, expands: true } => {
            ("<<", syntax::substitute(body, &|name| lookup(process, name))?)
        }
        Redirect::HereDocument { body, expands: false } => ("<<", body.clone()),
    };
    match (operator, word.as_str()) {
        ("<", path) => process.stdin = Some(Pipe::holding(builtins::read(process, path)?)),
        ("<<", _) => process.stdin = Some(Pipe::holding(word)),
        ("<<<", _) => process.stdin = Some(Pipe::holding(word + "\n")),
        ("2>&", "1") => process.stderr = process.stdout.clone(),
        (">&" | "1>&", "2") => process.stdout = process.stderr.clone(),
        _ if operator.ends_with('&') => return unsupported(format!("`{operator}{word}`")),
        (_, path) => {
            // A bare name such as `data` or `logs` only looks like a broker's folder.
            if process.find_data(path).is_some_and(|found| found.is_ok_and(|all| !all[0].is_folder())) {
                process.check_writable(path)?;
            }
            if !operator.ends_with(">>") {
                process.host.remove_file(path);
            }
            let sink = match path {
                "/dev/null" => Sink::Null,
                _ if process.host.append_file(path, "") => Sink::File(word),
                _ => return Err(Failure::Lab("There is no room for another file. Remove one with `rm`.".into())),
            };
            if operator.starts_with(['2', '&']) {
                process.stderr = sink.clone();
            }
            if !operator.starts_with('2') {
                process.stdout = sink;
            }
        }
    }
    Ok(())
}

/// Its folder doesn't matter, even if that is an unset `$KAFKA_HOME` or has backslashes.
fn program(words: &[String]) -> Option<&str> {
    let first = syntax::unwrap(words).first().filter(|word| !word.contains('='))?;
    Some(syntax::base_name(first.trim_matches(['"', '\''])))
}

async fn execute(process: &Process, words: &[String]) -> Outcome {
    let Some((first, rest)) = words.split_first() else { return Ok(()) };
    if first == "export"
        || first.split_once('=').is_some_and(|(name, _)| syntax::is_name(name))
            && syntax::unwrap(words).len() == words.len()
    {
        let assignments = if first == "export" { rest } else { words };
        return assignments
            .iter()
            .try_for_each(|word| builtins::assign(process, &expand(process, word)?.join(" "), first == "export"));
    }
    let typed = syntax::unwrap(words);
    let expanded = match program(words) {
        Some("timeout") => return Box::pin(run_with_timeout(process, &typed[1..])).await,
        Some("watch") => return Box::pin(watch(process, &typed[1..])).await,
        Some(name) if missing::advice_for(name, words).is_some() => vec![name.to_owned()],
        Some(name) if name.starts_with("kafka-") => {
            [vec![name.to_owned()], expand(process, &typed[1..].join(" "))?].concat()
        }
        _ => expand(process, &typed.join(" "))?,
    };
    let Some((name, args)) = syntax::unwrap(&expanded).split_first() else { return Ok(()) };
    match syntax::base_name(name) {
        _ if let Some(tool) = tools::find(name) => tool.execute(process, args).await,
        "kafka-run-class" => missing::run_class(process, args).await,
        "bash" | "sh" => run_shell(process, args).await,
        program if let Some(advice) = missing::advice_for(program, args) => {
            Err(missing::not_found(process, program, advice))
        }
        _ => builtins::execute(process, name, args, typed).await,
    }
}

/// `timeout DURATION COMMAND`. The command is a job of its own, so that only it gets the signal.
async fn run_with_timeout(parent: &Process, words: &[String]) -> Outcome {
    let is_option =
        |index: &usize| words[*index].starts_with('-') || *index > 0 && ["-s", "-k"].contains(&&*words[index - 1]);
    let (options, rest) = words.split_at((0..words.len()).take_while(is_option).count());
    let Some((duration, command @ [_, ..])) =
        rest.split_first().filter(|(_, command)| program(command) != Some("timeout"))
    else {
        return Err(builtins::misuse("timeout"));
    };
    let ms =
        builtins::parse_duration(&expand(parent, duration)?.concat()).ok_or_else(|| builtins::misuse("timeout"))?;
    let kills = options.iter().any(|word| word.ends_with("KILL")) || options.concat().contains("-s9");
    let (host, job) = (&parent.host, Rc::new(Job { is_background: parent.job.is_background, ..Job::default() }));
    let (process, deadline) = (Process { job: Rc::clone(&job), depth: parent.depth, ..parent.child() }, host.after(ms));
    parent.traps_interrupt.set(true);
    let signal = async {
        host.wait_until(|| parent.is_interrupted() || ms > 0 && host.has_reached(deadline)).await;
        job.signal.set(if kills { Signal::Kill } else { Signal::Interrupt });
        std::future::pending().await
    };
    match race(host.unless(|| process.is_killed(), execute(&process, command)), signal).await {
        _ if process.is_interrupted() && !parent.is_interrupted() => Err(Failure::Exit(if kills { 137 } else { 124 })),
        outcome => outcome.unwrap_or(Ok(())),
    }
}

/// The terminal has no screen to redraw, so this runs its command once.
async fn watch(process: &Process, words: &[String]) -> Outcome {
    let is_option = |word: &&String| word.starts_with(|first: char| first == '-' || first.is_ascii_digit());
    let command = &words[words.iter().take_while(is_option).count()..];
    let script = match command {
        [] => return Err(builtins::misuse("watch")),
        [quoted] => expand(process, quoted)?.join(" "),
        _ => command.join(" "),
    };
    process.note("watch runs its command once here. To see a change, use `sleep 5` and run it again.");
    run_shell(process, &["-c".to_owned(), script]).await
}

/// `bash -c SCRIPT`, which shares this shell's variables.
async fn run_shell(process: &Process, args: &[String]) -> Outcome {
    let script = match args {
        [flags, script] if flags.starts_with('-') && flags.ends_with('c') && process.depth == 1 => script,
        _ if args.iter().all(|arg| arg.starts_with('-')) => {
            process.note("This shell already has Kafka's tools, so go on here.");
            return Ok(());
        }
        _ => return unsupported("script files or nested shells. Paste the commands instead"),
    };
    let lists = syntax::parse(&format!(
        "{script}
"
    ))
    .map_err(|error| match error {
        SyntaxError::Invalid(problem) => Failure::Lab(problem),
        SyntaxError::Incomplete => Failure::Lab("The script ends in the middle of a command.".into()),
    })?;
    if lists.iter().any(|list| list.is_background) {
        return unsupported("`&` inside `-c`");
    }
    // Its commands handle an interrupt themselves.
    process.traps_interrupt.set(true);
    let mut code = 0;
    for list in &lists {
        code = Box::pin(run_list(process, list)).await;
    }
    if code == 0 { Ok(()) } else { Err(Failure::Exit(code)) }
}
