//! The design canvas: its numbers against formulas and runs, its attacks, and its texts.

mod amounts;
mod attacks;
mod command;
mod configuration;
mod random_designs;
mod sizing;
mod text;

use std::sync::{LazyLock, Mutex};

use kafka_lab::design::{Attack, Brief, Check, Design, Hop, SearchCache, Verdict};

fn attack(sizing: &Hop, check: &Check) -> Verdict {
    static SEARCHED: LazyLock<Mutex<SearchCache>> = LazyLock::new(Mutex::default);
    let (mut attack, mut searched) = (Attack::new(sizing, check), SEARCHED.lock().expect("no search panics"));
    std::iter::repeat_with(|| searched.work(&mut attack)).flatten().next().expect("a verdict")
}

/// A workload as a brief has it, and a design with `;` for the ends of its lines.
fn sized(workload: &str, design: &str) -> Hop {
    let promise = "{ id = 'p', says = 'It fits.', weight = 1, check = 'fits' }";
    let brief = format!("title = 'T'\nlead = 'L'\npromise = [{promise}]\n[workload]\n{}", workload.replace(';', "\n"));
    let workload = Brief::parse(&brief).expect("a brief").workload(false);
    Hop::new(Design::parse(&design.replace(';', "\n"), &workload).expect("a design"), workload)
}
