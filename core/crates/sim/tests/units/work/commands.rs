//! How the commands are parsed, printed and refused.

use super::{parse, refusals, script};
use crate::command::Script;
use crate::timeline::Run;

#[test]
fn each_line_is_printed_so_that_it_parses_the_same() {
    for line in [
        "pause c1",
        "resume c1 partition=t-1",
        "service cards up",
        "service cards down",
        "service cards no-reply ms=3000",
        "process c1 retries=3 retry.backoff.max.ms=8000 retry.wait=pause",
        "process c1 workers=4 order=none commit.offset=highest-finished",
        "process c1 workers=1 service=cards idempotency.key=true",
    ] {
        let script = parse(&format!("version 4\n{line}"));
        let printed = script.commands().last().expect("a command").to_string();
        assert!(line.split(' ').all(|word| printed.contains(word)), "{printed}");
        assert_eq!(parse(&format!("version 4\n{printed}")).commands().last(), script.commands().last());
    }
}

#[test]
fn options_that_make_no_sense_are_problems() {
    for line in [
        "service cards",
        "service cards up ms=5",
        "service cards down ms=0",
        "process c1 workers=0",
        "process c1 workers=17",
        "process c1 order=key",
        "process c1 commit.offset=highest-finished",
        "process c1 idempotency.key=true",
        "process c1 workers=2 retry.wait=pause",
        "process c1 workers=2 commit=before",
        "process c1 workers=2 database=d write=with-offset",
        "process c1 workers=2 producer=p1 output.topic=o join.topic=j",
        "process c1 workers=2 producer=p1 output.topic=o calls=hand",
        "process c1 retry.wait=pause producer=p1 output.topic=o aggregate=count",
    ] {
        assert_eq!(Script::parse(&format!("version 4\n{line}")).problems.len(), 1, "{line}");
    }
    for line in ["pause c1", "resume c1", "service cards down"] {
        assert_eq!(Script::parse(&format!("version 3\n{line}")).problems.len(), 1, "{line}");
    }
}

#[test]
fn the_last_line_is_refused() {
    let retrying = "member c1; process c1 fail.on=bad retries=9 retry.wait=pause; send p1 value=bad; wait 2500";
    let working = "member c1 work.ms=9s; process c1 workers=2; send p1; wait 2s";
    for (lines, refusal) in [
        ("member c1; pause c1", "NotAssigned"),
        ("member c1; wait 1s; crash c1; pause c1", "NotRunning"),
        ("consumer c1 partition=0; pause c1 partition=1", "NotAssigned"),
        ("service cards down", "NoSuchService"),
        ("share-consumer c1 group=g2; pause c1", "ShareCannotPause"),
        ("share-consumer c1 group=g2; wait 6s; resume c1 partition=0", "ShareCannotPause"),
        ("share-consumer c1 group=g2; process c1 workers=2", "ShareCannotPause"),
        ("share-consumer c1 group=g2; process c1 retry.wait=pause", "ShareCannotPause"),
        ("producer p2 transactional.id=x; member c1; process c1 producer=p2 output.topic=t workers=2", "Transactional"),
        (&format!("{working}; process c1 workers=3"), "Busy"),
        (&format!("{working}; process c1"), "Busy"),
        (&format!("{retrying}; process c1 workers=2"), "Busy"),
    ] {
        let refused = format!("{:?}", refusals(&Run::play(&script(2, lines))));
        assert!(refused.contains(refusal), "{lines}: {refused}");
    }
}
