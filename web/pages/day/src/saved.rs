//! A day as it is saved: the chapters that were watched, and the decisions by hand. It is judged again when it opens.

use kafka_lab_parts::round::Answer;

use web_platform::work::{Snapshot, Work};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SavedChapter {
    pub is_watched: bool,
    pub answer: Option<Answer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SavedDay {
    /// The checksum of the chapters and of the code that they were played with. With another, it is a new day.
    pub setup: String,
    pub open_chapter: usize,
    pub chapters: Vec<SavedChapter>,
}

impl SavedDay {
    pub(crate) fn load(work: &Work) -> Option<Self> {
        let Snapshot { numbers, versions } = work.load()?;
        let (&[open_chapter], [(_, setup), chapters @ ..]) = (&numbers[..], &versions[..]) else { return None };
        let read = |(is_watched, answer): &(usize, String)| {
            let numbers: Vec<_> = answer.split_whitespace().filter_map(|number| number.parse().ok()).collect();
            SavedChapter { is_watched: *is_watched == 1, answer: (!answer.is_empty()).then_some(Answer(numbers)) }
        };
        Some(SavedDay { setup: setup.clone(), open_chapter, chapters: chapters.iter().map(read).collect() })
    }

    pub(crate) fn save(&self, work: &Work) {
        let mut versions = vec![(0, self.setup.clone())];
        for chapter in &self.chapters {
            let numbers = chapter.answer.iter().flat_map(|Answer(numbers)| numbers);
            versions.push((chapter.is_watched.into(), numbers.map(|number| format!("{number} ")).collect()));
        }
        work.save(&Snapshot { numbers: vec![self.open_chapter], versions });
    }
}
