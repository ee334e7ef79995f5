//! `kafka-lab design`, on work as teachers receive it.

use kafka_lab_play::link::write_document;
use serde_json::Value;

use crate::support::cli;

const SOUND: &str = "version 3\n[source s]\n[topic t]\nfrom=source s\n[group g]\nfrom=topic t\nwork.ms=0.1\n\
                     [destination d]\nfrom=group g\n[promises]\nstored-once=true\n";

fn judge(name: &str, content: impl AsRef<[u8]>, flags: &[&str]) -> (u8, String) {
    let path = format!("{}/design-{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, content).expect("the file is written");
    let (exit, out, err) = cli(&[&["design", &path], flags].concat());
    (exit.code(), out + &err)
}

#[test]
fn a_text_and_its_link_get_the_same_verdicts_however_they_were_saved() {
    let expected = judge("clean", SOUND, &[]);
    assert_eq!((expected.0, expected.1.lines().next()), (0, Some("Your own system: 3 of 3 kept.")));
    let link = format!("https://example.org/09/#/09/own?design={}", write_document(SOUND));
    for text in [SOUND.to_owned(), format!("{link}\n"), format!("# Record\n\n[Open it](<{link}>)\n")] {
        let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        assert_eq!(judge("utf-16", Vec::from_iter(windows.encode_utf16().flat_map(u16::to_le_bytes)), &[]), expected);
        assert_eq!(judge("bom", windows, &[]), expected);
    }
    assert_eq!(cli(&["design", &link]).1, expected.1);
}

#[test]
fn a_broken_promise_exits_with_1() {
    let (code, out) = judge("broken", format!("{SOUND}available=broker"), &["--json"]);
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!((code, report["promises"][1]["outcome"].as_str()), (1, Some("broken")));
    let link = format!("#/09/jobs?design={}", write_document("[producer]\nacks=0\nenable.idempotence=false"));
    let linked = judge("linked", &link, &[]);
    assert!(linked.0 == 1 && linked.1.contains("before its surprise"), "{linked:?}");
    assert_eq!(judge("overridden", link.replace("jobs", "own"), &["--brief", "jobs"]), linked);
}

#[test]
fn bad_input_exits_with_2_and_the_cause() {
    for (content, cause) in [
        (String::new(), "is empty"),
        (SOUND.replace("0.1", "soon"), "ine 7"),
        ("#/09/own".into(), "has no design"),
        ("#/09/nope?design=1".into(), "no brief called nope"),
        ("#/09/own?design=1\n#/09/own?design=2".into(), "several links"),
        ("x".repeat(1_000_001), "larger than 1 MB"),
    ] {
        let (code, said) = judge("bad", content, &[]);
        assert!(code == 2 && said.contains(cause), "{said}");
    }
}
