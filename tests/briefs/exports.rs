//! The exported projects. `./lab interop exports` and `./lab interop graphs` run them, so run those after a change.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use expect_test::expect_file;
use kafka_lab_design::brief::Brief;
use kafka_lab_design::design::{Promise, Verdict};
use kafka_lab_design::topology::{Project, System, WorkedDesign};

use super::{attacked, brief, briefs, changed, own_system, own_verdicts, worked};

const DESIGN: &str = "src/main/java/design/Design.java";

fn files(system: &System, verdicts: &[(Promise, Verdict)]) -> BTreeMap<String, String> {
    let all = Project { title: "A design", lead: "What it is for.", system, verdicts }.files();
    let by_name = BTreeMap::from_iter(all.iter().map(|it| (it.name.clone(), it.text.clone())));
    assert_eq!(by_name.len(), all.len(), "two files have one name");
    by_name
}

fn class<'a>(files: &'a BTreeMap<String, String>, name: &str) -> &'a str {
    files.get(&DESIGN.replace("Design", name)).expect(name)
}

fn with(system: &System, changes: &str) -> System {
    system.with_topology(system.topology.with(&changes.replace(';', "\n"), &system.context).expect("a design"))
}

#[test]
fn the_worked_designs_export_what_ran_on_kafka() {
    for design in WorkedDesign::all() {
        let system = worked(design.title);
        let is_generated = |name: &str| {
            ["README.md", "samples.txt", "/Design.java", "/Operators.java"].iter().any(|it| name.ends_with(it))
                || name.starts_with("configuration/") && !name.contains("/broker") && name.ends_with(".properties")
        };
        let all = files(&system, &own_verdicts(&system)).into_iter().filter(|(name, _)| is_generated(name));
        let text = String::from_iter(all.map(|(name, text)| format!("==== {name}\n{text}")));
        expect_file![format!("exports/{}.txt", design.title.to_lowercase().replace(' ', "-"))].assert_eq(&text);
    }
}

#[test]
fn every_file_that_a_project_names_is_in_it_and_only_one_has_the_address() {
    let ends = |it: Brief| [&it.solutions()[0], &it.start_topology()].map(|design| changed(&it, design, "", false));
    let solved = briefs().into_iter().flat_map(ends);
    for system in solved.chain(WorkedDesign::all().map(|it| worked(it.title))) {
        let files = files(&system, &[]);
        let addressed = Vec::from_iter(files.iter().filter(|(_, text)| text.contains(":9092")).map(|it| it.0));
        assert_eq!(addressed, ["client.properties"]);
        for name in files[DESIGN].split('"').filter(|it| it.ends_with(".properties")) {
            assert!(files.contains_key(&format!("configuration/{name}")), "{name}: {}", system.topology);
        }
        let classes = files[DESIGN].split("new ").filter_map(|it| it.split_once('(')).map(|it| it.0);
        for class in classes.filter(|it| ["Operator", "GroupMember", "ShareMember", "Handler"].contains(it)) {
            assert!(files.contains_key(&DESIGN.replace("Design", class)), "{class}: {}", system.topology);
        }
    }
}

#[test]
fn a_script_reads_the_shared_address_even_from_a_windows_file() {
    let folder = std::env::temp_dir().join(format!("kafka-lab-export {}", std::process::id()));
    let script = folder.join("configuration/create-topic.sh");
    std::fs::create_dir_all(folder.join("configuration")).unwrap();
    std::fs::write(folder.join("client.properties"), "\u{feff}# Ours\r\nbootstrap.servers = a:1,b:2\r\n").unwrap();
    let text = &files(&worked("An archive"), &[])["configuration/create-topic.sh"];
    std::fs::write(&script, text.replace("\nkafka-topics.sh", "\nprintf '%s|'")).unwrap();
    let printed = String::from_utf8(Command::new("sh").arg(&script).output().unwrap().stdout).unwrap();
    std::fs::remove_dir_all(&folder).unwrap();
    let config = folder.join("configuration/../client.properties");
    let start = format!("--bootstrap-server|a:1,b:2|--command-config|{}|--create|", config.display());
    assert!(printed.starts_with(&start), "{printed}");
}

#[test]
fn the_promises_that_one_replica_loses_are_those_that_an_attack_then_breaks() {
    let guided = brief("Your first system");
    let solved = changed(&guided, &guided.solutions()[0], "", false);
    let own = WorkedDesign::all().map(|it| worked(it.title)).map(|it| (own_verdicts(&it), it));
    for (verdicts, system) in own.chain([(attacked(&solved, guided.promises(false)), solved.clone())]) {
        let topics = system.hops().map(|(_, hop)| &hop.design.topic.name);
        let changes = topics.map(|it| format!("[topic {it}];min.insync.replicas=1;replication.factor=1;"));
        let alone = attacked(&with(&system, &String::from_iter(changes)), verdicts.iter().map(|it| it.0.clone()));
        let broken = alone.iter().filter(|(_, verdict)| !verdict.is_kept()).map(|(it, _)| &it.says);
        let project = Project { title: "", lead: "", system: &system, verdicts: &verdicts };
        let named = BTreeSet::from_iter(project.lost_with_one_replica().map(|it| &it.says));
        assert_eq!(named, BTreeSet::from_iter(broken), "{}", system.topology);
    }
}

#[test]
fn the_readme_names_what_streams_does_differently_and_the_promises_behind_it() {
    let system = with(&worked("Alerts with a lookup"), "[processor over-limit];commit=before");
    let readme = &files(&system, &own_verdicts(&system))["README.md"];
    let line = readme.lines().find(|it| it.contains("can't commit before its work")).expect(readme);
    assert!(
        line.ends_with("Affects: \u{201c}Each record takes effect in messages API exactly once.\u{201d}"),
        "{line}"
    );
    assert!(!files(&worked("Alerts with a lookup"), &[])["README.md"].contains("before its work"));
}

#[test]
fn a_project_has_the_stand_ins_that_it_calls_and_retries_as_designed() {
    let files = files(&worked("Alerts with a lookup"), &[]);
    let stand_ins = &files[&DESIGN.replace("Design", "StandIns")];
    let has = |name: &&str| stand_ins.contains(&format!(" {name}(String "));
    let all = ["write", "process", "passes", "goesTo", "key", "amount", "join", "recipients", "field"];
    assert_eq!(Vec::from_iter(all.into_iter().filter(has)), ["write", "passes", "key", "join", "field"]);
    assert!(files[DESIGN].contains(".retries(2)"));
}

/// `./lab interop exports neighbours` runs it beside another application's topics.
#[test]
fn a_project_takes_its_internal_topics_from_its_topologies() {
    let files = files(&worked("Click counts"), &[]);
    let topics = class(&files, "Topics");
    assert!(topics.contains("box.internalTopics()") && !topics.contains("startsWith"), "{topics}");
    assert!(class(&files, "Operator").contains("topology().describe()"));
}

/// `./lab interop exports stores` moves it to a new cluster with the same id.
#[test]
fn local_state_is_checked_against_topic_ids_before_streams_starts() {
    for title in ["Click counts", "Alerts with a lookup"] {
        let files = files(&worked(title), &[]);
        let (before, after) = class(&files, "Operator").split_once("streams.start();").expect("a start");
        assert!(before.contains("state.eraseIfStale(streams);") && after.contains("state.saveIds();"), "{title}");
        assert!(class(&files, "LocalState").contains(".topicId()"), "{title}");
    }
}

/// `./lab interop exports windows` restarts, crashes and rebalances these counts.
#[test]
fn every_windowed_count_drops_late_records_in_the_partition_that_counts_them() {
    let files = files(&own_system(include_str!("../interop/exports/windows.txt")), &[]);
    let cases: Vec<&str> = class(&files, "Operators").split("case ").skip(1).collect();
    assert_eq!(cases.len(), 4);
    for case in cases {
        let filter = ".processValues(new OpenWindows(\"open-windows\", 60000, 60000))";
        let (before, after) = case.split_once(filter).expect(case);
        assert!(after.trim_start().starts_with(".groupByKey()"), "{case}");
        assert_eq!(before.contains(".repartition("), case.starts_with("\"regrouped\""), "{case}");
        let keeps_closed_windows = after.contains("totals(\"totals\", Duration.ofMillis(86520000))");
        assert_eq!(keeps_closed_windows, case.starts_with("\"at-least-once\""), "{case}");
    }
    assert!(class(&files, "OpenWindows").contains("resumeAt(offset);"));
}

#[test]
fn no_internal_topic_takes_the_name_of_a_drawn_one() {
    let drawn = "[topic counter-open-windows-changelog];[topic counter-finals-store-changelog]";
    let files = files(&with(&worked("Click counts"), drawn), &[]);
    let operators = class(&files, "Operators");
    assert!(operators.contains("\"open-windows2\"") && operators.contains("\"finals2\""), "{operators}");
}

/// The lab models one release, but what it hands out needs the latest one's fixes.
#[test]
fn exports_and_samples_use_the_newest_kafka_that_is_tested() {
    let version = |pom: &str| {
        let (_, dependency) = pom.split_once("org.apache.kafka").expect(pom);
        let (_, rest) = dependency.split_once("<version>").expect(pom);
        rest.split_once('<').expect(pom).0.to_owned()
    };
    let newest = version(include_str!("../interop/java-next/pom.xml"));
    assert_eq!(version(&files(&worked("Click counts"), &[])["pom.xml"]), newest);
    assert_eq!(version(include_str!("../../web/content/clients/java/pom.xml")), newest);
    assert_eq!(version(include_str!("../interop/exports/pom.xml")), newest);
}

/// macOS and Windows would unpack them into one file.
#[test]
fn no_two_file_names_differ_only_in_case() {
    let pipeline = |name: &str| {
        format!(
            "[source {name}];[topic {name}];from=source {name};[processor {name}];from=topic {name};\
             [topic {name}-out];from=processor {name};"
        )
    };
    let files = files(&own_system(&format!("version 5;{}{}", pipeline("orders"), pipeline("Orders"))), &[]);
    assert_eq!(BTreeSet::from_iter(files.keys().map(|name| name.to_lowercase())).len(), files.len());
    let named = Vec::from_iter(files[DESIGN].split('"').filter(|text| text.ends_with(".properties")));
    assert_eq!(BTreeSet::from_iter(&named).len(), 8, "{named:?}");
    assert!(named.iter().all(|name| files.contains_key(&format!("configuration/{name}"))), "{named:?}");
}

#[test]
fn a_connectors_overrides_have_no_serializers() {
    let file = &files(&worked("Change capture"), &[])["configuration/producer-catalogue.properties"];
    assert!(file.contains("producer.override.") && !file.contains("serializer"), "{file}");
}

#[test]
fn a_users_text_stays_text() {
    let (system, text) = (worked("An archive"), "\"); \\u0022 */ ${x} <b>\n$(y)");
    let mut verdicts = own_verdicts(&system);
    verdicts[0].0.says = text.to_owned();
    let all = Project { title: text, lead: text, system: &system, verdicts: &verdicts }.files();
    let with_text = Vec::from_iter(all.iter().filter(|it| it.text.contains("u0022")));
    assert_eq!(Vec::from_iter(with_text.iter().map(|it| it.name.as_str())), ["README.md", DESIGN]);
    assert!(!with_text[0].text.contains("<b>"));
    assert!(with_text[1].text.contains(r#""\"); \\u0022 */ ${x} <b>\012$(y)""#), "{}", with_text[1].text);
}
