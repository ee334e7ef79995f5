//! `kafka-lab clean FOLDER --out FOLDER`: one cleaning of a compacted partition, as a broker's log cleaner would do it
//! at that time. The folder itself stays as it is.

use std::fs::File;
use std::io::{self, BufWriter, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use clap::Args;

use super::progress::Progress;
use super::{Exit, Streams};
use crate::cleanup::{CLEANER_CHECKPOINT, Cleanup, Folder, Partition, Settings, Stop, clean_folder};
use crate::files::OffsetCheckpoint;
use crate::inspect::{partition_in, read_time};

type Outcome<T> = Result<T, Stop>;

/// The command's arguments.
#[derive(Debug, Args)]
pub struct CleanArgs {
    /// The folder of a compacted partition, like data/orders-0. Cleaning starts at the offset in the
    /// cleaner-offset-checkpoint file next to the folder, or at the log start if there is no such file.
    folder: PathBuf,
    /// Where to write the cleaned folder, like after/orders-0: a new or empty folder. The new
    /// cleaner-offset-checkpoint is written beside it.
    #[arg(long, value_name = "FOLDER", required_unless_present = "dry_run")]
    out: Option<PathBuf>,
    /// When the cleaning takes place: milliseconds since 1970, or a UTC time like 2026-01-31T10:30. By default, now.
    #[arg(long, value_name = "TIME", allow_hyphen_values = true)]
    now: Option<String>,
    /// A topic or broker setting, like delete.retention.ms=4000. Repeat the option for each setting. All other
    /// settings keep Kafka's defaults.
    #[arg(long, value_name = "NAME=VALUE")]
    config: Vec<String>,
    /// Only report what would be removed, and why.
    #[arg(long)]
    dry_run: bool,
}

pub(super) fn run(args: &CleanArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (place, settings, now_ms) = match prepare(args) {
        Ok(prepared) => prepared,
        Err(stop) => return refuse(&stop, streams),
    };
    for name in &settings.idle {
        writeln!(streams.err, "kafka-lab: --config: {name} has no effect on cleaning")?;
    }
    let out = args.out.as_deref().filter(|_| !args.dry_run);
    match carry_out(&place, &settings, now_ms, out) {
        Ok(cleanup) => {
            cleanup.told.iter().try_for_each(|line| writeln!(streams.out, "{line}"))?;
            match out {
                Some(out) => {
                    writeln!(streams.out, "Written to {}, with {CLEANER_CHECKPOINT} beside it.", out.display())?;
                }
                None => writeln!(streams.out, "Nothing was written (--dry-run).")?,
            }
            Ok(Exit::Fine)
        }
        Err(stop) => refuse(&stop, streams),
    }
}

fn refuse(stop: &Stop, streams: &mut Streams<'_>) -> io::Result<Exit> {
    streams.fail(if stop.is_usage { Exit::Usage } else { Exit::Problems }, &stop.why)
}

fn cannot_read(path: &Path) -> impl Fn(io::Error) -> Stop {
    move |error| Stop::file(path.display(), format!("cannot read: {error}"))
}

fn cannot_write(path: &Path) -> impl Fn(io::Error) -> Stop {
    move |error| Stop::file(path.display(), format!("cannot write: {error}"))
}

/// A partition, and where it lies.
#[derive(Debug)]
struct Place {
    /// As it was typed, if that ends with its name.
    folder: PathBuf,
    whole_path: PathBuf,
    partition: Partition,
}

impl Place {
    fn read(path: &Path) -> Outcome<Place> {
        let usage = |why: &str| Stop::usage(format!("{}: {why}", path.display()));
        let whole_path = path.canonicalize().map_err(|error| usage(&format!("cannot read: {error}")))?;
        let is_named = path.file_name().is_some() && path.file_name() == whole_path.file_name();
        let folder = if is_named { path.to_owned() } else { whole_path.clone() };
        if !folder.is_dir() {
            return Err(usage("found a file, expected a partition's folder, like orders-0"));
        }
        let names = names_in(&folder)?;
        let has_segment = names.iter().any(|name| crate::inspect::is_segment(name));
        if !has_segment && holds_partitions(&folder)? {
            return Err(usage("found a broker's data folder, expected a partition's folder, like orders-0"));
        }
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        let (topic, number) = match partition_in(&name) {
            Some(named) => named,
            None if !has_segment => {
                return Err(usage("found no segment, expected a partition's folder, like orders-0"));
            }
            None => {
                let why = "found a folder name with no topic and partition, expected one like orders-0; rename it";
                return Err(usage(why));
            }
        };
        let beside = folder.parent().unwrap_or(&folder);
        let partition = Partition::read(topic, number, names, |name| checkpoint(&beside.join(name)));
        let partition = partition.map_err(|stop| if stop.is_usage { usage(&stop.why) } else { stop })?;
        Ok(Place { folder: folder.clone(), whole_path, partition })
    }
}

fn holds_partitions(folder: &Path) -> Outcome<bool> {
    let entries = std::fs::read_dir(folder).map_err(cannot_read(folder))?;
    let is_partitions = |name: &str| partition_in(name).is_some();
    Ok(entries.flatten().any(|entry| entry.path().is_dir() && is_partitions(&entry.file_name().to_string_lossy())))
}

fn names_in(folder: &Path) -> Outcome<Vec<String>> {
    let mut names = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(cannot_read(folder))? {
        let entry = entry.map_err(cannot_read(folder))?;
        if entry.path().is_file() {
            names.push(entry.file_name().to_string_lossy().into_owned());
        }
    }
    Ok(names)
}

/// An empty one if there is no such file.
fn checkpoint(path: &Path) -> Outcome<OffsetCheckpoint> {
    if !path.exists() {
        return Ok(OffsetCheckpoint::default());
    }
    let bytes = std::fs::read(path).map_err(cannot_read(path))?;
    let read = OffsetCheckpoint::decode(&bytes);
    let read = read.map_err(|problem| Stop::file(path.display(), format!("{problem}; fix it, or delete the file")))?;
    Ok(read.unwrap_or_default())
}

/// Reads everything that can be refused before the log is read.
fn prepare(args: &CleanArgs) -> Outcome<(Place, Settings, i64)> {
    let place = Place::read(&args.folder)?;
    let settings = Settings::read(&args.config, &place.partition.topic);
    let settings = settings.map_err(|stop| Stop::usage(format!("--config: {}", stop.why)))?;
    let now_ms = match &args.now {
        Some(text) => time(text)?,
        None => super::inspect::now_ms(),
    };
    if let Some(out) = args.out.as_deref().filter(|_| !args.dry_run) {
        check_target(out, &place)?;
    }
    Ok((place, settings, now_ms))
}

/// Seconds are refused: nobody cleaned a log in the first months of 1970.
fn time(text: &str) -> Outcome<i64> {
    const SECONDS: std::ops::Range<i64> = 1_000_000_000..10_000_000_000;
    match read_time(text) {
        Some(ms) if SECONDS.contains(&ms) => {
            Err(Stop::usage(format!("--now: found {ms}, which looks like seconds, expected milliseconds: {ms}000")))
        }
        Some(ms) if ms >= 0 => Ok(ms),
        _ => Err(Stop::usage(format!(
            "--now: found {text:?}, expected milliseconds since 1970 or a time, like 2026-01-31T10:30"
        ))),
    }
}

/// Nothing may be written over, and nothing into the folder that is read or beside it.
fn check_target(out: &Path, place: &Place) -> Outcome<()> {
    let refuse = |why: String| Err(Stop::usage(format!("--out {}: {why}", out.display())));
    if out.exists() {
        match std::fs::read_dir(out).map(Iterator::count) {
            Ok(0) => {}
            Ok(count) => return refuse(format!("found {count} files in it, expected a new or empty folder")),
            Err(error) => return refuse(format!("expected a new or empty folder: {error}")),
        }
    }
    let absolute = out.canonicalize().or_else(|_| std::path::absolute(out)).map_err(cannot_read(out))?;
    let above = absolute.ancestors().skip(1).find_map(|above| above.canonicalize().ok());
    let is_inside = above.as_ref().is_some_and(|above| above.starts_with(&place.whole_path));
    let is_beside =
        absolute.parent().and_then(|above| above.canonicalize().ok()).as_deref() == place.whole_path.parent();
    if is_inside || is_beside {
        let name = place.partition.name();
        return refuse(format!(
            "found a path in or next to the input folder, which would share its {CLEANER_CHECKPOINT}; \
             expected a different path, like after/{name}"
        ));
    }
    Ok(())
}

/// Cleans the partition. Nothing is left of what was written if that fails.
fn carry_out(place: &Place, settings: &Settings, now_ms: i64, out: Option<&Path>) -> Outcome<Cleanup> {
    let is_new = out.is_some_and(|out| !out.exists());
    let mut disk = Disk { folder: &place.folder, out, reading: None, writing: None, progress: Progress::new() };
    let outcome = clean_and_write(place, settings, now_ms, &mut disk);
    disk.progress.end();
    if let (Err(_), Some(out)) = (&outcome, out) {
        undo(out, is_new);
    }
    outcome
}

/// The folder was empty, so all files in it are ours. One that can't be deleted stays: the first problem is told.
fn undo(out: &Path, is_new: bool) {
    let files = std::fs::read_dir(out).into_iter().flatten().flatten();
    files.for_each(|file| std::fs::remove_file(file.path()).unwrap_or_default());
    if is_new {
        std::fs::remove_dir(out).unwrap_or_default();
    }
}

fn clean_and_write(place: &Place, settings: &Settings, now_ms: i64, disk: &mut Disk<'_>) -> Outcome<Cleanup> {
    // What stands beside the output has to be readable before anything is written there.
    let beside = disk.out.map(beside).transpose()?;
    let known = beside.as_deref().filter(|path| path.exists()).map(checkpoint).transpose()?;
    let cleanup = clean_folder(&place.partition, settings, now_ms, disk, beside.is_some())?;
    if let Some(beside) = beside {
        let written = place.partition.checkpoint_after(&cleanup, known);
        std::fs::write(&beside, written.encode()).map_err(cannot_write(&beside))?;
    }
    Ok(cleanup)
}

/// Makes the folder for the output, and says where the checkpoint beside it is.
fn beside(out: &Path) -> Outcome<PathBuf> {
    std::fs::create_dir_all(out).map_err(cannot_write(out))?;
    let whole = out.canonicalize().map_err(cannot_read(out))?;
    Ok(whole.parent().unwrap_or(&whole).join(CLEANER_CHECKPOINT))
}

/// Two folders on a disk.
#[derive(Debug)]
struct Disk<'a> {
    folder: &'a Path,
    /// None if nothing is written.
    out: Option<&'a Path>,
    /// The file that was read last, which is mostly the next one too.
    reading: Option<(String, File)>,
    writing: Option<(PathBuf, BufWriter<File>)>,
    progress: Progress,
}

impl Disk<'_> {
    fn out(&self, name: &str) -> PathBuf {
        self.out.unwrap_or(self.folder).join(name)
    }
}

#[expect(clippy::disallowed_types, reason = "the time stands in the file system")]
fn modified(path: &Path) -> Option<std::time::SystemTime> {
    path.metadata().and_then(|about| about.modified()).ok()
}

impl Folder for Disk<'_> {
    fn read(&mut self, name: &str, from: u64, length: usize) -> Outcome<Vec<u8>> {
        let path = self.folder.join(name);
        if self.reading.as_ref().is_none_or(|(open, _)| open != name) {
            self.reading = Some((name.to_owned(), File::open(&path).map_err(cannot_read(&path))?));
        }
        let Some((_, file)) = &mut self.reading else { return Ok(Vec::new()) };
        let mut bytes = Vec::with_capacity(length);
        let read = file.seek(SeekFrom::Start(from)).and_then(|_| file.take(length as u64).read_to_end(&mut bytes));
        read.map_err(cannot_read(&path))?;
        Ok(bytes)
    }

    fn size_bytes(&mut self, name: &str) -> Outcome<u64> {
        let path = self.folder.join(name);
        Ok(path.metadata().map_err(cannot_read(&path))?.len())
    }

    fn modified_ms(&self, name: &str) -> i64 {
        let since = modified(&self.folder.join(name)).and_then(|at| at.duration_since(std::time::UNIX_EPOCH).ok());
        since.and_then(|since| i64::try_from(since.as_millis()).ok()).unwrap_or(0)
    }

    fn path(&self, name: &str) -> String {
        self.folder.join(name).display().to_string()
    }

    fn create(&mut self, name: &str) -> Outcome<()> {
        let path = self.out(name);
        let file = File::create_new(&path).map_err(cannot_write(&path))?;
        self.writing = Some((path, BufWriter::new(file)));
        Ok(())
    }

    fn write(&mut self, bytes: &[u8]) -> Outcome<()> {
        match &mut self.writing {
            Some((path, file)) => file.write_all(bytes).map_err(cannot_write(path)),
            None => Ok(()),
        }
    }

    fn finish(&mut self, as_old_as: Option<&str>) -> Outcome<()> {
        let Some((path, mut file)) = self.writing.take() else { return Ok(()) };
        file.flush().map_err(cannot_write(&path))?;
        match as_old_as.and_then(|name| modified(&self.folder.join(name))) {
            Some(modified) => file.get_ref().set_modified(modified).map_err(cannot_write(&path)),
            None => Ok(()),
        }
    }

    fn copy(&mut self, name: &str) -> Outcome<()> {
        let (from, to) = (self.folder.join(name), self.out(name));
        let mut source = File::open(&from).map_err(cannot_read(&from))?;
        let mut target = File::create_new(&to).map_err(cannot_write(&to))?;
        io::copy(&mut source, &mut target).map_err(cannot_write(&to))?;
        match modified(&from) {
            Some(modified) => target.set_modified(modified).map_err(cannot_write(&to)),
            None => Ok(()),
        }
    }

    fn tell(&mut self, read_bytes: u64, all_bytes: u64) {
        self.progress.tell(read_bytes, all_bytes);
    }
}
