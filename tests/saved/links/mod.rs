//! Links that were saved with an earlier engine open whole, at the same simulated time and in the same state.

use kafka_lab::link;
use kafka_lab::timeline::Run;
use kafka_lab::world::FETCH_WAIT_MS;
use kafka_lab_analysis::goal::{Goal, Sight};
use std::sync::Arc;

use super::{address, outline, rows};

/// This link was saved at an empty fetch that Kafka's consumer wouldn't have sent, because it already had one in flight
/// to that broker. A link opens at an event, so it now opens at the previous fetch.
const SAVED_AT_SPURIOUS_FETCH: (&str, i64) = ("a classic group", 64_530);

/// These runs' pictures include a topic's id, which their consumer-protocol group writes to `__consumer_offsets`.
/// Topics had other ids then, so the links say that the run differs.
const SHOW_A_TOPIC_ID: [&str; 2] = ["a group with transactions", "a fork of a group with transactions"];

/// How the link in one row of the corpus differs from when it was saved, if it does.
fn difference([name, ms, conditions, text]: &[String; 4]) -> Option<String> {
    let ms: i64 = ms.parse().expect("a time");
    let earliest_ms = if (name.as_str(), ms) == SAVED_AT_SPURIOUS_FETCH { ms - FETCH_WAIT_MS } else { ms };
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
    } else if opened.differs != SHOW_A_TOPIC_ID.contains(&name.as_str()) {
        format!("says that its picture differs: {}", opened.differs)
    } else if !goal.is_reached(&sight, &sight) {
        format!("expected {conditions}, found {:?}", goal.outcomes(&sight, &sight))
    } else {
        return None;
    };
    Some(format!("{name}, at {ms} ms: {difference}\n    kafka-lab run --events {text}"))
}

#[test]
fn saved_links_open_at_their_moment() {
    let differences: Vec<_> = rows("links/format-2.txt").iter().filter_map(difference).collect();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// The checksum that a new link to this moment would carry.
fn picture(run: &Run, moment: usize) -> u32 {
    link::read(&link::write(run, moment)).shared.and_then(|shared| shared.picture).expect("a picture")
}

#[test]
fn forks_and_live_links_play_as_they_did() {
    for [name, expected] in rows("links/outlines.txt") {
        assert_eq!(outline::of_address(&address(&name)), expected, "{name}");
    }
}

#[test]
fn a_link_says_so_only_if_its_picture_has_changed() {
    for [expected, text] in rows("links/another-engine.txt") {
        let shared = link::read(&text).shared.expect("whole");
        let run = Run::play(&shared.script);
        let opened = shared.open(&run);
        assert_eq!(opened.differs, expected == "another", "{text}");
        assert_eq!(Some(picture(&run, opened.moment)) != shared.picture, opened.differs, "{text}");
    }
}

#[test]
fn links_of_format_1_open_at_their_picture() {
    for [name, expected, text] in rows("links/format-1.txt") {
        let read = link::read(&text);
        assert_eq!(read.problems, [], "{name}");
        let shared = read.shared.expect("whole");
        let run = Run::play(&shared.script);
        let opened = shared.open(&run);
        assert_eq!((format!("{:08x}", picture(&run, opened.moment)), opened.differs), (expected, false), "{name}");
        if let Some(beside) = shared.beside {
            let trunk = Run::play(&beside.shared.script);
            let moments = [beside.parted.expect("a fork").moment(&trunk), beside.shared.open(&trunk).moment];
            assert!(moments.iter().all(|moment| (1..trunk.len()).contains(moment)), "{name}");
        }
    }
}
