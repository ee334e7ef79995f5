//! The same for whole routes: operators in a row, branches, merges, retry topics, redrives, compaction and two
//! client libraries.

mod drawing;
mod faults;
mod model;
mod programs;

use super::super::routes::{disguised, outcomes};
use super::{own_system, own_verdicts, seeds};

/// The run that breaks the first promise would also break the second.
const IMPLIED: [(&str, &str); 5] = [
    ("at-least-once", "exactly-once"),
    ("at-least-once", "rebuild"),
    ("at-least-once", "deletes"),
    ("ordered", "rebuild"),
    ("ordered", "deletes"),
];

#[test]
fn what_arrives_in_the_engine_agrees_with_each_verdict_on_a_graph() {
    let (mut all, mut wrong) = (String::new(), Vec::new());
    for seed in seeds() {
        let graph = drawing::Graph::new(seed);
        let system = own_system(&graph.text);
        let programs = programs::Programs(super::deployment::exported(&system));
        let (harms, verdicts) = (faults::harms(&graph, &programs), outcomes(&system));
        for (index, (promise, verdict)) in graph.promises.iter().zip(verdicts.chars()).enumerate() {
            let harm = harms.iter().find(|(kind, _)| promise.starts_with(**kind)).map(|(_, fault)| fault);
            if verdict == if harm.is_some() { 'K' } else { 'B' } {
                let says = &own_verdicts(&system)[index].1.says;
                println!("seed {seed}: {promise} is harmed by {harm:?}, but: {says}\n{}", graph.text);
                wrong.push((seed, *promise));
            }
            all.push(verdict);
        }
        let verdict = |kind| verdicts.chars().nth(graph.promises.iter().position(|it| it.starts_with(kind))?);
        for (broken, kept) in IMPLIED {
            // Compaction only removes values that a later one has replaced.
            let is_replaced = graph.is_compacted && broken == "at-least-once" && kept != "exactly-once";
            if [verdict(broken), verdict(kept)] == [Some('B'), Some('K')] && !is_replaced {
                println!("seed {seed}: {broken} is broken, but {kept} is kept\n{}", graph.text);
                wrong.push((seed, kept));
            }
        }
        wrong.extend((outcomes(&disguised(&system)) != verdicts).then_some((seed, "a disguise changes a verdict")));
    }
    let [kept, broken, unknown] = ['K', 'B', 'U'].map(|verdict| all.matches(verdict).count());
    println!("Of {} promises on graphs, {kept} are kept, {broken} broken and {unknown} undecided.", all.len());
    assert_eq!(wrong, []);
    assert!(
        kept > 0 && broken > 0 && (all.len() < 500 || 4 * kept.min(broken) >= all.len() && 20 * unknown <= all.len())
    );
}
