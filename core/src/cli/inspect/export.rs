//! `kafka-lab inspect FOLDER --export FILE`: the records that can be read after a damage, which a consumer does not get
//! to, and a broker that truncates the log deletes.

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;

use super::files::Files;
use crate::cli::progress::Progress;
use crate::cli::{Exit, Streams};
use crate::inspect::{FolderGiven, Salvage};

pub(super) fn run(
    partition: &FolderGiven,
    files: &mut Files,
    target: &Path,
    streams: &mut Streams<'_>,
) -> io::Result<Exit> {
    let mut out = match File::create_new(target) {
        Ok(file) => BufWriter::new(file),
        Err(error) => {
            return streams.fail(Exit::Usage, format!("{}: cannot write: {error}", target.display()));
        }
    };
    let (mut salvage, mut progress, mut records) = (Salvage::new(partition), Progress::new(), 0_u64);
    while let Some((handle, range)) = salvage.wants() {
        let piece = files.read(handle, range.clone());
        if piece.is_empty() {
            return streams.fail(Exit::Problems, format!("{}: byte {}: cannot be read", salvage.file(), range.start));
        }
        for record in salvage.feed(piece) {
            out.write_all(record.json_line().as_bytes())?;
            records += 1;
        }
        let (read, all) = salvage.progress();
        progress.tell(read, all);
    }
    out.flush()?;
    progress.end();
    match (salvage.is_damaged(), records) {
        (false, _) => writeln!(streams.out, "{}: no damage, so nothing was saved", partition.name)?,
        (true, 0) => writeln!(streams.out, "{}: no record can be read after the damage", partition.name)?,
        (true, records) => {
            writeln!(
                streams.out,
                "{}: {records} records after the damage, saved in {}",
                partition.name,
                target.display()
            )?;
        }
    }
    Ok(Exit::Fine)
}
