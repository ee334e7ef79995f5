//! Random scenarios for every part of the engine.

use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::{sample, soak};

/// The generators of what [`sample::script`] leaves out.
pub(super) const GENERATORS: [fn(u64) -> Script; 9] = [
    with_group,
    |seed| parse(&soak::features::script(seed)),
    crate::fault_rules::random_script,
    |seed| from_template("handlers", seed),
    |seed| from_template("operations", seed),
    |seed| from_template("clients", seed),
    |seed| from_template("features", seed),
    |seed| from_template("operators", seed),
    |seed| from_template("rare", seed),
];

/// Sample scripts of this many commands, and then some scenarios from each of the other generators.
pub(super) fn scenarios(samples: u64, commands: usize) -> impl Iterator<Item = Script> {
    let others = (0..crate::quick_or(1, crate::sample_size(5, 40))).flat_map(|seed| GENERATORS.map(|make| make(seed)));
    let samples = 0..crate::quick_or(samples / 10, crate::sample_size(samples / 2, samples));
    samples.map(move |seed| sample::script(seed, commands)).chain(others)
}

fn parse(text: &str) -> Script {
    let parsed = Script::parse(text);
    assert_eq!(parsed.problems, [], "{text}");
    parsed.script
}

fn with_group(seed: u64) -> Script {
    let has_group = |script: &Script| Run::play(script).end().brokers.values().any(|broker| !broker.groups.is_empty());
    let mut soaks = (0..500).map(|attempt| soak::soak(seed * 500 + attempt, 100).script);
    soaks.find(has_group).expect("some soak runs form a group")
}

/// A template has a set-up and then paragraphs of moves, of which a few are drawn. `{a|b}` is one of its choices.
fn from_template(name: &str, seed: u64) -> Script {
    let template = std::fs::read_to_string(format!("tests/templates/{name}.txt")).expect("a template");
    let mut draws = 0;
    let mut choose = |choices: &[&str]| {
        draws += 1;
        choices[draw(seed, 0, Purpose::Script, draws, choices.len() as u64) as usize].to_owned()
    };
    let paragraphs: Vec<_> = template.split("\n\n").collect();
    let moves = [(); 6].map(|()| choose(&paragraphs[1..])).join("\nwait {0|15|300}\n");
    let mut text = format!("version 4\nseed {seed}\n{}\n{moves}\nwait 1s", paragraphs[0]).replace("\\\n", "");
    while let Some(open) = text.rfind('{') {
        let close = open + text[open..].find('}').expect("braces are balanced");
        let choice = choose(&text[open + 1..close].split('|').collect::<Vec<_>>());
        text.replace_range(open..=close, &choice);
    }
    parse(&text)
}
