//! A solved design's neighbours keep every promise, and each trade-off among them can be watched.

use std::cmp::Ordering::{Greater, Less};
use std::sync::Arc;
use std::task::Poll;

use expect_test::expect_file;
use kafka_lab_design::design::Promise;
use kafka_lab_design::topology::{
    DecisionRecord, Neighbour, NeighbourSearch, Replay, RivalSearch, SearchEvent, Standing, System,
};

use super::{brief, changed, find, finish};

fn neighbours(system: &System, promises: &[Promise]) -> Vec<Neighbour> {
    let (mut search, mut found) = (NeighbourSearch::new(Arc::new(system.clone()), promises.to_vec(), None), Vec::new());
    while let Some(event) = finish(|cache| Some(search.next_event(cache))) {
        match event {
            SearchEvent::Proposed(neighbour) => found.push(neighbour),
            SearchEvent::Attacked(name, has_passed) => found.retain(|it| has_passed || it.name != name),
        }
    }
    found
}

/// Each with the time at which it has been watched.
fn paced_captions(replay: &Replay) -> String {
    let steps = replay.stops().into_iter().map(|ms| format!("{} ({ms} ms)", replay.frame(ms).caption));
    Vec::from_iter(steps).join(" ")
}

/// Returns them as text.
fn check(system: &System, promises: &[Promise], neighbours: &[Neighbour]) -> String {
    let own = Standing::of(system).expect("a complete design");
    let mut lines = vec![format!("{own:?}")];
    assert!(neighbours.len() <= 5 && neighbours.iter().filter(|it| !it.is_trade_off()).count() <= 1);
    for neighbour in neighbours {
        for promise in promises {
            assert!(
                find(&neighbour.system, &promise.check, None).verdict.is_kept(),
                "{} {}",
                neighbour.name,
                promise.id
            );
        }
        let says = Vec::from_iter(neighbour.differences.iter().map(|it| it.says.as_str()));
        lines.push(format!("  {}: {}", neighbour.choice(true), says.join("; ")));
        if !neighbour.is_trade_off() {
            continue;
        }
        lines.push(format!("    {}", neighbour.model_answer(&own, false)));
        let mut search = RivalSearch::against(Arc::new(system.clone()), neighbour);
        let rival = finish(|cache| if let Poll::Ready(rival) = search.work(cache) { rival } else { None });
        for difference in &neighbour.differences {
            let claim = if difference.is_gain { Less } else { Greater };
            assert!(rival.judge(difference.aspect, claim).is_ok(), "{} {difference:?}", neighbour.name);
        }
        assert!(rival.duels().next().is_some(), "{} has no run", neighbour.name);
        for duel in rival.duels() {
            lines.push(format!("    {}: {}", duel.title, duel.figures.join(" | ")));
            if duel.title == "One record is written" {
                lines.extend(duel.replays.iter().map(|replay| format!("      {}", paced_captions(replay))));
            }
        }
    }
    lines.join("\n") + "\n"
}

#[test]
fn three_briefs_each_offer_two_trade_offs_whose_designs_keep_every_promise() {
    let mut report = String::new();
    for title in ["Your first system", "A payments ledger", "One very busy shop"] {
        let brief = brief(title);
        for is_surprised in [false, true].into_iter().filter(|it| !it || title == "A payments ledger") {
            let mut system = changed(&brief, &brief.solutions()[0], "", is_surprised);
            let promises = system.promises(&brief.promises(is_surprised));
            let mut found = neighbours(&system, &promises);
            report += &format!("{title}, surprised: {is_surprised}\n{}\n", check(&system, &promises, &found));
            // A wasteful design has nothing to trade until it has taken what is free.
            if let [better] = &found[..]
                && !better.is_trade_off()
            {
                report += &format!("After switching to {}\n", better.name);
                system = System::clone(&better.system);
                found = neighbours(&system, &promises);
                report += &format!("{}\n", check(&system, &promises, &found));
            }
            assert!(found.iter().filter(|it| it.is_trade_off()).count() >= 2, "{report}");
        }
    }
    expect_file!["frontier.txt"].assert_eq(&report);
}

#[test]
fn the_decision_record_plots_the_design_among_its_neighbours() {
    let brief = brief("Your first system");
    let system = &changed(&brief, &brief.solutions()[0], "", false);
    let spread = changed(&brief, &brief.solutions()[0], "[cluster];zones=3", false);
    let neighbours = &[Neighbour::new(system, Arc::new(spread)).unwrap()];
    let record = DecisionRecord {
        title: "T",
        lead: "L",
        system,
        verdicts: &[],
        decision: None,
        neighbours,
        answers: &[],
        link: "",
    };
    let page = record.markdown();
    assert!(page.contains("  \"this design\": [0.86, 0.62]\n  \"3 zones\": [0.90, 0.90]\n"), "{page}");
    assert!(page.contains("**3 zones:** $1,376 a month, 13 ms to acknowledge"), "{page}");
    assert!(!DecisionRecord { neighbours: &[], ..record }.markdown().contains("Among other designs"));
}
