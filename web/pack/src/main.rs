//! `kafka-lab-pack OUT CACHE`, run from the root of the repository, writes the content files to `OUT` and prints the
//! names of those that changed. `CACHE` is a folder that saves the next run from repeating work.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, io};

use kafka_lab_pack::{Cache, Files, pack};

fn main() -> ExitCode {
    let arguments: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [out, cache] = arguments.as_slice() else {
        eprintln!("usage: kafka-lab-pack OUT CACHE");
        return ExitCode::from(2);
    };
    let files = pack(Path::new(""), &Cache::in_folder(cache));
    match files.and_then(|files| write_changed(out, &files).map_err(|error| format!("{}: {error}", out.display()))) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn write_changed(out: &Path, files: &Files) -> io::Result<()> {
    fs::create_dir_all(out)?;
    for (name, bytes) in files {
        let path = out.join(name);
        if fs::read(&path).ok().as_ref() != Some(bytes) {
            fs::write(path, bytes)?;
            println!("{name}");
        }
    }
    Ok(())
}
