//! The format of saved work.
//!
//! The first line is `work 1`, the time of saving and a checksum of the rest. The second has the numbers. Each version
//! then has a line with its position, the bytes that it shares with the start and the end of the previous version, and
//! the length of the text in between, which follows. So a long undo history takes little more room than its script.

use crate::storage::checksum;

const HEADER: &str = "work 1 ";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// Their meaning is up to the page.
    pub numbers: Vec<usize>,
    /// The versions of a text, oldest first, each with a time or a moment.
    pub versions: Vec<(usize, String)>,
}

impl Snapshot {
    pub(super) fn encode(&self, saved_ms: u64) -> String {
        let (mut body, mut previous) = (write_numbers(&self.numbers), "");
        for (position, text) in &self.versions {
            let prefix = common_bytes(previous.chars(), text.chars());
            let suffix = common_bytes(previous[prefix..].chars().rev(), text[prefix..].chars().rev());
            let middle = &text[prefix..text.len() - suffix];
            body.extend([&write_numbers(&[*position, prefix, suffix, middle.len()]), middle]);
            previous = text;
        }
        format!("{HEADER}{saved_ms} {}\n{body}", checksum(&body))
    }

    pub(crate) fn decode(text: &str) -> Option<Self> {
        let (header, mut body) = text.strip_prefix(HEADER)?.split_once('\n')?;
        header.strip_suffix(&checksum(body))?;
        let mut snapshot = Snapshot { numbers: read_numbers(&mut body)?, versions: Vec::new() };
        while !body.is_empty() {
            let [position, prefix, suffix, length] = read_numbers(&mut body)?[..] else { return None };
            let (start, rest) = snapshot.versions.last().map_or("", |(_, text)| text).split_at_checked(prefix)?;
            let end = rest.get(rest.len().checked_sub(suffix)?..)?;
            let middle;
            (middle, body) = body.split_at_checked(length)?;
            snapshot.versions.push((position, [start, middle, end].concat()));
        }
        Some(snapshot)
    }

    /// When an encoded snapshot was saved, or 0 if it doesn't say.
    pub(super) fn saved_ms(text: &str) -> u64 {
        text.split(' ').nth(2).and_then(|ms| ms.parse().ok()).unwrap_or(0)
    }
}

fn common_bytes(left: impl Iterator<Item = char>, right: impl Iterator<Item = char>) -> usize {
    left.zip(right).take_while(|(left, right)| left == right).map(|(letter, _)| letter.len_utf8()).sum()
}

fn write_numbers(numbers: &[usize]) -> String {
    numbers.iter().map(usize::to_string).collect::<Vec<_>>().join(" ") + "\n"
}

fn read_numbers(text: &mut &str) -> Option<Vec<usize>> {
    let line;
    (line, *text) = text.split_once('\n')?;
    line.split_terminator(' ').map(|number| number.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_1_is_read_whole_or_not_at_all() {
        let text = "work 1 99 71169436\n7 0\n1 0 0 7\nwait 5\n2 0 7 8\ncrash 1\n";
        let versions = vec![(1, "wait 5\n".to_owned()), (2, "crash 1\nwait 5\n".to_owned())];
        let snapshot = Snapshot { numbers: vec![7, 0], versions };
        assert_eq!((snapshot.encode(99).as_str(), Snapshot::saved_ms(text)), (text, 99));
        assert_eq!(Snapshot::decode(text), Some(snapshot));
        assert!((0..text.len()).all(|end| Snapshot::decode(&text[..end]).is_none()));
        assert_eq!(Snapshot::decode(&text.replace("work 1", "work 2")), None);
    }

    #[test]
    fn any_version_can_follow_any_other() {
        let texts = ["", "a", "aa", "aba", "é", "è", "aéa", "1 0 0 1\n"];
        let pairs = texts.iter().flat_map(|first| texts.iter().flat_map(move |second| [*first, *second]));
        let snapshot = Snapshot { numbers: Vec::new(), versions: pairs.map(str::to_owned).enumerate().collect() };
        assert_eq!(Snapshot::decode(&snapshot.encode(0)), Some(snapshot));
    }
}
