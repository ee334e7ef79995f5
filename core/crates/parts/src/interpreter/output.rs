//! What code prints.

use std::sync::{Mutex, PoisonError};

const LINES_MAX: usize = 20;
const LINE_CHARS_MAX: usize = 200;

/// The current call's lines.
#[derive(Default)]
pub(super) struct Output(Mutex<Vec<String>>);

impl Output {
    pub(super) fn print(&self, text: &str) {
        let mut lines = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        for (index, line) in (lines.len()..=LINES_MAX).zip(text.split('\n')) {
            lines.push(match line.char_indices().nth(LINE_CHARS_MAX) {
                _ if index == LINES_MAX => format!("(Only the first {LINES_MAX} lines of a call are shown.)"),
                Some((end, _)) => format!("{}…", &line[..end]),
                None => line.to_owned(),
            });
        }
    }

    pub(super) fn take(&self) -> Vec<String> {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
