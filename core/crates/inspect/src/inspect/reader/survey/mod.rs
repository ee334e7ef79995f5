//! Reads a broker's data folder.

mod brokers_files;
mod reading;

pub use reading::Survey;
