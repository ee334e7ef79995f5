//! Reads commands from a terminal and runs them.

use crate::failure::{Failure, Outcome, unsupported};
use crate::host::join_all;
use crate::process::{Pipe, Process, Sink};
use crate::syntax::{self, COMMAND_BYTES_MAX, COMMAND_LINES_MAX, Command, List, Redirect, SyntaxError};
use crate::terminal::{Job, Signal, Status, Terminal};
use crate::{builtins, tools};
use std::rc::Rc;

const JOBS_MAX: usize = 16;
const KEYWORDS: [&str; 6] = ["for", "while", "until", "if", "case", "function"];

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
                run_list(&terminal, job, &list).await;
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
        if text.len() > COMMAND_BYTES_MAX || text.lines().count() > COMMAND_LINES_MAX {
            break "A command can have 256 KiB and 2,000 lines.".to_owned();
        }
        match syntax::parse(&text) {
            Ok(ref lists) if let Some(keyword) = find_keyword(lists) => {
                break format!("The lab doesn't support `{keyword}`. To make many records, try `seq 100 |`.");
            }
            Ok(lists) => return lists,
            Err(SyntaxError::Invalid(problem)) => break problem,
            Err(SyntaxError::Incomplete) => match terminal.read_line(Status::Continuation).await {
                Some(line) => text.extend([&line, "\n"]),
                None => break "The input ended in the middle of a command. Is a quote still open?".to_owned(),
            },
        }
    };
    terminal.fail(&problem);
    Vec::new()
}

fn find_keyword(lists: &[List]) -> Option<&String> {
    let commands = lists.iter().flat_map(|list| &list.pipelines).flat_map(|pipeline| &pipeline.commands);
    commands.filter_map(|command| command.words.first()).find(|word| KEYWORDS.contains(&word.as_str()))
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
        run_list(&owner, &job, &list).await;
        owner.jobs.borrow_mut().remove(&number);
        owner.host.has_progressed.set(true);
    }));
}

async fn run_list(terminal: &Rc<Terminal>, job: &Rc<Job>, list: &List) {
    let mut code = 0;
    for pipeline in &list.pipelines {
        if pipeline.needs_success == Some(code != 0) || job.signal.get() != Signal::None || terminal.is_exiting.get() {
            continue;
        }
        let pipes: Vec<Rc<Pipe>> = pipeline.commands.iter().skip(1).map(|_| Rc::default()).collect();
        let stages = pipeline.commands.iter().enumerate().map(|(index, command)| {
            let (input, output) = (index.checked_sub(1).map(|before| &pipes[before]), pipes.get(index));
            let mut process = Process::new(terminal, job);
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
        terminal.variables.borrow().get(name).cloned()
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

async fn execute(process: &Process, words: &[String]) -> Outcome {
    let Some((first, rest)) = words.split_first() else { return Ok(()) };
    if first == "export" || first.split_once('=').is_some_and(|(name, _)| syntax::is_name(name)) {
        let assignments = if first == "export" { rest } else { words };
        return assignments
            .iter()
            .try_for_each(|word| builtins::assign(process, &expand(process, word)?.join(" "), first == "export"));
    }
    // A tool's folder doesn't matter, even if it is an unset `$KAFKA_HOME` or has backslashes.
    if let Some(tool) = tools::find(first.trim_matches('"')) {
        return tool.execute(process, &expand(process, &rest.join(" "))?).await;
    }
    let expanded = expand(process, &words.join(" "))?;
    let Some((name, args)) = expanded.split_first() else { return Ok(()) };
    match tools::find(name) {
        Some(tool) => tool.execute(process, args).await,
        None => builtins::execute(process, name, args, words).await,
    }
}
