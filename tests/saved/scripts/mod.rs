//! Scripts of version 4 play to the same end, whether they were typed or the sandbox wrote them into a link.

use std::sync::Arc;

use kafka_lab::event::EventKind;
use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use super::{linked, rows, sample};

#[test]
fn scripts_of_version_4_end_as_they_did() {
    for [name, conditions] in rows("scripts/ends.txt") {
        let script = if name.ends_with(".lab") { sample(&format!("scripts/{name}")) } else { linked(&name, "live") };
        assert!(script.starts_with("version 4\n"), "{script}");
        let parsed = Script::parse(&script);
        assert_eq!(parsed.problems, [], "{name}");
        let run = Arc::new(Run::play(&parsed.script));
        let refusal = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
        assert!(refusal.is_none(), "{name}: {refusal:?}");
        let conditions: Vec<_> = conditions.split(", ").map(str::to_owned).collect();
        let goal = Goal::parse_with_names(&conditions, run.end().names()).expect("conditions");
        let end = Sight::new(&run, run.len());
        assert!(goal.is_reached(&end, &end), "{name}: expected {conditions:?}, found {:?}", goal.outcomes(&end, &end));
    }
}
