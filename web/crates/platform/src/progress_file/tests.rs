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
fn version_1_is_read_however_it_was_saved() {
    let file = ProgressFile::decode(VERSION_1.as_bytes()).unwrap();
    assert_eq!(file.encode(), VERSION_1);
    let windows = format!("\u{feff}{}", VERSION_1.replace('\n', "\r\n"));
    for bytes in [windows.as_bytes().to_vec(), windows.encode_utf16().flat_map(u16::to_le_bytes).collect()] {
        assert_eq!(ProgressFile::decode(&bytes).as_ref(), Ok(&file));
    }
}

#[test]
fn a_file_that_cannot_be_loaded_is_refused_with_the_reason() {
    let cases = [
        ("fn on_record() {}".to_owned(), "isn't a progress file"),
        (VERSION_1[..200].to_owned(), "can't be read from line"),
        (VERSION_1.replace("finished", "fimished"), "has been changed"),
        (VERSION_1.replace("\"version\": 1", "\"version\": 2"), "version 2"),
        (work(&[("settings", "theme=dark", 0)]).encode(), "“settings”"),
        (work(&[("work.sandbox", "work 1 0 00000000\n", 0)]).encode(), "“work.sandbox”"),
    ];
    for (text, reason) in cases {
        let error = ProgressFile::decode(text.as_bytes()).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn achievements_add_up_whichever_side_is_newer() {
    let own = [("attempt.04", "1 solved:freeze wrong:a:1 right:b:2 shown:c", 9), ("drills", "disk-alert", 9)];
    let theirs = [("attempt.04", "1 finished right:a:3 wrong:b:4 wrong:c:5", 1), ("drills", "patch-night", 1)];
    let attempt = "attempt.04=1 finished solved:freeze right:a:3 right:b:2 shown:c";
    assert_eq!(merged(&own, &theirs), [attempt, "drills=disk-alert patch-night"]);
}

#[test]
fn the_newer_design_stays_with_its_own_launch() {
    let launched = [("canvas.jobs.design", "old", 1), ("canvas.jobs.surprised", "1", 2)];
    let restarted = [("canvas.jobs.design", "new", 3)];
    assert_eq!(merged(&launched, &restarted), ["canvas.jobs.design=new"]);
    assert_eq!(merged(&restarted, &launched), ["canvas.jobs.design=new"]);
    assert_eq!(merged(&[], &[("canvas.jobs.design", "undated", 0)]), ["canvas.jobs.design=undated"]);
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
fn two_different_systems_of_ones_own_are_both_kept_with_their_answers() {
    let theirs = [("canvas.own.design", "b", 2), ("canvas.own.answer.acks", "why", 2)];
    assert_eq!(
        merged(&[("canvas.own.design", "a", 1)], &theirs),
        ["canvas.own.design=a", "canvas.own~f1.answer.acks=why", "canvas.own~f1.design=b"]
    );
}
