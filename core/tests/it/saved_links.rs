//! Links that were saved with an earlier engine open whole, at the same simulated time and in the same state.

use kafka_lab::goal::{Goal, Sight};
use kafka_lab::link;
use kafka_lab::timeline::Run;
use kafka_lab::world::FETCH_WAIT_MS;
use std::sync::Arc;

/// This link was saved at an empty fetch that Kafka's consumer wouldn't have sent, because it already had one in flight
/// to that broker. A link opens at an event, so it now opens at the previous fetch.
const SAVED_AT_SPURIOUS_FETCH: (&str, i64) = ("a classic group", 64_530);

/// How the link in one row of the corpus differs from when it was saved, if it does.
fn difference(row: &str) -> Option<String> {
    let [name, ms, conditions, text] = row.split('\t').collect::<Vec<_>>()[..] else { panic!("four columns: {row}") };
    let ms: i64 = ms.parse().expect("a time");
    let earliest_ms = if (name, ms) == SAVED_AT_SPURIOUS_FETCH { ms - FETCH_WAIT_MS } else { ms };
    let read = link::read(text);
    let shared = read.shared.expect("a link");
    let run = Arc::new(Run::play(&shared.script));
    let opened = shared.open(&run);
    let sight = Sight::new(&run, opened.moment);
    let goal = Goal::parse(&conditions.split(", ").map(str::to_owned).collect::<Vec<_>>()).expect("conditions");
    let difference = if let Some(problem) = read.problems.first() {
        problem.to_string()
    } else if !(earliest_ms..=ms).contains(&sight.world.tick.0) {
        format!("opens at {}", sight.world.tick)
    } else if opened.differs {
        "shows a different picture".to_owned()
    } else if !goal.is_reached(&sight, &sight) {
        format!("expected {conditions}, found {:?}", goal.outcomes(&sight, &sight))
    } else {
        return None;
    };
    Some(format!("{name}, at {ms} ms: {difference}\n    kafka-lab run --events {text}"))
}

#[test]
fn saved_links_open_at_their_moment() {
    let rows = include_str!("../links/format-2.txt").lines().filter(|row| !row.starts_with('#'));
    let differences: Vec<_> = rows.filter_map(difference).collect();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}
