//! The picture and the text are one document.

use expect_test::expect;
use kafka_lab::design::{Brief, Design, Hop, Knob, Part};
use kafka_lab_design::topology::{DecisionRecord, System};

use super::sized;

#[test]
fn a_knob_that_is_in_the_way_gives_way_and_says_so() {
    let Hop { mut design, workload, .. } = sized("", "[topic];replication.factor=3;[cluster];zones=3");
    let notes = design.turn(Part::Cluster, Knob::Brokers, "2", &workload).unwrap();
    assert_eq!(notes[0], "zones is now 2, because each zone needs a broker.");
    assert_eq!(notes[1], "replication.factor is now 2, because each copy of a partition needs its own broker.");
}

#[test]
fn a_real_topic_keeps_its_replicas_until_its_shape_changes() {
    let real =
        "[topic t];partitions=2;replication.factor=2;replica-assignment=7:101,101:7;[cluster];broker-ids=101@x,7@y";
    let Hop { mut design, workload, placement, .. } = sized("", real);
    assert_eq!(placement.0, [[1, 0], [0, 1]]);
    design.set(Part::Topic, Knob::MinInSync, "2").unwrap();
    assert_eq!(Design::parse(&design.to_string(), &workload).unwrap().replica_assignment(), "7:101,101:7");
    design.set(Part::Topic, Knob::Partitions, "3").unwrap();
    assert!(design.topic.assignment.is_empty());
}

#[test]
fn a_text_reads_the_same_however_it_was_typed_or_names_the_line() {
    let workload = Brief::parse(Brief::OWN).unwrap().workload(false);
    let read = |text: &str| Design::parse(text, &workload);
    assert_eq!(
        read("\u{feff}[ Producer ]\r\n KEY = Entity # why\r\nAcks=ALL").unwrap(),
        read("[producer]\nkey=entity").unwrap()
    );
    let wrong = [
        "acks=1\n[producer]\nacks=2\nkey=x\nlinger.ms\n[topic a b]\n[cluster]\nsise=1",
        "[producer]\n\nacks=1",
        "[cluster]\nbrokers=2\nzones=3",
    ];
    let said: String =
        wrong.iter().flat_map(|text| read(text).unwrap_err()).map(|problem| format!("{problem}\n")).collect();
    expect![[r#"
        line 1: found `acks=1`; expected [producer], [topic NAME], [cluster] or [group NAME]
        line 3: found `2`; expected one of 0, 1, all
        line 4: found `x`; expected one of none, entity
        line 5: found `linger.ms`; expected name=value
        line 6: found `[topic a b]`; expected a name of up to 249 letters, digits, dots, hyphens and underscores
        line 8: found `sise`; expected one of brokers, size, zones, rack-aware, eligible-leader-replicas
        line 3: idempotence needs acks=all; set enable.idempotence=false or acks=all
        line 3: each zone needs a broker; use fewer zones or more brokers
    "#]]
    .assert_eq(&said);
}

fn decision_record(lead: &str, answers: &[(String, String)]) -> String {
    let brief = Brief::parse(Brief::OWN).expect("a brief");
    let system = &System::new(brief.start_topology(), brief.context(false));
    DecisionRecord { title: "T", lead, system, verdicts: &[], decision: None, neighbours: &[], answers, link: "" }
        .markdown()
}

#[test]
fn an_answer_stays_text_in_markdown() {
    let page = decision_record("L", &[("Why?".to_owned(), "<b>cheap</b>\n# [and](fast)".to_owned())]);
    assert!(page.contains("**Why?**\n\n&lt;b&gt;cheap&lt;/b&gt;\n\\# \\[and\\](fast)\n"));
}

#[test]
fn a_lead_starts_no_list_and_uses_only_portable_escapes() {
    let page = decision_record("1. R&D pays $5.50 | ~6\n22) a=b\n===\n- c-d", &[]);
    assert!(page.contains("\n1\\. R&amp;D pays &#36;5.50 &#124; &#126;6\n22\\) a=b\n&#61;==\n\\- c-d\n"));
}

#[test]
fn what_is_wrong_with_a_brief_is_named_with_its_place() {
    let said = |from: &str, to: &str| Brief::parse(&Brief::OWN.replacen(from, to, 1)).unwrap_err().to_string();
    assert!(said("peak =", "peek =").starts_with("line 20: unknown field `peek`"));
    assert_eq!(said("rate = 1_000", "rate = 0"), "workload: rate must be from 1 to 100000000, not 0");
    assert_eq!(
        said("by = \"entity\"", "by = \"x\""),
        "promise `ordered`: found `x`; expected one of the workload's keys"
    );
    assert_eq!(
        said("partitions=6", "partitions=0"),
        "`start`, line 4: found `0`; expected a whole number from 1 to 5000"
    );
    let linked = format!("{}[surprise]\ntitle = 'T'\nsays = 'S'\nsource = 'javascript:1'", Brief::OWN);
    assert!(Brief::parse(&linked).unwrap_err().says.contains("begins with https://"));
    assert_eq!(Brief::parse(&format!("\u{feff}{}", Brief::OWN.replace('\n', "\r\n"))), Brief::parse(Brief::OWN));
}

#[test]
fn a_briefs_syntax_error_names_its_cause() {
    for (text, expected) in [
        ("[[promise]]\nweight = \"3\"", "weight is a whole number from 1 to 10, without quotes"),
        ("title = 3", "title is text in quotes"),
        ("title\u{a0}= \"A\"", "this line has a no-break space"),
        ("title = \u{201c}A\u{201d}", "this line has curly quotes"),
        ("```toml\ntitle = \"A\"\n```", "this line is a Markdown code fence"),
    ] {
        let problem = kafka_lab::design::Brief::parse(text).expect_err(text);
        assert!(problem.says.starts_with(expected), "{}", problem.says);
    }
}

#[test]
fn a_briefs_designs_can_be_copied_from_the_canvas() {
    let brief = |start: &str, first: &str| {
        let text = format!(
            "title = 'T'\nlead = 'L'\npromise = [{{ id = 'p', says = 'It fits.', weight = 1, check = 'fits' }}]\n\
             start = '''{start}'''\n[workload]\n\
             [[reference]]\nname = 'A'\nwhy = 'W'\ndesign = '''{first}'''\n\
             [[reference]]\nname = 'B'\nwhy = 'W'\ndesign = '''[topic t]\nreplication.factor=2'''"
        );
        Brief::parse(&text).expect("a brief")
    };
    let (start, first) = ("[topic t]\npartitions=3\n[group g]", "[topic t]\npartitions=6");
    let typed = brief(start, first);
    let (copied_start, copied_first) = (typed.start_topology().to_string(), typed.solutions()[0].to_string());
    for copied in [brief(&copied_start, first), brief(start, &copied_first)] {
        assert_eq!((copied.start_topology(), copied.solutions()), (typed.start_topology(), typed.solutions()));
    }
}
