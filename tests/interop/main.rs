//! The lab's part in `./lab interop`. For `segments` it writes the data folder that a real broker starts on, and reads
//! what the broker made of it. For `partitions` it sends what a real producer sent, and compares where the records are.
//! For `cleanings` it writes logs to be compacted, and holds its cleaner's files against those of the broker's.
//! For `programs` it says what a scene's programs print and store.
//! For `cluster`, `random`, `requests`, `pipelines`, `handlers` and `speed` it compares the lab with a real cluster.
//! The other part, with the broker and its clients, is in `java/`.

mod check;
mod cleanings;
mod compare;
mod data_folder;
mod designs;
mod facts;
mod features;
mod graphs;
mod handlers;
mod keys;
mod lines;
mod members;
mod operators;
mod pipelines;
mod played;
mod program;
mod random;
mod recorded;
mod requests;
mod runs;
mod speed;
mod stored;
mod stories;
mod story;
mod topics;

use std::error::Error;
use std::path::Path;
use std::process::ExitCode;

/// What goes wrong here is told and ends the program: nothing in it is for others to handle.
type Outcome<T> = Result<T, Box<dyn Error>>;

const USAGE: &str = "interop topics [compacted]
    a line for each topic to create: its name and its settings
interop write DATA IDS EXPECTED NOW-MS [compacted]
    replaces the partitions' files in the data folder; IDS has a line 'topic id' each; EXPECTED gets what readers
    should be told
interop check DATA READ
    holds the logs against what a consumer read of them
interop compare WRITTEN REBUILT
    holds the files that a broker built anew against those that the lab wrote
interop cleanings WRITTEN CLEANED WORK
    holds the folders that a broker's cleaner left against those that the lab's leaves
interop designs BRIEFS CLUSTERS
    writes the configuration of the briefs' designs, in a folder for each kind of cluster
interop described BRIEFS CLUSTERS
    compares what Kafka's tools printed there with those designs
interop graphs FOLDER
    writes the exports of seeded graphs of operators, each with its inputs and the lab's results
interop keys DATA TOPIC
    holds the partition of each key against the lab's
interop runs DATA TOPIC LINGER-MS
    the same for records without a key: how many in a row are in one partition
interop generate A..B FOLDER
    writes the random script for each seed
interop stories|random check|write SEEN
    compares the lab with what a real cluster did; 'write' also updates the repository's recordings and results
interop requests record SEED PORT SEEN
    sends a seed's requests to a fresh broker on 127.0.0.1, and saves its responses in the folder
interop requests check|write SEEN
    compares the lab's responses with those; 'write' also updates the repository's sample
interop pipelines check|write SEEN
    as 'stories', for joins and retry topics
interop handlers check|write SEEN
    as 'stories', for consumers that sleep, pause or have workers
interop operators check|write SEEN
    compares the lab's operators with those of Kafka Streams; 'write' also updates the repository's sample
interop pipelines failing CASE
    the records that the lab's service fails for, in a retry case given as JSON
interop speed logs FOLDER
    writes the logs of producers that compress, and their script
interop speed check|write SEEN
    compares the sizes of their batches, and a page cache's disk reads, with a real broker's
interop printed send|read|restarted
    what this program of scene 01a prints
interop stored DATA TOPIC
    holds the records of a topic against those of that scene";

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match run(&words) {
        Ok(told) => {
            println!("{told}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("interop: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run(words: &[&str]) -> Outcome<String> {
    match words {
        ["topics"] => Ok(topics::settings()),
        ["topics", "compacted"] => Ok(topics::compacted_settings()),
        ["write", data, ids, expected, now_ms] => {
            data_folder::write(Path::new(data), Path::new(ids), Path::new(expected), &topics::all(now_ms.parse()?))
        }
        ["write", data, ids, expected, now_ms, "compacted"] => {
            let topics = topics::compacted(now_ms.parse()?);
            data_folder::write(Path::new(data), Path::new(ids), Path::new(expected), &topics)
        }
        ["cleanings", written, cleaned, work] => {
            cleanings::compare(Path::new(written), Path::new(cleaned), Path::new(work))
        }
        ["check", data, read] => check::check(Path::new(data), Path::new(read)),
        ["compare", written, rebuilt] => compare::compare(Path::new(written), Path::new(rebuilt)),
        ["designs", briefs, clusters] => designs::write(Path::new(briefs), Path::new(clusters)),
        ["described", briefs, clusters] => designs::check(Path::new(briefs), Path::new(clusters)),
        ["graphs", folder] => graphs::write(Path::new(folder)),
        ["keys", data, topic] => keys::check(Path::new(data), topic),
        ["runs", data, topic, linger_ms] => runs::check(Path::new(data), topic, linger_ms.parse()?),
        ["stories", "check", seen] => stories::check(Path::new(seen)),
        ["stories", "write", seen] => stories::write(Path::new(seen)),
        ["generate", seeds, folder] => random::generate(seeds, Path::new(folder)),
        ["random", "check", seen] => random::check(Path::new(seen)),
        ["random", "write", seen] => random::write(Path::new(seen)),
        ["requests", "record", seed, port, seen] => requests::record(seed.parse()?, port.parse()?, Path::new(seen)),
        ["requests", "check", seen] => requests::check(Path::new(seen)),
        ["requests", "write", seen] => requests::write(Path::new(seen)),
        ["operators", "check", seen] => operators::check(Path::new(seen)),
        ["operators", "write", seen] => operators::write(Path::new(seen)),
        ["handlers", "check", seen] => handlers::check(Path::new(seen)),
        ["handlers", "write", seen] => handlers::write(Path::new(seen)),
        ["pipelines", "check", seen] => pipelines::check(Path::new(seen)),
        ["pipelines", "write", seen] => pipelines::write(Path::new(seen)),
        ["pipelines", "failing", case] => pipelines::failing(case),
        ["speed", "logs", folder] => speed::write_logs(Path::new(folder)),
        ["speed", "check", seen] => speed::check(Path::new(seen)),
        ["speed", "write", seen] => speed::write(Path::new(seen)),
        ["printed", program] => program::printed(program),
        ["stored", data, topic] => program::check(Path::new(data), topic),
        _ => Err(USAGE.into()),
    }
}
