//! The lab's bytes against those that a real Kafka wrote. All files are this repository's own copies.

mod checker;
mod clean;
mod consumed;
mod counts;
mod data_folder;
mod dump;
mod files;
mod findings;
mod fixtures;
mod folder;
mod inspect;
mod leader_epochs;
mod names;
mod pipeline;
mod real_files;
mod records;
mod recovery;
mod reencode;
mod settings;
mod timers;
mod transaction_stories;
mod transaction_worlds;
mod verify;
