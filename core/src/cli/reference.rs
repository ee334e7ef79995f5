//! `kafka-lab reference`: the script language's commands, options and quantities, as Markdown.

use kafka_lab_analysis::goal::reference::{QUANTITIES, QuantityDoc};
use kafka_lab_model::ids::{MessageKind, NameKind};
use kafka_lab_sim::command::Expected;
use kafka_lab_sim::command::reference::{
    CLUSTER_DEFAULTS, CommandDoc, DefaultValue, LINES_MAX, OptionDoc, OptionSet, REFERENCE, aliases, format_ms,
    parameters,
};
use std::collections::BTreeSet;
use std::io;

use super::{Exit, Streams, help};

const INTRODUCTION: &str = "\
# Scripts

A script has one command on each line, and `#` starts a comment. Options are `name=value`, and mostly have Kafka's
names. Only `wait` lets time pass. Times are in milliseconds, or have a unit, as in `20s`. For example:";

pub(super) fn run(streams: &mut Streams<'_>) -> io::Result<Exit> {
    write!(streams.out, "{INTRODUCTION}\n\n{}\n{}", help::indented_sample(), reference()).map(|()| Exit::Fine)
}

fn reference() -> String {
    let mut blocks = vec![
        "## Limits".to_owned(),
        format!(
            "A script can have {LINES_MAX} lines of commands. A longer one isn't played at all, so use `send count=` \
             or `traffic` for\nmany records. [Limits](limits.md) lists the limits of a run, and what the simulation \
             leaves out."
        ),
        "## Commands".to_owned(),
        "Words in capitals are [names](#names) or values. `[…]` stands for optional `name=value` pairs.".to_owned(),
    ];
    blocks.extend(commands());
    blocks.push("### Other names for options".to_owned());
    blocks.push(
        "The `log.*` names turn on `topic.defaults`. Milliseconds override minutes, which override hours.".into(),
    );
    blocks.push(alias_table());
    blocks.push("### Message kinds".to_owned());
    blocks.push(code_list(MessageKind::ALL.iter().map(|kind| kind.word())));
    blocks.push("## Quantities".to_owned());
    blocks.push(
        "For the replicas of any partition, add `@PARTITION`, as in `isr@orders-2` or `log-end 1@orders-2`.".into(),
    );
    for section in QUANTITIES.chunk_by(|left, right| left.section == right.section) {
        let row = |doc: &QuantityDoc| [code(format!("{} {}", doc.word, doc.argument).trim_end()), doc.meaning.into()];
        blocks.push(format!("### {}", section[0].section));
        blocks.push(table(["Quantity", "Value"], section.iter().map(row)));
    }
    blocks.join("\n\n") + "\n"
}

fn commands() -> Vec<String> {
    let mut commands = REFERENCE.to_vec();
    commands.sort_by_key(|command| command.section);
    let (mut blocks, mut rendered_titles) = (Vec::new(), BTreeSet::new());
    for section in commands.chunk_by(|left, right| left.section == right.section) {
        blocks.push(format!("### {}", section[0].section.title()));
        blocks.push(table(["Command", "What it does", "Example"], section.iter().map(command_row)));
        let (mut rows, mut titled) = (Vec::new(), Vec::new());
        for command in section {
            for set in command.option_sets {
                match set.title {
                    Some(title) if rendered_titles.insert(title) => titled.push(titled_set(title, command, set)),
                    Some(_) => {}
                    None => rows.extend(set.options.iter().map(|option| {
                        let [name, values, default, meaning] = option_row(command, set, option);
                        [code(command.help.word), name, values, default, meaning]
                    })),
                }
            }
        }
        if !rows.is_empty() {
            blocks.push(table(["Command", "Option", "Values", "Default", "Meaning"], rows));
        }
        blocks.extend(titled);
    }
    blocks
}

fn command_row(command: &CommandDoc) -> [String; 3] {
    let mut syntax = vec![command.help.word.to_owned()];
    let (initial, rest) = command.help.says.split_at(1);
    let mut description = vec![format!("{}{rest}.", initial.to_uppercase()), command.details.to_owned()];
    for parameter in parameters(command.help.usage).iter().filter(|parameter| parameter.name.is_none()) {
        let name = placeholder(parameter.expected);
        syntax.push(if parameters(command.help.word).is_empty() { name } else { format!("[{name}]") });
        if let Expected::Number { .. } | Expected::Duration { .. } = parameter.expected {
            description.push(format!("{} is {}.", placeholder(parameter.expected), values(parameter.expected)));
        }
    }
    let is_required = |option: &OptionDoc| matches!(option.default, DefaultValue::Required);
    syntax.extend(command.options().filter(|option| is_required(option)).map(|option| format!("{}=…", option.name)));
    if !command.options().all(is_required) {
        syntax.push("[…]".to_owned());
    }
    let link = |title: &str| {
        format!("[{}](#{})", title.to_lowercase(), title.to_lowercase().replace(',', "").replace(' ', "-"))
    };
    let links: Vec<_> = command.option_sets.iter().filter_map(|set| set.title).map(link).collect();
    if !links.is_empty() {
        description.push(format!("See {}.", links.join(if links.len() > 2 { "; " } else { " and " })));
    }
    description.retain(|sentence| !sentence.is_empty());
    [code(&syntax.join(" ")), description.join(" "), code(command.help.usage)]
}

fn titled_set(title: &str, command: &CommandDoc, set: &OptionSet) -> String {
    let users = REFERENCE.iter().filter(|user| user.option_sets.iter().any(|other| other.title == set.title));
    let intro = format!("For {}. {}", code_list(users.map(|user| user.help.word)), set.note);
    let rows = set.options.iter().map(|option| option_row(command, set, option));
    format!("#### {title}\n\n{}\n\n{}", intro.trim_end(), table(["Option", "Values", "Default", "Meaning"], rows))
}

fn option_row(command: &CommandDoc, set: &OptionSet, option: &OptionDoc) -> [String; 4] {
    let expected = command.expected(set, option).expect(option.name);
    let default = match option.default {
        DefaultValue::Required => "required".to_owned(),
        DefaultValue::Value(value) => code(&value()),
        DefaultValue::Described(text) => text.to_owned(),
    };
    let changed = CLUSTER_DEFAULTS.iter().find(|(name, _)| *name == option.name);
    let default = changed.map_or(default.clone(), |(_, value)| format!("`{value}`; before version 3, {default}"));
    [code(option.name), option.values.map_or_else(|| values(expected), str::to_owned), default, option.meaning.into()]
}

fn alias_table() -> String {
    let words = REFERENCE.iter().map(|command| command.help.word);
    let rows = words.flat_map(|word| aliases(word).map(move |(alias, option)| [word, alias, option].map(code)));
    table(["Command", "Kafka's name", "Sets"], rows)
}

fn values(expected: Expected) -> String {
    match expected {
        Expected::Number { least, most: i64::MAX } => format!("{least} or more"),
        Expected::Number { least, most } => format!("{least} to {most}"),
        Expected::Duration { least, most: i64::MAX } => format!("{} or more", format_ms(least)),
        Expected::Duration { least, most } => format!("{} to {}", format_ms(least), format_ms(most)),
        Expected::OneOf(words) => code_list(words.iter().copied()),
        Expected::TopicName => "a topic name".to_owned(),
        other => other.to_string(),
    }
}

fn placeholder(expected: Expected) -> String {
    let name = match expected {
        Expected::OneOf(words) => return words.join("|"),
        Expected::Number { .. } => "N",
        Expected::Duration { .. } => "TIME",
        Expected::ProducerName => "PRODUCER",
        Expected::ConsumerName => "CONSUMER",
        Expected::NewName(NameKind::Group) => "GROUP",
        Expected::BrokerNumber => "BROKER",
        Expected::BrokerList => "BROKER,…",
        Expected::MachineName | Expected::ProcessName => "PROCESS",
        Expected::MessageKind => "KIND",
        Expected::TopicName => "TOPIC",
        Expected::PartitionName => "PARTITION",
        Expected::LinkName => "LINK",
        Expected::MessageName => "MESSAGE",
        Expected::Text => "TEXT",
        Expected::Rule(_) => "VALUE",
        other => panic!("{other:?} needs a placeholder here and under \"Names\" in the guide"),
    };
    name.to_owned()
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

fn code_list<'a>(words: impl Iterator<Item = &'a str>) -> String {
    words.map(code).collect::<Vec<_>>().join(", ")
}

fn table<const N: usize>(header: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let mut lines = vec![format!("| {} |", header.join(" | ")), "|---".repeat(N) + "|"];
    lines.extend(rows.into_iter().map(|row| format!("| {} |", row.map(|cell| cell.replace('|', "\\|")).join(" | "))));
    lines.join("\n")
}
