//! `kafka-lab inspect DATA-FOLDER`: a broker's files, and a line for each partition, what is wrong first.

use std::io;
use std::path::Path;

use super::files::{Files, now_ms};
use super::name_of;
use crate::cli::progress::Progress;
use crate::cli::{Exit, Streams};
use crate::inspect::{FileGiven, FolderGiven, Survey};

pub(super) fn run(path: &Path, json: bool, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let mut files = Files::default();
    let (mut given, mut folders, mut exit) = (Vec::new(), Vec::new(), Exit::Fine);
    let mut unreadable = |path: &Path, error: &io::Error| {
        exit = Exit::Problems;
        writeln!(streams.err, "kafka-lab: {}: cannot read: {error}", path.display())
    };
    for inside in sorted(path)? {
        let name = name_of(&inside);
        if !inside.is_dir() {
            let size_bytes = size_of(&inside);
            given.push(FileGiven { name, size_bytes, handle: files.add(inside, size_bytes) });
            continue;
        }
        match sorted(&inside) {
            Ok(own) => {
                for file in own.into_iter().filter(|path| path.is_file()) {
                    let (name, size_bytes) = (format!("{name}/{}", name_of(&file)), size_of(&file));
                    given.push(FileGiven { name, size_bytes, handle: files.add(file, size_bytes) });
                }
            }
            Err(error) => unreadable(&inside, &error)?,
        }
        folders.push(name);
    }
    let shown = path.to_string_lossy();
    let shown = if shown.len() > 1 { shown.trim_end_matches('/') } else { &shown };
    let folder = FolderGiven { name: shown.to_owned(), files: given };
    let mut survey = Survey::new(folder, folders, Some(now_ms()));
    let mut progress = Progress::new();
    while let Some((handle, range)) = survey.wants() {
        survey.take(files.read_ahead(handle, range));
        let (read, all) = survey.progress();
        progress.tell(read, all);
    }
    progress.end();
    let told = survey.told();
    if json {
        writeln!(streams.out, "{}", serde_json::to_string_pretty(&told).unwrap_or_default())?;
    } else {
        write!(streams.out, "{}", told.text())?;
    }
    Ok(exit.max(if told.is_wrong() { Exit::Problems } else { Exit::Fine }))
}

pub(super) fn sorted(folder: &Path) -> io::Result<Vec<std::path::PathBuf>> {
    let mut all: Vec<_> = std::fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<_>>()?;
    all.sort();
    Ok(all)
}

fn size_of(file: &Path) -> u64 {
    file.metadata().map_or(0, |about| about.len())
}
