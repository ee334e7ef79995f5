//! The code editor's strings.

pub const KEYS: &str = "While you edit, Tab indents. To leave, press Escape and then Tab.";

pub fn line(number: usize) -> String {
    format!("Line {number}")
}
