//! `ls`, `du`, `cd` and reading, for the shell's own files and for the brokers' log directories.

use super::disks::human;
use super::misuse;
use crate::data_folder::{Entry, Kind, named_node, substitute};
use crate::failure::{Failure, Outcome};
use crate::process::Process;
use kafka_lab_model::ids::BrokerId;
use kafka_lab_sim::client::admin::LOG_DIR;

const BLOCK_BYTES: u64 = 4_096;

pub(super) fn no_such_file(path: &str) -> Failure {
    if let Some(advice) = substitute(path) {
        return Failure::Lab(format!("{path}: No such file. {advice}"));
    }
    Failure::Lab(format!(
        "{path}: No such file. Files are kept in memory; create one with `echo TEXT > FILE`. A broker's are in \
         {LOG_DIR}."
    ))
}

fn own_file(path: &str, text: String) -> Entry {
    Entry { path: path.to_owned(), broker: BrokerId(0), kind: Kind::Text(text) }
}

fn find(process: &Process, path: &str) -> Outcome<Vec<Entry>> {
    if let Some(text) = process.host.read_file(path) {
        return Ok(vec![own_file(path, text)]);
    }
    let found = process.find_data(path).ok_or_else(|| no_such_file(path))??;
    let gateway = process.host.gateway.borrow();
    if !found[0].path.split('/').any(|folder| named_node(folder).is_some())
        && let Some((_, other)) = gateway.nodes().find(|(id, _)| *id != found[0].broker)
        && let Some((_, own)) = gateway.nodes().find(|(id, _)| *id == found[0].broker)
    {
        process.note(&format!("This is on broker {own}. For another broker, start the path with /broker-{other}/."));
    }
    Ok(found)
}

pub(crate) fn read(process: &Process, path: &str) -> Outcome<String> {
    let text = |Entry { path, kind, .. }| match kind {
        Kind::Text(text) => Ok(text),
        Kind::Root | Kind::Partition(_) => Err(Failure::Lab(format!("{path} is a folder. Try `ls -l {path}`."))),
        Kind::Log { .. } | Kind::Index { .. } => Err(Failure::Lab(format!(
            "{path} is binary. For its segment's records, use `kafka-dump-log.sh --print-data-log --files {}.log`.",
            path.rsplit_once('.').unwrap_or_default().0
        ))),
    };
    find(process, path)?.into_iter().map(text).collect()
}

/// Any other folder is the same as home: the shell's own files have none, and a tool is found under any path.
pub(super) fn cd(process: &Process, path: &str) -> Outcome {
    let is_partition = path.trim_end_matches('/').rsplit_once('-').is_some_and(|(_, end)| end.parse::<u16>().is_ok());
    let found = process.find_data(path).filter(|found| found.is_ok() || is_partition).transpose()?;
    let mut variables = process.terminal.variables.borrow_mut();
    // A folder named just `kafka` is usually the installation.
    match found.into_iter().flatten().find(|entry| entry.is_folder() && entry.name() != "kafka") {
        Some(folder) => variables.insert("PWD".into(), folder.path),
        None => variables.remove("PWD"),
    };
    Ok(())
}

/// The letters of the flags, and the paths.
fn parse<'a>(name: &str, allowed: &str, args: &[&'a str]) -> Outcome<(String, Vec<&'a str>)> {
    let (flags, paths): (Vec<&str>, _) = args.iter().partition(|arg| arg.starts_with('-'));
    let letters = String::from_iter(flags.iter().map(|flag| &flag[1..]));
    if letters.chars().all(|letter| allowed.contains(letter)) { Ok((letters, paths)) } else { Err(misuse(name)) }
}

fn length(entry: &Entry) -> u64 {
    match &entry.kind {
        Kind::Root | Kind::Partition(_) => BLOCK_BYTES,
        Kind::Text(text) => text.len() as u64,
        Kind::Log { bytes, .. } | Kind::Index { bytes, .. } => *bytes,
    }
}

fn allocated(entry: &Entry) -> u64 {
    let used_bytes = if let Kind::Index { used_bytes, .. } = entry.kind { used_bytes } else { length(entry) };
    used_bytes.next_multiple_of(BLOCK_BYTES)
}

fn blocks(bytes: u64, flags: &str) -> String {
    if flags.contains('h') { human(bytes) } else { bytes.div_ceil(1 << 10).to_string() }
}

pub(super) fn ls(process: &Process, args: &[&str]) -> Outcome {
    let (flags, mut paths) = parse("ls", "1adhlrtRS", args)?;
    if paths.is_empty() && process.resolve(".").is_empty() {
        let files = process.host.files.borrow().iter().map(|(path, text)| own_file(path, text.clone())).collect();
        print_entries(process, files, &flags, |entry| &entry.path);
        return Ok(());
    }
    paths.extend(paths.is_empty().then_some("."));
    let found = paths.iter().map(|path| find(process, path)).collect::<Outcome<Vec<_>>>()?.concat();
    let has_headings = found.len() > 1 || flags.contains('R');
    let (mut folders, files): (Vec<_>, Vec<_>) =
        found.into_iter().partition(|entry| entry.is_folder() && !flags.contains('d'));
    let mut gap = if files.is_empty() { "" } else { "\n" };
    print_entries(process, files, &flags, |entry| &entry.path);
    folders.reverse();
    while let Some(folder) = folders.pop() {
        let children = folder.children(&process.host.gateway.borrow());
        if has_headings {
            outln!(process, "{}{}:", std::mem::replace(&mut gap, "\n"), folder.path);
        }
        if flags.contains('l') {
            outln!(process, "total {}", blocks(children.iter().map(allocated).sum(), &flags));
        }
        folders.extend(children.iter().rev().filter(|child| flags.contains('R') && child.is_folder()).cloned());
        print_entries(process, children, &flags, Entry::name);
    }
    Ok(())
}

/// Files have no times, but later segments have later names.
fn print_entries(process: &Process, mut entries: Vec<Entry>, flags: &str, name: fn(&Entry) -> &str) {
    if flags.contains('S') {
        entries.sort_by_key(|entry| std::cmp::Reverse(length(entry)));
    }
    if flags.contains('r') != flags.contains('t') {
        entries.reverse();
    }
    let size = |entry| if flags.contains('h') { human(length(entry)) } else { length(entry).to_string() };
    let width = entries.iter().map(|entry| size(entry).len()).max().unwrap_or(0);
    for entry in &entries {
        let mode = if entry.is_folder() { "drwxr-xr-x 2" } else { "-rw-r--r-- 1" };
        match flags.contains('l') {
            true => outln!(process, "{mode} kafka kafka {:>width$} {}", size(entry), name(entry)),
            false => outln!(process, "{}", name(entry)),
        }
    }
}

pub(super) fn du(process: &Process, args: &[&str]) -> Outcome {
    // A log directory is only one level deep.
    let args = args.join(" ").replace("--max-depth=1", "").replace("-d 1", "").replace("-d1", "");
    let (flags, mut paths) = parse("du", "abchks", &Vec::from_iter(args.split_whitespace()))?;
    paths.extend(paths.is_empty().then(|| if process.resolve(".").is_empty() { LOG_DIR } else { "." }));
    let found = paths.iter().map(|path| find(process, path)).collect::<Outcome<Vec<_>>>()?.concat();
    let print = |bytes: u64, name: &str| {
        let size = if flags.contains('b') && !flags.contains('h') { bytes.to_string() } else { blocks(bytes, &flags) };
        outln!(process, "{size}\t{name}");
    };
    let mut total = 0;
    for entry in &found {
        let bytes = usage(process, entry, &flags, &print);
        print(bytes, &entry.path);
        total += bytes;
    }
    if flags.contains('c') {
        print(total, "total");
    }
    Ok(())
}

fn usage(process: &Process, entry: &Entry, flags: &str, print: &dyn Fn(u64, &str)) -> u64 {
    let children = entry.children(&process.host.gateway.borrow());
    children.iter().fold(if flags.contains('b') { length(entry) } else { allocated(entry) }, |sum, child| {
        let bytes = usage(process, child, flags, print);
        if !flags.contains('s') && (child.is_folder() || flags.contains('a')) {
            print(bytes, &child.path);
        }
        sum + bytes
    })
}
