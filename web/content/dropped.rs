//! Why a file that was chosen can't be read.

use kafka_lab_model::text::OtherEncoding;

pub(super) fn unreadable(name: &str) -> String {
    format!("The browser couldn't read “{name}”. Choose it again.")
}

pub(super) fn not_text(name: &str, error: OtherEncoding) -> String {
    format!("“{name}” can't be read: {error}.")
}
