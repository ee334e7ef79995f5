//! Jobs: a data folder is read as a whole, or the records after a damage are saved.

use js_sys::{Array, Date};
use kafka_lab_inspect::inspect::{FolderGiven, Salvage, Survey};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, Url};

use crate::cleaning::clean;
use crate::message::{Job, JobTold, Made};
use crate::sources::{Sources, read};
use crate::{answer, now_ms};

/// How often it is told how far a job is.
const TOLD_MS: f64 = 500.0;
/// Text that is held before it goes to the browser, which may put it on disk.
const HELD_BYTES: usize = 1 << 20;

pub(crate) fn take(job: &[u8], files: &JsValue) {
    let Ok(job) = postcard::from_bytes::<Job>(job) else { return };
    let files = Sources::of(files).unwrap_or_default();
    spawn_local(async move {
        let made = match job {
            Job::Survey(folder) => survey(folder, &files).await,
            Job::Salvage(partition) => salvage(&partition, &files).await,
            Job::Clean(partition, settings) => clean(&partition, &settings, files),
        };
        answer(&[made]);
    });
}

async fn survey(folder: FolderGiven, files: &Sources) -> JobTold {
    let mut survey = Survey::new(folder, Vec::new(), Some(now_ms()));
    let told = |survey: &Survey, is_over| {
        let (read_bytes, size_bytes) = survey.progress();
        JobTold { read_bytes, size_bytes, is_over, made: Made::Survey(survey.told()) }
    };
    let mut clock = Clock::default();
    while let Some((handle, range)) = survey.wants() {
        survey.feed(&read(files.file(handle), &range).await);
        if clock.rings() {
            answer(&[told(&survey, false)]);
        }
    }
    told(&survey, true)
}

async fn salvage(partition: &FolderGiven, files: &Sources) -> JobTold {
    let mut salvage = Salvage::new(partition);
    let told = |salvage: &Salvage, is_over, made| {
        let (read_bytes, size_bytes) = salvage.progress();
        JobTold { read_bytes, size_bytes, is_over, made }
    };
    let (parts, mut text, mut records) = (Array::new(), String::new(), 0);
    let mut clock = Clock::default();
    while let Some((handle, range)) = salvage.wants() {
        let bytes = read(files.file(handle), &range).await;
        if bytes.is_empty() {
            let made = Made::Unreadable { file: salvage.file().to_owned(), position: range.start };
            return told(&salvage, true, made);
        }
        for record in salvage.feed(&bytes) {
            text.push_str(&record.json_line());
            records += 1;
        }
        if text.len() >= HELD_BYTES {
            blob_of(&Array::of1(&text.as_str().into())).iter().for_each(|part| _ = parts.push(part));
            text.clear();
        }
        if clock.rings() {
            answer(&[told(&salvage, false, Made::Salvage { records, address: None })]);
        }
    }
    parts.push(&text.into());
    let address = blob_of(&parts).and_then(|all| Url::create_object_url_with_blob(&all).ok());
    told(&salvage, true, Made::Salvage { records, address })
}

/// Texts and other blobs, one after the other.
fn blob_of(parts: &Array) -> Option<Blob> {
    Blob::new_with_blob_sequence(parts).ok()
}

/// Rings at once, and then now and then.
#[derive(Default)]
struct Clock(f64);

impl Clock {
    fn rings(&mut self) -> bool {
        let is_time = Date::now() - self.0 >= TOLD_MS;
        if is_time {
            self.0 = Date::now();
        }
        is_time
    }
}
