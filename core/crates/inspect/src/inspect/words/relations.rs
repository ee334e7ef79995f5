//! How the logs of two folders relate, in words.

use crate::ids::Offset;
use crate::inspect::{Lack, Relation};
use kafka_lab_analysis::words::{count, counted};

/// "A (broker-1/orders-0)".
fn name(side: usize, names: &[String]) -> String {
    let letter = if side == 0 { "A" } else { "B" };
    names.get(side).map_or_else(|| letter.to_owned(), |name| format!("{letter} ({name})"))
}

/// What was found.
pub(super) fn related(relation: &Relation, names: &[String]) -> String {
    match relation {
        Relation::Same { records } => {
            format!(
                "{} and {} both have {}, with matching offsets, keys, values and leader epochs.",
                name(0, names),
                name(1, names),
                count(*records, "record")
            )
        }
        Relation::SameSoFar { records, ends: [a, b] } => {
            let (one, other, records) = (name(0, names), name(1, names), count(*records, "record"));
            if a == b {
                format!("{one} and {other} match in their first {records}, and both end at offset {a}.")
            } else {
                format!("{one} ends at offset {a}, and {other} at {b}. They match in their first {records}.")
            }
        }
        Relation::Shorter { side, end, by } => format!(
            "{} ends at offset {end}. {} begins with the same records and has {} more.",
            name(usize::from(*side), names),
            name(usize::from(1 - side), names),
            counted(*by)
        ),
        Relation::Diverged { at, epochs, .. } => {
            let epoch = |side: usize| {
                epochs
                    .get(side)
                    .copied()
                    .flatten()
                    .map_or_else(String::new, |epoch| format!(" from leader epoch {epoch}"))
            };
            format!(
                "The logs match before offset {at}, wherever both have records. At that offset, {} has one record{}, \
                and {} has a different one{}.",
                name(0, names),
                epoch(0),
                name(1, names),
                epoch(1)
            )
        }
        Relation::Thinned { side, lack } => format!(
            "{} is missing {} that {} has. Otherwise, the logs match.",
            name(usize::from(*side), names),
            count(lack.records, "record"),
            name(usize::from(1 - side), names)
        ),
        Relation::CleanedApart { lacks: [a, b] } => format!(
            "{one} is missing {} that {other} has, and {other} is missing {} that {one} has. Otherwise, the logs \
            match.",
            count(a.records, "record"),
            count(b.records, "record"),
            one = name(0, names),
            other = name(1, names),
        ),
        Relation::OtherTopic => format!("{} and {} have different topic ids.", name(0, names), name(1, names)),
        Relation::Each { only: [a, b], first: [from_a, from_b] } => format!(
            "{one} has {} that {other} lacks, starting at offset {from_a}. {other} has {} that {one} lacks, starting \
            at offset {from_b}.",
            count(*a, "record"),
            count(*b, "record"),
            one = name(0, names),
            other = name(1, names),
        ),
    }
}

/// How many records would be lost, whichever of the two becomes the leader.
pub(super) fn at_stake(sides: &[Option<(Offset, u64)>; 2], names: &[String]) -> String {
    let loses = |(side, stake): (usize, &Option<(Offset, u64)>)| {
        let (cut, records) = (*stake)?;
        let lost =
            if records == 0 { "loses nothing".to_owned() } else { format!("loses {}", count(records, "record")) };
        let (leader, follower) = (name(1 - side, names), name(side, names));
        Some(format!("If {leader} becomes the leader, {follower} is truncated to offset {cut} and {lost}."))
    };
    sides.iter().enumerate().filter_map(loses).collect::<Vec<_>>().join(" ")
}

/// What is made of it.
pub(super) fn then_related(relation: &Relation, names: &[String]) -> String {
    match relation {
        Relation::Same { .. } => String::new(),
        Relation::SameSoFar { ends: [a, b], .. } if a == b => String::new(),
        Relation::SameSoFar { ends: [a, b], .. } => {
            format!(
                "If {} becomes the leader, the records from offset {} on are lost.",
                name(usize::from(b < a), names),
                a.min(b)
            )
        }
        Relation::Shorter { side, by, .. } => format!(
            "This is what you see when a follower hasn't fetched everything yet, or when one log is an older copy. If \
            {} becomes the leader, {} {} lost.",
            name(usize::from(*side), names),
            count(*by, "record"),
            if *by == 1 { "is" } else { "are" }
        ),
        Relation::Diverged { cut: Some((side, cut)), .. } => format!(
            "The two records at this offset are from different leader epochs. If {} were the follower, it would \
            truncate its log at offset {cut}, where the logs' epochs stop matching, and fetch from there.",
            name(usize::from(*side), names)
        ),
        Relation::Diverged { epochs: [a, b], .. } if a != b => {
            "The two records at this offset are from different leader epochs. \
            The epochs don't show where a follower would truncate its log."
                .to_owned()
        }
        Relation::Diverged { .. } => {
            "No offset is written twice in one leader epoch. So either a file was changed or damaged, or the files \
            are from different partitions."
                .to_owned()
        }
        Relation::Thinned { lack, .. } => lacks("the missing records", lack),
        Relation::CleanedApart { lacks: [a, b] } => {
            format!(
                "This is what replicas look like when they were compacted at different times. \
                {} {}",
                lacks("the records missing from A", a),
                lacks("the records missing from B", b)
            )
        }
        Relation::OtherTopic => {
            "They are from different topics, or the topic was deleted and recreated in between. The lab doesn't \
            compare them."
                .to_owned()
        }
        Relation::Each { .. } => "Neither is an older or compacted copy of the other.".to_owned(),
    }
}

/// "Of these, 12 have a later record of the same key, 3 are from aborted transactions. That is what compaction does."
fn lacks(records: &str, lack: &Lack) -> String {
    let parts = [
        (lack.superseded, "has a later record with the same key", "have a later record with the same key"),
        (lack.aborted, "is from an aborted transaction", "are from aborted transactions"),
        (lack.tombstones, "is a tombstone", "are tombstones"),
        (lack.markers, "is a transaction marker", "are transaction markers"),
        (
            lack.beyond,
            "may have been replaced by a record that is also gone",
            "may have been replaced by records that are also gone",
        ),
        (lack.unexplained, "is unexplained", "are unexplained"),
    ];
    let said: Vec<String> = parts
        .iter()
        .filter(|(count, ..)| *count > 0)
        .map(|(count, one, many)| format!("{} {}", counted(*count), if *count == 1 { one } else { many }))
        .collect();
    let first =
        lack.first_unexplained.map_or_else(String::new, |offset| format!(" First unexplained: offset {offset}."));
    let verdict = if lack.unexplained == 0 { " That is what compaction does." } else { "" };
    format!("Of {records}, {}.{verdict}{first}", said.join("; "))
}
