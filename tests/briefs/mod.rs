//! Every brief of the course is a fair problem, as judged by the engine.

mod hints;
mod launch;

use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::sync::{LazyLock, Mutex};

use expect_test::expect_file;
use kafka_lab::design::{
    Attack, Brief, Check, Design, Finding, Outcome, Promise, SearchCache, Sizing, Verdict, trade_offs,
};

/// Drives a job to its end. All tests share their searches.
fn finish<T>(mut work: impl FnMut(&mut SearchCache) -> Option<T>) -> T {
    static SEARCHED: LazyLock<Mutex<SearchCache>> = LazyLock::new(Mutex::default);
    let mut searched = SEARCHED.lock().expect("no search panics");
    std::iter::repeat_with(|| work(&mut searched)).flatten().next().expect("a result")
}

fn find(sizing: &Sizing, check: &Check, launched: Option<&Sizing>) -> Finding {
    let mut attack = Attack::since_launch(sizing, check, launched);
    finish(|searched| searched.find(&mut attack))
}

fn attack(sizing: &Sizing, check: &Check) -> Verdict {
    find(sizing, check, None).verdict
}

fn brief(title: &str) -> Brief {
    briefs().into_iter().find(|brief| brief.title == title).expect("a brief with this title")
}

/// A design with some settings changed, written as `[topic];partitions=3`.
fn changed(brief: &Brief, design: &Design, changes: &str, is_surprised: bool) -> Sizing {
    let workload = brief.workload(is_surprised);
    let design = design.with(&changes.replace(';', "\n"), &workload).expect("a design");
    Sizing::new(design, workload)
}

fn briefs() -> Vec<Brief> {
    let folder = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/content/briefs")).expect("a folder");
    let mut files: Vec<_> = folder.map(|file| file.expect("a file").path()).collect();
    files.sort();
    let read = |file: &Path| Brief::parse(&fs::read_to_string(file).expect("text"));
    files.iter().map(|file| read(file).unwrap_or_else(|problem| panic!("{}: {problem}", file.display()))).collect()
}

fn attacked(sizing: &Sizing, promises: impl IntoIterator<Item = Promise>) -> Vec<(Promise, Verdict)> {
    promises.into_iter().map(|promise| (promise.clone(), attack(sizing, &promise.check))).collect()
}

/// `verdicts.txt` is for proof-reading: it has what a learner is told about each design. It judges nothing.
#[test]
fn references_keep_their_promises_and_tempting_designs_break_the_one_they_neglect() {
    let (mut told, mut wrong) = (String::new(), Vec::new());
    let briefs = briefs();
    for brief in &briefs {
        assert!(brief.references.len() >= 2 && brief.tempting.len() >= 3, "{}", brief.title);
        assert!(brief.surprise.as_ref().is_some_and(|surprise| surprise.source.is_some()), "{}", brief.title);
        let mut judge = |name: &str, design: Design, only: Option<&str>, is_surprised: bool, should_hold: bool| {
            let sizing = Sizing::new(design, brief.workload(is_surprised));
            let promises = brief.promises(is_surprised).into_iter().filter(|of| only.is_none_or(|id| of.id == id));
            let verdicts = attacked(&sizing, promises);
            writeln!(told, "{}: {name}", brief.title).unwrap();
            for (promise, verdict) in &verdicts {
                writeln!(told, "  {} {:?}: {}", promise.id, verdict.outcome, verdict.says).unwrap();
            }
            let is_known = verdicts.iter().all(|(_, verdict)| verdict.outcome != Outcome::Unknown);
            if !is_known || verdicts.iter().all(|(_, verdict)| verdict.is_kept()) != should_hold {
                wrong.push(format!("{}: {name}", brief.title));
            }
            assert_eq!(trade_offs(&sizing, &verdicts).len(), 3);
        };
        judge("the start", brief.start(), None, false, false);
        for reference in &brief.references {
            judge(&reference.name, brief.design_of(reference), None, true, true);
        }
        for tempting in &brief.tempting {
            let neglected = tempting.neglects.as_deref().expect("it names a promise");
            judge(&tempting.name, brief.design_of(tempting), Some(neglected), true, false);
        }
    }
    expect_file!["verdicts.txt"].assert_eq(&told);
    assert!(briefs.len() >= 10 && wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_surprise_breaks_a_design_that_had_succeeded() {
    for brief in briefs() {
        let holds = |design: &Design, is_surprised, only: Option<&String>| {
            let sizing = Sizing::new(design.clone(), brief.workload(is_surprised));
            let mut promises = brief.promises(is_surprised).into_iter().filter(|of| only.is_none_or(|id| of.id == *id));
            promises.all(|promise| attack(&sizing, &promise.check).is_kept())
        };
        let is_caught_out = brief.tempting.iter().any(|tempting| {
            let (design, neglected) = (brief.design_of(tempting), tempting.neglects.as_ref());
            holds(&design, false, neglected) && !holds(&design, true, neglected) && holds(&design, false, None)
        });
        assert!(is_caught_out, "{}", brief.title);
    }
}

#[test]
fn whatever_is_turned_can_be_printed_and_read_again() {
    for brief in briefs() {
        let (workload, mut design) = (brief.workload(true), brief.start());
        for (part, knob) in design.parts().flat_map(|part| part.knobs().iter().map(move |knob| (part, *knob))) {
            for value in knob.choices(&workload).iter().rev() {
                design.turn(part, knob, value, &workload).unwrap();
                assert_eq!(design.get(part, knob), *value);
                assert_eq!(Design::parse(&design.to_string(), &workload).as_ref(), Ok(&design));
            }
        }
    }
}
