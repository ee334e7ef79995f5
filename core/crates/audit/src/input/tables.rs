//! The tables of `kafka-consumer-groups.sh`, `kafka-groups.sh` and `kafka-cluster.sh list-endpoints`.

use super::{IRRELEVANT, Reader, Within, names};
use crate::design::Rebalance;
use crate::facts::{Level, Settings, legal};

/// Columns whose cells can be blank.
const OPTIONAL: [&str; 2] = ["GROUP-INSTANCE-ID", "ASSIGNMENT-STRATEGY"];
const NUMBERS: [&str; 5] = ["ID", "PORT", "PARTITION", "#PARTITIONS", "#MEMBERS"];

pub(super) fn is_head(line: &str) -> bool {
    const COLUMNS: [&str; 11] = [
        "GROUP",
        "TOPIC",
        "PARTITION",
        "CONSUMER-ID",
        "GROUP-INSTANCE-ID",
        "COORDINATOR",
        "(ID)",
        "ID",
        "HOST",
        "TYPE",
        "STATE",
    ];
    let is_column = |word: &&str| COLUMNS.iter().any(|column| column.eq_ignore_ascii_case(word));
    line.split_whitespace().take(2).filter(is_column).count() == 2 && !line.contains(|letter: char| letter.is_numeric())
}

/// Each cell with the name of its column.
struct Row<'a>(Vec<(String, &'a str)>);

impl<'a> Row<'a> {
    fn read(columns: &[String], line: &'a str) -> Option<Row<'a>> {
        let mut cells: Vec<&str> = line.split_whitespace().collect();
        if cells.len() + 1 == columns.len() {
            cells.insert(columns.iter().position(|column| OPTIONAL.contains(&column.as_str()))?, "-");
        }
        let row = (cells.len() == columns.len()).then(|| Row(columns.iter().cloned().zip(cells).collect()))?;
        NUMBERS.iter().filter_map(|column| row.cell(column)).all(|cell| cell.parse::<u32>().is_ok()).then_some(row)
    }

    fn cell(&self, name: &str) -> Option<&'a str> {
        self.0.iter().find(|(column, cell)| column == name && *cell != "-").map(|(_, cell)| *cell)
    }

    /// `kafka-share-groups.sh` has no assignor in its states, and the new form of an assignment under the old heading.
    fn is_of_share_group(&self) -> bool {
        let has = |name| self.0.iter().any(|(column, _)| column == name);
        self.cell("TYPE").is_some_and(|kind| kind.eq_ignore_ascii_case("share"))
            || self.cell("ASSIGNMENT").is_some_and(|assignment| assignment.contains(':'))
            || has("#MEMBERS") && !has("ASSIGNMENT-STRATEGY")
    }

    /// Each topic that it names, with its partitions. An assignment is `a:0,1;b:0`, or `a(0,1)` before 4.0.
    fn topics(&self) -> impl Iterator<Item = (&'a str, &'a str)> {
        let assigned = self.cell("CURRENT-ASSIGNMENT").or(self.cell("ASSIGNMENT")).unwrap_or_default();
        let assigned = assigned.split([';', ')']).filter_map(|of| of.trim_start_matches(',').split_once([':', '(']));
        assigned.chain(self.cell("TOPIC").zip(self.cell("PARTITION")))
    }
}

impl Reader<'_> {
    pub(super) fn table(&mut self, head: &str) {
        const TELLING: [&str; 5] = ["CURRENT-OFFSET", "CONSUMER-ID", "#MEMBERS", "TYPE", "RACK"];
        let columns: Vec<String> = head.split_whitespace().map(str::to_ascii_uppercase).collect();
        if columns.iter().any(|column| TELLING.contains(&column.as_str())) {
            self.within = Within::Table(columns);
        } else {
            self.skip_output(IRRELEVANT);
        }
    }

    pub(super) fn row(&mut self, line: &str) -> Option<()> {
        let Within::Table(columns) = &self.within else { return None };
        let line = line.replace("), ", "),");
        let row = Row::read(columns, &line)?;
        self.mark_used();
        let Some(id) = row.cell("ID") else { return self.group_row(&row) };
        if !row.cell("ENDPOINT_TYPE").is_some_and(|kind| kind.eq_ignore_ascii_case("controller")) {
            let mut settings = Settings::default();
            self.keep(&mut settings, names::BROKER, ("broker.rack", row.cell("RACK").unwrap_or("null")));
            self.facts.add_broker(id.parse().ok(), Level::Broker, settings);
        }
        Some(())
    }

    fn group_row(&mut self, row: &Row<'_>) -> Option<()> {
        if row.is_of_share_group() {
            self.note("Skipped a share group, which the audit doesn't check.");
            return Some(());
        }
        let lower = |column| row.cell(column).map(str::to_ascii_lowercase);
        let rebalance = match (lower("TYPE").as_deref(), lower("ASSIGNMENT-STRATEGY").as_deref()) {
            (Some(kind), _) if !["classic", "consumer"].contains(&kind) => return None,
            (Some("consumer"), _) | (_, Some("uniform")) => Some(Rebalance::Consumer),
            _ if row.cell("GROUP-EPOCH").or(row.cell("CURRENT-EPOCH")).is_some() => Some(Rebalance::Consumer),
            (_, Some("cooperative-sticky" | "stream")) => Some(Rebalance::Cooperative),
            (_, Some("range" | "roundrobin" | "sticky")) => Some(Rebalance::Eager),
            _ => None,
        };
        let name = row.cell("GROUP").or(self.group.as_deref()).unwrap_or(super::properties::NAMELESS_GROUP);
        let group = self.facts.groups.entry(name.to_owned()).or_default();
        // Both protocols have an assignor named range.
        if group.rebalance != Some(Rebalance::Consumer) {
            group.rebalance = rebalance.or(group.rebalance);
        }
        group.members.extend(row.cell("CONSUMER-ID").or(row.cell("OWNER")).map(str::to_owned));
        group.static_members.extend(row.cell("GROUP-INSTANCE-ID").map(str::to_owned));
        group.member_count = row.cell("#MEMBERS").and_then(|count| count.parse().ok()).or(group.member_count);
        for (topic, partitions) in row.topics() {
            let highest = group.topics.entry(legal(topic)).or_default();
            *highest = partitions.split(',').filter_map(|number| number.parse().ok()).fold(*highest, u32::max);
        }
        Some(())
    }
}
