//! Drafts in the browser's storage. Each is a lesson file under its own number, so opening one never replaces another.

use kafka_lab_content::lesson::Document;

use crate::storage::Keep;

pub(crate) const COUNT: &str = "lesson-drafts";
pub(crate) const CURRENT: &str = "lesson-draft";

#[derive(Clone, Copy)]
pub struct Drafts(pub Keep);

pub(crate) fn key(number: usize) -> String {
    format!("{CURRENT}.{number}")
}

impl Drafts {
    /// Oldest first.
    pub fn all(self) -> Vec<(usize, Document)> {
        (1..=self.number(COUNT)).filter_map(|number| Some((number, self.get(number)?))).collect()
    }

    pub fn get(self, number: usize) -> Option<Document> {
        self.0.read(&key(number)).filter(|text| !text.is_empty()).map(|text| Document(text).upgraded())
    }

    /// The draft that was edited last, preferably in this tab.
    pub fn current(self) -> Option<Document> {
        self.get(self.number(CURRENT)).or_else(|| Some(self.all().pop()?.1))
    }

    /// The number of an identical draft, or else an unused one.
    pub fn number_for(self, document: &Document) -> usize {
        let same = self.all().into_iter().find(|(_, other)| other.0.trim_end() == document.0.trim_end());
        let number = same.map_or(self.number(COUNT) + 1, |(number, _)| number);
        self.0.write(COUNT, &number.max(self.number(COUNT)).to_string());
        number
    }

    /// An empty document deletes the draft.
    pub fn save(self, number: usize, document: &Document) {
        self.0.write(&key(number), &document.0);
        self.0.write_own(CURRENT, &number.to_string());
    }

    fn number(self, key: &str) -> usize {
        self.0.read(key).and_then(|text| text.parse().ok()).unwrap_or(0)
    }
}
