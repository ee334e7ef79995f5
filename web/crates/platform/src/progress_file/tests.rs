//! The progress file's format, and how it is merged.

use kafka_lab_model::seam::Part;

use super::{Entry, ProgressFile};

const VERSION_1: &str = include_str!("version_1.json");

fn work(entries: &[(&str, &str, u64)]) -> ProgressFile {
    let entry = |&(name, value, saved_ms): &(&str, &str, u64)| (name.into(), Entry { value: value.into(), saved_ms });
    ProgressFile(entries.iter().map(entry).collect())
}

/// The merged values. It also checks that a second merge changes nothing.
fn merged(own: &[(&str, &str, u64)], theirs: &[(&str, &str, u64)]) -> Vec<String> {
    let once = work(own).merge(&work(theirs)).work;
    assert_eq!(once.merge(&work(theirs)).work, once);
    once.0.iter().map(|(name, entry)| format!("{name}={}", entry.value)).collect()
}

#[test]
fn version_1_is_read_with_any_line_endings() {
    let file = ProgressFile::decode(VERSION_1).unwrap();
    assert!(file.0["design.payments"].value.starts_with("design 1\ndesign\n|[producer]\n|key=payment\n"));
    assert_eq!(file.0.len(), VERSION_1.matches("saved_ms").count());
    assert_eq!(ProgressFile::decode(&file.encode()).as_ref(), Ok(&file));
    assert_eq!(ProgressFile::decode(&VERSION_1.replace('\n', "\r\n")).as_ref(), Ok(&file));
}

#[test]
fn a_file_that_cannot_be_loaded_is_refused_with_the_reason() {
    let cases = [
        ("fn on_record() {}".to_owned(), "isn't a progress file"),
        (VERSION_1[..200].to_owned(), "can't be read from line"),
        (VERSION_1.replace("finished", "fimished"), "has been changed"),
        (VERSION_1.replace("\"version\": 1", "\"version\": 5"), "version 5"),
        (work(&[("settings", "theme=dark", 0)]).encode(), "“settings”"),
        (work(&[("work.sandbox", "work 1 0 00000000\n", 0)]).encode(), "“work.sandbox”"),
    ];
    for (text, reason) in cases {
        let error = ProgressFile::decode(&text).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn achievements_add_up_whichever_side_is_newer() {
    let own = [("attempt.04", "1 solved:freeze wrong:a:1 right:b:2 shown:c", 9), ("drills", "disk-alert", 9)];
    let theirs = [("attempt.04", "1 finished right:a:3 wrong:b:4 wrong:c:5", 1), ("drills", "patch-night", 1)];
    let attempt = "attempt.04=2 finished solved:freeze right:a:3 right:b:2 shown:c";
    assert_eq!(merged(&own, &theirs), [attempt, "drills=disk-alert patch-night"]);
}

#[test]
fn a_brief_opens_with_the_newer_design_and_keeps_the_other() {
    let (old, new) = ([("design.jobs", "old", 1)], [("design.jobs", "new", 3)]);
    assert_eq!(merged(&old, &new), ["design.jobs=new", "design.jobs~f1=old"]);
    assert_eq!(merged(&new, &old), merged(&old, &new));
    assert_eq!(merged(&[], &[("design.jobs", "undated", 0)]), ["design.jobs=undated"]);
    assert_eq!(merged(&[("canvas.jobs.best", "10", 1)], &[("canvas.jobs.best", "9", 2)]), ["canvas.jobs.best=10"]);
}

#[test]
fn the_fields_of_version_1_become_whole_designs() {
    let best = ("canvas.own.best", "3", 9);
    let flat = [
        ("canvas.own.design", "a", 1),
        ("canvas.own.answer.linger.ms", "why", 2),
        ("canvas.own~7.title", "b", 3),
        best,
    ];
    let first = ("design.own", "design 1\nanswer.linger.ms\n|why\ndesign\n|a", 2);
    assert_eq!(work(&flat).with_whole_designs(), work(&[first, ("design.own~7", "design 1\ntitle\n|b", 3), best]));
}

#[test]
fn loaded_code_has_not_passed_and_replaces_no_version() {
    let own = [("part.03", "part 1\nopen\n|mine\nversion\n|mine", 5)];
    let theirs = [("part.03", "part 1\nopen\n|theirs\npassed\n|theirs", 1)];
    assert_eq!(merged(&own, &theirs), ["part.03=part 1\nopen\n|mine\nversion\n|mine\nversion\n|theirs"]);
    let part = Part::ALL.into_iter().find(|part| part.scene() == "03").unwrap();
    assert_eq!(work(&own).merge(&work(&theirs)).unproven, [(part, "theirs".to_owned())]);
    assert_eq!(work(&theirs).merge(&work(&theirs)).unproven, []);
}

#[test]
fn drafts_are_added_under_new_numbers() {
    let own = [("lesson-drafts", "2", 1), ("lesson-draft.1", "mine", 1)];
    let theirs = [("lesson-drafts", "2", 9), ("lesson-draft.1", "theirs", 9), ("lesson-draft.2", "mine", 9)];
    assert_eq!(merged(&own, &theirs), ["lesson-draft.1=mine", "lesson-draft.3=theirs", "lesson-drafts=3"]);
}

#[test]
fn different_systems_of_ones_own_are_all_kept() {
    let theirs = [("design.own", "b", 2), ("design.own~f1", "c", 2)];
    assert_eq!(merged(&[("design.own", "a", 1)], &theirs), ["design.own=a", "design.own~f1=c", "design.own~f2=b"]);
}

#[test]
fn versions_2_and_3_are_read_as_they_are() {
    let file = ProgressFile::decode(VERSION_1).unwrap();
    for version in [2, 3] {
        let older = file.encode().replace("\"version\": 4", &format!("\"version\": {version}"));
        assert_ne!(older, file.encode());
        assert_eq!(ProgressFile::decode(&older).as_ref(), Ok(&file));
    }
}

#[test]
fn scenes_that_were_read_add_up_and_the_better_day_counts() {
    let (own, theirs) = ([("read", "01 02", 1), ("survived", "7", 1)], [("read", "02 04", 2), ("survived", "0", 2)]);
    assert_eq!(merged(&own, &theirs), ["read=01 02 04", "survived=7"]);
}

#[test]
fn every_saved_file_loads_into_an_empty_browser_with_all_of_its_entries() {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/saved/progress")).unwrap();
    for path in files.map(|file| file.unwrap().path()) {
        let file = ProgressFile::decode(&std::fs::read_to_string(&path).unwrap()).unwrap();
        let loaded = work(&[]).merge(&file).work;
        assert!(!file.is_empty() && loaded.0.keys().eq(file.0.keys()), "{}: {:?}", path.display(), loaded.0.keys());
    }
}
