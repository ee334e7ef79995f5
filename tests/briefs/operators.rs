//! Counts, filters, branches and lookups on the canvas, and the worked designs that use them.

use std::fmt::Write;

use expect_test::expect_file;
use kafka_lab_design::design::Outcome;
use kafka_lab_design::topology::{Edit, NodeId, NodeKind, Parameter, Setting, System, Topology, WorkedDesign};

use super::own::Canvas;
use super::runs::{live, story, total};
use super::{busiest, own_brief, own_system, own_verdicts};

const COPIES: &str = "partitions=12";

fn worked(title: &str) -> System {
    let (design, context) =
        (WorkedDesign::all().find(|it| it.title == title).expect(title), own_brief().context(false));
    System::new(Topology::parse(design.text, &context).expect(title), context)
}

fn peak(system: &System, topic: NodeId) -> u64 {
    let mut hops = system.hops().filter(|(index, _)| NodeId::Topic(*index) == topic);
    hops.next().expect("a topic that records reach").1.workload.peak_rate()
}

fn assert_passes(system: &System) {
    let broken = Vec::from_iter(own_verdicts(system).into_iter().filter(|(_, verdict)| !verdict.is_kept()));
    assert!(broken.is_empty(), "{broken:#?}\n{}", system.topology);
}

#[test]
fn ad_clicks_are_drawn_from_an_empty_canvas_and_pass() {
    let mut canvas = Canvas::blank();
    let traffic = "peak=50k;rate=11600;record-bytes=100;key=ad;key-values=100k";
    let pages = canvas.add(NodeKind::Source, "pages", &[], traffic);
    let clicks = canvas.add(NodeKind::Topic, "clicks", &[pages], COPIES);
    let settings = "operator=count;window.ms=1 min;grace.ms=1 min;emit=final;consumers=6;commit=transaction";
    let counter = canvas.add(NodeKind::Processor, "counter", &[clicks], settings);
    let counts = canvas.add(NodeKind::Topic, "counts", &[counter], COPIES);
    let billing = canvas.add(NodeKind::Consumer, "billing", &[counts], "consumers=12;work.ms=1");
    canvas.promise("In counter, every record is counted once, unless its window has closed.");
    canvas.promise("In counter, records up to 1 min late are counted.");
    assert_passes(&canvas.system);

    // 100,000 ads in 60 s, for 12 consumers that each take 1,000 a second.
    assert_eq!(peak(&canvas.system, counts), 1_667);
    assert_eq!(busiest(&canvas.system, billing) / 10_000, 14);
    let updates = canvas.with(counter, "emit=updates").system;
    assert_eq!((peak(&updates, counts), busiest(&updates, billing) / 100_000), (50_000, 42));

    let files = canvas.system.configuration();
    let changelog = &files.iter().find(|it| it.name == "create-topic-counter-changelog.sh").expect("a changelog").text;
    for option in ["--partitions 12", "cleanup.policy=compact,delete", "retention.ms=86520000"] {
        assert!(changelog.contains(option), "{option}: {changelog}");
    }
    // Two open windows of 100,000 totals, of 50 bytes each.
    let state = canvas.system.figures().into_iter().find(|it| it.name == "State of counter").expect("a figure");
    assert!(state.normal.says.starts_with("10 MB, restored in"), "{state:?}");
    let regrouped = canvas.with(counter, "new-key=ad").system;
    assert_eq!(busiest(&regrouped, counter).div_ceil(10), (2 * busiest(&canvas.system, counter)).div_ceil(10));
    assert!(regrouped.configuration().iter().any(|it| it.name == "create-topic-counter-repartition.sh"));
}

#[test]
fn alerts_are_drawn_from_an_empty_canvas_and_pass() {
    let mut canvas = Canvas::blank();
    let bank = canvas.add(NodeKind::Source, "bank", &[], "peak=6000;record-bytes=300;key=account;key-values=5m");
    let app = canvas.add(NodeKind::Source, "app", &[], "peak=50;record-bytes=200;key=account");
    let payments = canvas.add(NodeKind::Topic, "payments", &[bank], COPIES);
    let settings = canvas.add(NodeKind::Topic, "settings", &[app], "partitions=12;cleanup.policy=compact");
    // The table is recognised although it is connected first.
    let lookup = canvas.add(NodeKind::Join, "lookup", &[settings, payments], "join-type=lookup");
    let checked = canvas.add(NodeKind::Topic, "checked", &[lookup], COPIES);
    let filter = canvas.add(NodeKind::Processor, "over-limit", &[checked], "operator=filter;pass-percent=2.5%");
    let alerts = canvas.add(NodeKind::Topic, "alerts", &[filter], COPIES);
    let router = canvas.add(NodeKind::Processor, "router", &[alerts], "operator=branch");
    let texts = canvas.add(NodeKind::Topic, "texts", &[router], "branch-percent=20");
    let pushes = canvas.add(NodeKind::Topic, "pushes", &[router], "");
    canvas.add(NodeKind::Consumer, "sms", &[texts], "");
    canvas.add(NodeKind::Consumer, "push", &[pushes], "");
    canvas.promise("In lookup, each record finds its row, if that was there first.");
    canvas.promise("Records with the same account stay in order.");
    canvas.promise("Every record that is meant for consumers DB reaches it.");
    assert_passes(&canvas.system);

    let system = &canvas.system;
    assert_eq!([checked, alerts, texts, pushes].map(|topic| peak(system, topic)), [6_000, 150, 30, 120]);
    assert_eq!(system.hops().nth(2).map(|(_, hop)| hop.workload.record_bytes), Some(500));
    let flow = live(system, 42_000);
    let [passed, by_text, by_push] = [alerts, texts, pushes].map(|topic| total(&flow, topic));
    assert!(by_text > 0 && by_text < by_push && passed < total(&flow, checked) / 2, "{passed} {by_text} {by_push}");
}

#[test]
fn records_without_a_key_give_no_results() {
    let changed = |title, changes: &str| {
        let system = worked(title);
        system.with_topology(system.topology.with(&changes.replace(';', "\n"), &system.context).expect(changes))
    };
    let load = |system: &System| busiest(system, NodeId::Worker(1));
    let keyless = changed("Click counts", "[source pages];key=none");
    assert_eq!(load(&keyless), 0);
    assert_eq!(live(&keyless, 5_000).caption, "The records have no key, so counter skips them all.");
    assert!(keyless.figures().iter().any(|it| it.normal.says == "empty: no record has a key"));
    let (_, late) = own_verdicts(&keyless).into_iter().find(|(it, _)| it.id.starts_with("counts-late")).unwrap();
    assert!(!late.is_kept() && late.says.starts_with("Records without a key"), "{late:?}");

    let updates = "[processor counter];emit=updates";
    let mixed = format!("{updates};[source app];key=none;[topic clicks];from=source pages;from=source app");
    assert_eq!(peak(&changed("Click counts", &mixed), NodeId::Topic(1)), 50_000);
    assert!(load(&changed("Click counts", "[source pages];key=none;[processor counter];new-key=ad")) > 0);
    assert_eq!(load(&changed("Alerts with a lookup", "[source bank];key=none")), 0);
}

#[test]
fn a_fan_out_multiplies_the_records_and_gives_them_their_own_key_and_size() {
    let canvas = Canvas::of(worked("A news feed"));
    let (_, inboxes) = canvas.system.hops().nth(1).expect("its results");
    assert_eq!((inboxes.workload.peak_rate(), inboxes.workload.record_bytes), (1_400_000, 50));
    assert_eq!(inboxes.design.producer.key.as_deref(), Some("follower"));
    assert!(canvas.system.topology.to_string().starts_with("version 5\n"));
    let largest = canvas.with(NodeId::Worker(0), "results-per-record=1m;result-bytes=1 MB").system;
    assert!(!largest.figures().is_empty() && !largest.nodes().is_empty() && largest.cost() > canvas.system.cost());
    assert_eq!(super::routes::outcomes(&largest), "KKBB");
}

#[test]
fn the_small_model_says_that_it_shortens_windows() {
    assert!(live(&worked("Click counts"), 5_000).caption.ends_with("a window lasts 9 s."));
}

/// `operators.txt` is for proof-reading.
#[test]
fn each_worked_design_passes_and_breaks_as_it_says() {
    let breaks = [
        ("Click counts", "[processor counter];emit=updates", "basic-keeps-up"),
        ("Click counts", "[processor counter];grace.ms=59999", "counts-late"),
        ("Click counts", "[processor counter];commit=after", "counted-once"),
        ("Click counts", "[processor counter];commit=after", "exactly-once"),
        ("Click counts", "[source pages];key=none", "counted-once"),
        ("Click counts", "[source pages];enable.idempotence=false", "counted-once"),
        (
            "Click counts",
            "[source app];key=ad;client=librdkafka;[topic clicks];from=source pages;from=source app",
            "counted-once",
        ),
        ("Alerts with a lookup", "[topic payments];partitions=12", "at-least-once"),
        ("Alerts with a lookup", "[topic settings];cleanup.policy=delete", "at-least-once"),
        ("A news feed", "[processor fan-out];result-bytes=1000", "basic-fits"),
        ("A news feed", "[processor fan-out];results-per-record=1000", "basic-keeps-up"),
        ("A news feed", "[destination feeds];write=insert", "exactly-once"),
        ("Change capture", "[topic products];delete.retention.ms=3600000", "deletes"),
        ("A job queue", "[group converters];group-type=consumer", "basic-keeps-up"),
        ("Retried payments", "[destination provider];idempotency-key=false", "exactly-once"),
        ("An archive", "[topic published];retention.ms=604800000", "rebuild"),
    ];
    let mut told = String::new();
    for design in WorkedDesign::all() {
        let system = worked(design.title);
        assert_passes(&system);
        assert!(system.sandbox().is_some(), "{}", design.title);
        for (promise, verdict) in own_verdicts(&system) {
            writeln!(told, "{}: {} {}", design.title, promise.says, verdict.says).unwrap();
        }
        for (_, changes, id) in breaks.iter().filter(|(title, ..)| *title == design.title) {
            let changed = system.topology.with(&changes.replace(';', "\n"), &system.context).expect(changes);
            let canvas = Canvas::of(system.with_topology(changed));
            let promise = canvas.system.promises(&[]).into_iter().find(|it| it.id.starts_with(id)).expect(id);
            let finding = canvas.find(&promise.check);
            assert!(matches!(finding.verdict.outcome, Outcome::Broken(..)), "{changes}: {:?}", finding.verdict);
            writeln!(told, "  {changes}: {}: {}", finding.harm, finding.verdict.says).unwrap();
            if finding.has_run() && *id != "basic-keeps-up" && design.title == "Click counts" {
                told += &story(&canvas.system, &canvas.replay(&finding));
            }
        }
    }
    expect_file!["operators.txt"].assert_eq(&told);
}

#[test]
fn an_operator_that_cannot_have_its_connections_is_refused_and_nothing_changes() {
    let text = "version 4;[source s];key=entity;[topic a];from=source s;[topic b];[processor p];from=topic a;";
    let operator = |word: &str| Edit::Set(NodeId::Worker(0), Setting::Parameter(Parameter::Operator), word.into());
    for (more, edit, why) in [
        ("from=topic b", operator("count"), "reads one topic"),
        ("operator=count", Edit::Connect(NodeId::Topic(1), NodeId::Worker(0)), "reads one topic"),
        ("operator=branch;[topic c];from=processor p;[topic d];from=processor p", operator("filter"), "Only a branch"),
    ] {
        let mut canvas = Canvas::of(own_system(&format!("{text}{more}")));
        let before = canvas.system.clone();
        assert!(canvas.try_edit(edit).is_err_and(|says| says.contains(why)), "{more}");
        assert_eq!(canvas.system, before);
    }
}

#[test]
fn a_filter_cannot_lighten_the_load_of_a_brief() {
    let brief = super::brief("Clicks per minute");
    let filtered = "[processor counter];operator=filter;pass-percent=0.1";
    let gap = super::changed(&brief, &brief.solutions()[0], filtered, false).gap();
    assert!(gap.is_some_and(|gap| gap.says.contains("needs one count by ad")));
}
