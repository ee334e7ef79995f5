//! `kafka-lab inspect FOLDER [FOLDER]`: what a partition's folder holds, and what is wrong with it; of two, how they
//! differ; of a broker's data folder, all of its partitions. The same that the page about segments says.

mod ahead;
mod data_folder;
mod export;
mod files;
mod memory;

use std::io;
use std::path::{Path, PathBuf};

use clap::Args;

use super::progress::Progress;
use super::{Exit, Streams};
use crate::inspect::{
    Answer, Ask, BROKER_FILES, Desk, FileGiven, FolderGiven, Overview, Report, Request, Told, is_partition, is_segment,
};
use files::Files;
pub(super) use files::now_ms;

/// The command's arguments.
#[derive(Debug, Args)]
pub struct InspectArgs {
    /// A partition's folder, like orders-0, or a single .log or .checkpoint file. Give two folders to compare them
    /// (leader and follower, or before and after cleaning), or a broker's data folder to get one line per partition.
    #[arg(required = true, num_args = 1..=2)]
    folders: Vec<PathBuf>,
    /// Print one JSON object instead.
    #[arg(long)]
    json: bool,
    /// Save the records that can still be read after the damage, as JSON Lines; keys and values are in base64.
    #[arg(long, value_name = "FILE")]
    export: Option<PathBuf>,
}

/// What a path was found to be.
enum Given {
    Partition(FolderGiven),
    DataFolder,
    /// It can't be inspected; why not.
    Nothing(String),
}

pub(super) fn run(args: &InspectArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let mut files = Files::default();
    let mut partitions = Vec::new();
    for path in &args.folders {
        let refusal = match given(path, &mut files) {
            Ok(Given::Partition(partition)) => {
                partitions.push(partition);
                continue;
            }
            Ok(Given::DataFolder) if args.folders.len() == 1 && args.export.is_none() => {
                return data_folder::run(path, args.json, streams);
            }
            Ok(Given::DataFolder) => "found a broker's data folder, expected one of its partition folders".to_owned(),
            Ok(Given::Nothing(why)) => why,
            Err(error) => format!("cannot read: {error}"),
        };
        return streams.fail(Exit::Usage, format!("{}: {refusal}", path.display()));
    }
    if let (Some(target), [partition]) = (&args.export, partitions.as_slice()) {
        return export::run(partition, &mut files, target, streams);
    }
    if args.export.is_some() {
        return streams.fail(Exit::Usage, "--export: found two folders, expected one");
    }
    read(partitions, &mut files, args.json, streams)
}

fn read(partitions: Vec<FolderGiven>, files: &mut Files, json: bool, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (mut told, mut overview): (Vec<Told>, _) = (Vec::new(), Overview::default());
    let mut exit = Exit::Fine;
    let mut progress = Progress::new();
    let mut desk = Desk::new().at(files::now_ms());
    let mut replies = desk.ask(Request { id: 1, ask: Ask::Open(partitions) });
    loop {
        for reply in std::mem::take(&mut replies) {
            match reply.answer {
                Answer::Read(read) => {
                    progress.tell(read.read_bytes, read.size_bytes);
                    told.extend(read.new);
                }
                Answer::Overview(seen) => overview = *seen,
                Answer::Unreadable { file, position } => {
                    exit = Exit::Problems;
                    writeln!(streams.err, "kafka-lab: {file}: byte {position}: cannot be read")?;
                }
                _ => {}
            }
        }
        let Some(want) = desk.wants() else { break };
        replies = desk.take(&want, files.read_ahead(want.handle, want.range.clone()));
    }
    progress.end();
    let report = Report::new(&overview, &told, &[]);
    if json {
        writeln!(streams.out, "{}", report.json())?;
    } else {
        write!(streams.out, "{}", report.text())?;
    }
    let is_wrong = told.iter().any(|told| told.is_wrong);
    Ok(exit.max(if is_wrong { Exit::Problems } else { Exit::Fine }))
}

/// A partition's files, in name order, and the broker's files beside its folder.
fn given(path: &Path, files: &mut Files) -> io::Result<Given> {
    let whole = path.canonicalize()?;
    let mut inside = vec![whole.clone()];
    if whole.is_dir() {
        inside = data_folder::sorted(&whole)?;
        let has_partitions = inside.iter().any(|path| path.is_dir() && is_partition(&name_of(path)));
        inside.retain(|path| path.is_file());
        // One that has lost its log is a partition's folder all the same.
        let is_partitions = is_partition(&name_of(&whole)) && !inside.is_empty() && !has_partitions;
        if !is_partitions && !inside.iter().any(|path| is_segment(&name_of(path))) {
            let is_brokers = inside.iter().any(|path| BROKER_FILES.contains(&name_of(path).as_str()));
            return Ok(match is_brokers || has_partitions {
                true => Given::DataFolder,
                false => Given::Nothing(
                    "found no segment, expected a partition's folder, like orders-0, or a broker's data folder"
                        .to_owned(),
                ),
            });
        }
        let above = whole.parent().unwrap_or(&whole).to_path_buf();
        inside.extend(BROKER_FILES.iter().map(|name| above.join(name)).filter(|path| path.is_file()));
    } else if let Some(what) = beside(&name_of(&whole)) {
        return Ok(Given::Nothing(format!(
            "found {what}, expected a partition's folder or a .log file; `kafka-lab dump` prints this file"
        )));
    }
    let mut given = FolderGiven { name: as_given(path, &whole), files: Vec::new() };
    for path in inside {
        let (name, size_bytes) = (name_of(&path), path.metadata()?.len());
        given.files.push(FileGiven { handle: files.add(path, size_bytes), name, size_bytes });
    }
    Ok(Given::Partition(given))
}

fn name_of(path: &Path) -> String {
    path.file_name().map_or_else(String::new, |name| name.to_string_lossy().into_owned())
}

/// The path as it was typed; where that does not say the folder's name, as `.`, in full.
fn as_given(path: &Path, whole: &Path) -> String {
    let is_named = path.file_name().is_some() && path.file_name() == whole.file_name();
    let shown = if is_named { path } else { whole };
    let folder = if whole.is_dir() { shown } else { shown.parent().unwrap_or(shown) };
    folder.to_string_lossy().trim_end_matches('/').to_owned()
}

/// What a file is that has no records in it.
fn beside(name: &str) -> Option<&'static str> {
    let (_, ending) = name.rsplit_once('.')?;
    Some(match ending {
        "index" => "an offset index",
        "timeindex" => "a time index",
        "txnindex" => "an index of aborted transactions",
        "snapshot" => "a producer snapshot",
        _ => return None,
    })
}
