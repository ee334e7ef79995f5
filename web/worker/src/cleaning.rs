//! One cleaning of a partition, of files that the browser has. The result is files too, which no disk has seen.

use js_sys::{Array, Date, Reflect, Uint8Array};
use kafka_lab_inspect::cleanup::{Cleanup, Folder, Partition, Settings, Stop, clean_folder};
use kafka_lab_inspect::inspect::{BROKER_FILES, FolderGiven, partition_in};
use kafka_lab_model::files::OffsetCheckpoint;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, FileReaderSync};

use crate::message::{JobTold, Made, Said};
use crate::sources::Sources;
use crate::{answer, now_ms, say};

/// How often it is told how far it is.
const TOLD_MS: f64 = 500.0;
/// Bytes that are held before they go to the browser, which may put them on disk.
const HELD_BYTES: usize = 1 << 20;
const CLEANER_CHECKPOINT: &str = kafka_lab_inspect::cleanup::CLEANER_CHECKPOINT;

/// Cleans a copy; says what went, and hands the new files over.
pub(crate) fn clean(given: &FolderGiven, settings: &str, files: Sources) -> JobTold {
    let mut browser = Browser { given, files, written: Vec::new(), open: None, told_ms: 0.0, read: (0, 0) };
    let cleaned = browser.clean(settings);
    let made = match cleaned {
        Ok(cleanup) => {
            let names = browser.written.iter().map(|(name, file)| (name.clone(), size(file))).collect();
            say(&Said::Files(browser.written.iter().map(|(_, file)| file).collect::<Array>().into()));
            Made::Cleaned { told: cleanup.told, files: names }
        }
        Err(stop) => Made::Refused(stop.why),
    };
    let (read_bytes, size_bytes) = browser.read;
    JobTold { read_bytes, size_bytes, is_over: true, made }
}

/// The partition's files, and those that take their place.
struct Browser<'a> {
    given: &'a FolderGiven,
    files: Sources,
    written: Vec<(String, Blob)>,
    /// The file that is written now: its name, what the browser has of it, and what it has not yet.
    open: Option<(String, Array, Vec<u8>)>,
    told_ms: f64,
    read: (u64, u64),
}

impl Browser<'_> {
    fn clean(&mut self, settings: &str) -> Result<Cleanup, Stop> {
        let name = self.given.name.rsplit('/').next().unwrap_or_default();
        let (topic, number) = partition_in(name).ok_or_else(|| {
            Stop::usage("Found files without their folder, expected a partition's folder, as orders-0. Choose that.")
        })?;
        let is_brokers = |name: &&String| BROKER_FILES.contains(&name.as_str());
        let names = self.given.files.iter().map(|file| &file.name);
        let (beside, names): (Vec<&String>, Vec<&String>) = names.partition(is_brokers);
        let names = names.into_iter().cloned().collect();
        let partition = Partition::read(topic, number, names, |name| self.checkpoint(name))?;
        let pairs: Vec<String> =
            settings.split([',', ' ', '\n']).filter(|pair| !pair.is_empty()).map(str::to_owned).collect();
        let settings = Settings::read(&pairs, topic)?;
        let cleanup = clean_folder(&partition, &settings, now_ms(), self, true)?;
        for name in beside.into_iter().filter(|name| *name != CLEANER_CHECKPOINT) {
            self.copy(name)?;
        }
        self.create(CLEANER_CHECKPOINT)?;
        self.write(&partition.checkpoint_after(&cleanup, None).encode())?;
        self.finish(None)?;
        Ok(cleanup)
    }

    fn checkpoint(&mut self, name: &str) -> Result<OffsetCheckpoint, Stop> {
        if !self.given.files.iter().any(|file| file.name == name) {
            return Ok(OffsetCheckpoint::default());
        }
        let length = usize::try_from(self.size_bytes(name)?).unwrap_or(usize::MAX);
        let bytes = self.read(name, 0, length)?;
        let read = OffsetCheckpoint::decode(&bytes).map_err(|problem| Stop::file(name, problem))?;
        Ok(read.unwrap_or_default())
    }

    fn file(&self, name: &str) -> Option<Blob> {
        let given = self.given.files.iter().find(|file| file.name == name)?;
        self.files.file(given.handle)
    }
}

impl Folder for Browser<'_> {
    fn read(&mut self, name: &str, from: u64, length: usize) -> Result<Vec<u8>, Stop> {
        let read = |file: Blob| -> Result<Vec<u8>, JsValue> {
            let part = file.slice_with_f64_and_f64(from as f64, from as f64 + length as f64)?;
            Ok(Uint8Array::new(&FileReaderSync::new()?.read_as_array_buffer(&part)?.into()).to_vec())
        };
        let gone = || Stop::file(name, "the browser can no longer read it; choose the folder again");
        self.file(name).and_then(|file| read(file).ok()).ok_or_else(gone)
    }

    fn size_bytes(&mut self, name: &str) -> Result<u64, Stop> {
        Ok(self.file(name).map_or(0, |file| size(&file)))
    }

    #[expect(clippy::cast_possible_truncation, reason = "whole milliseconds, far below 2⁵³")]
    fn modified_ms(&self, name: &str) -> i64 {
        let modified = self.file(name).and_then(|file| Reflect::get(&file, &"lastModified".into()).ok()?.as_f64());
        modified.unwrap_or(0.0) as i64
    }

    fn path(&self, name: &str) -> String {
        format!("{}/{name}", self.given.name)
    }

    fn create(&mut self, name: &str) -> Result<(), Stop> {
        self.open = Some((name.to_owned(), Array::new(), Vec::new()));
        Ok(())
    }

    fn write(&mut self, bytes: &[u8]) -> Result<(), Stop> {
        if let Some((_, parts, held)) = &mut self.open {
            held.extend_from_slice(bytes);
            if held.len() >= HELD_BYTES {
                let part = blob(&Array::of1(&Uint8Array::from(held.as_slice())))?;
                parts.push(&part);
                held.clear();
            }
        }
        Ok(())
    }

    fn finish(&mut self, _: Option<&str>) -> Result<(), Stop> {
        if let Some((name, parts, held)) = self.open.take() {
            parts.push(&Uint8Array::from(held.as_slice()));
            self.written.push((name, blob(&parts)?));
        }
        Ok(())
    }

    fn copy(&mut self, name: &str) -> Result<(), Stop> {
        self.written.extend(self.file(name).map(|file| (name.to_owned(), file)));
        Ok(())
    }

    fn tell(&mut self, read_bytes: u64, all_bytes: u64) {
        self.read = (read_bytes, all_bytes.max(read_bytes));
        if Date::now() - self.told_ms >= TOLD_MS {
            self.told_ms = Date::now();
            let (read_bytes, size_bytes) = self.read;
            answer(&[JobTold { read_bytes, size_bytes, is_over: false, made: Made::Nothing }]);
        }
    }
}

/// Bytes and other blobs, one after the other.
fn blob(parts: &Array) -> Result<Blob, Stop> {
    let too_large =
        |_| Stop::usage("The browser has no room for the cleaned copy. `kafka-lab clean` writes it to a disk.");
    Blob::new_with_blob_sequence(parts).map_err(too_large)
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a file's size is a whole number")]
fn size(file: &Blob) -> u64 {
    file.size() as u64
}
