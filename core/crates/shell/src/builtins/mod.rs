//! The commands that aren't Kafka's tools.

mod advice;
pub(crate) mod deployments;
mod disks;
mod files;
mod filters;
mod help;
mod lab;
pub(crate) mod missing;
pub(crate) mod options;
mod print;
mod receipt;

pub(crate) use self::files::read;
use crate::datetime;
use crate::failure::{Failure, Outcome, terse, unsupported};
use crate::process::Process;
use crate::syntax::{COMMAND_BYTES_MAX, is_name};
use crate::terminal::Signal;

const SLEEP_MS_MAX: i64 = 3_600_000;

/// Each command's name and arguments.
pub(crate) const BUILTINS: [(&str, &str); 27] = [
    ("cat", "[FILE...]"),
    ("cd", "[FOLDER]"),
    ("date", ""),
    ("df", "[-h]"),
    ("du", "[-abchs] [PATH...]"),
    ("echo", "[-n] [-e] [TEXT...]"),
    ("exit", "[CODE]"),
    ("export", "NAME=VALUE"),
    ("grep", "[-cEFioqvwx] PATTERN [FILE...]"),
    ("head", "[-n COUNT] [FILE...]"),
    ("help", "[COMMAND [CLIENT|TOPIC]]"),
    ("jobs", ""),
    ("kill", "[-9] %JOB"),
    ("ls", "[-dhlrRS] [PATH...]"),
    ("printf", "FORMAT [ARGUMENT...]"),
    ("pwd", ""),
    ("redeploy", "CLIENT|GROUP [SETTING=VALUE...]"),
    ("rm", "[-f] FILE..."),
    ("scale", "GROUP COUNT"),
    ("seq", "[FIRST] LAST"),
    ("settings", "CLIENT|GROUP"),
    ("sleep", "SECONDS"),
    ("sort", "[-hnru] [FILE...]"),
    ("tail", "[-n COUNT] [FILE...]"),
    ("timeout", "[-s KILL] DURATION COMMAND"),
    ("watch", "[-n SECONDS] COMMAND"),
    ("wc", "-l [FILE...]"),
];

fn synopsis(name: &str) -> Option<String> {
    BUILTINS.iter().find(|(other, _)| *other == name).map(|(_, args)| format!("{name} {args}").trim_end().to_owned())
}

pub(crate) fn misuse(name: &str) -> Failure {
    Failure::Lab(format!("The lab only supports `{}`.", synopsis(name).unwrap_or_default()))
}

/// `typed` is the whole command, before expansion.
pub(crate) async fn execute(process: &Process, name: &str, args: &[String], typed: &[String]) -> Outcome {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match (name, args.as_slice()) {
        ("true" | "^C" | "^D", []) => {}
        ("cd", [] | [_]) => files::cd(process, args.first().unwrap_or(&"/"))?,
        ("pwd", []) => outln!(process, "/{}", process.resolve(".").trim_start_matches('/')),
        ("du", args) => files::du(process, args)?,
        // The lab's own `cut` takes a link.
        ("cut", [flag, ..]) if flag.starts_with('-') => filters::cut(process, &args).await?,
        ("df", args) => disks::df(process, args.iter().any(|arg| arg.starts_with('-') && arg.contains(['h', 'H']))),
        ("false", []) => return Err(Failure::Exit(1)),
        ("echo", args) => print::echo(process, args),
        ("printf", [format, args @ ..]) => print::printf(process, format, args)?,
        ("seq", [last]) => print::seq(process, "1", last)?,
        ("seq", [first, last]) => print::seq(process, first, last)?,
        ("cat", files) => filters::cat(process, files).await?,
        ("grep", args) => filters::grep(process, args).await?,
        ("head", args) => filters::head(process, args).await?,
        ("tail", args) => filters::tail(process, args).await?,
        ("sort", args) => filters::sort(process, args).await?,
        ("wc", ["-l", files @ ..]) => filters::count_lines(process, files).await?,
        ("date", []) => outln!(process, "{}", datetime::format_iso(process.host.now())),
        ("sleep", [duration]) => sleep(process, parse_duration(duration).ok_or_else(|| misuse(name))?).await?,
        ("ls", args) => files::ls(process, args)?,
        ("ll", args) => files::ls(process, &[&["-l"], args].concat())?,
        ("rm", paths) if let Some(refusal) = paths.iter().find_map(|path| process.check_writable(path).err()) => {
            return Err(refusal);
        }
        ("rm", ["-f", paths @ ..]) => paths.iter().for_each(|path| _ = process.host.remove_file(path)),
        ("rm", paths @ [first, ..]) if !first.starts_with('-') => paths.iter().try_for_each(|path| {
            process.host.remove_file(path).then_some(()).ok_or_else(|| files::no_such_file(path))
        })?,
        ("jobs", []) => {
            process.terminal.jobs.borrow().iter().for_each(|(number, job)| outln!(process, "[{number}] {}", job.text))
        }
        ("kill", [job]) => kill(process, job, Signal::Interrupt).await?,
        ("kill", ["-9" | "-KILL", job]) => kill(process, job, Signal::Kill).await?,
        ("exit", [] | [_]) => {
            let code = args
                .first()
                .map_or(Ok(process.terminal.exit_code.get()), |code| code.parse())
                .map_err(|_| misuse(name))?;
            process.terminal.is_exiting.set(!process.job.is_background);
            return Err(Failure::Exit(code));
        }
        ("settings", [target]) => deployments::print_settings(process, target)?,
        ("redeploy", [target, changes @ ..]) => deployments::redeploy(process, target, changes).await?,
        ("scale", [group, count]) => {
            deployments::scale(process, group, count.parse().map_err(|_| misuse(name))?).await?
        }
        ("help", []) => help::overview(process),
        ("help", [command] | [command, _]) => help::explain(process, command, args.get(1).copied())?,
        _ if synopsis(name).is_some() => return Err(misuse(name)),
        _ => lab::execute(process, name, &args, typed).await?,
    }
    Ok(())
}

pub(crate) fn assign(process: &Process, assignment: &str, is_export: bool) -> Outcome {
    let Some((name, value)) = assignment.split_once('=').filter(|(name, _)| is_name(name)) else {
        return if is_export && is_name(assignment) { Ok(()) } else { unsupported("a command after an assignment") };
    };
    let mut variables = process.terminal.variables.borrow_mut();
    variables.remove(name);
    if variables.iter().map(|(name, value)| name.len() + value.len()).sum::<usize>() > COMMAND_BYTES_MAX {
        return unsupported("more than 256 KiB of variables");
    }
    variables.insert(name.to_owned(), value.to_owned());
    Ok(())
}

pub(crate) fn parse_duration(text: &str) -> Option<i64> {
    let units = [("s", 1), ("m", 60), ("h", 3_600), ("d", 86_400), ("", 1)];
    let (number, seconds) = units.into_iter().find_map(|(unit, seconds)| Some((text.strip_suffix(unit)?, seconds)))?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    format!("0{whole}{fraction:0<3.3}").parse::<i64>().ok().filter(|_| !number.is_empty())?.checked_mul(seconds)
}

async fn sleep(process: &Process, ms: i64) -> Outcome {
    if ms > SLEEP_MS_MAX {
        return unsupported("waiting for more than an hour at a time in the shell");
    }
    process.host.sleep(ms).await;
    Ok(())
}

/// In the foreground, it also waits for the job to end.
async fn kill(process: &Process, job: &str, signal: Signal) -> Outcome {
    let (jobs, number) = (&process.terminal.jobs, job.strip_prefix('%').and_then(|number| number.parse().ok()));
    let Some(number) = number.filter(|number| jobs.borrow().contains_key(number)) else {
        return terse(format!("kill: {job}: no such job. To kill a broker, use `crash`."));
    };
    jobs.borrow()[&number].signal.set(signal);
    process.host.wait_until(|| process.job.is_background || !jobs.borrow().contains_key(&number)).await;
    Ok(())
}
