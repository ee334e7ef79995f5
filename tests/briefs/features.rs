//! Share groups (KIP-932), tiered storage (KIP-405) and fetching from followers (KIP-392): what each saves, and what
//! it gives up.

use std::sync::Arc;

use kafka_lab_design::design::{Check, Knob};
use kafka_lab_design::topology::NodeId::{Cluster, Destination, Topic, Worker};
use kafka_lab_design::topology::{Case, Diagnosis, Edit, Feature, Setting, System, Topology};

use super::{attack, brief, changed, find, finish, runs::watch};

const JOBS: &str = "A job queue with a busy team";
const AUDIT: &str = "A bank's audit trail";
const CLICKS: &str = "A clickstream across zones";

fn solved(title: &str, changes: &str) -> System {
    let brief = brief(title);
    changed(&brief, &brief.solutions()[0], changes, true)
}

fn cost(system: &System) -> u64 {
    system.gauge(&Check::Budget { dollars: 0 }).expect("a gauge").total()
}

fn figure(system: &System, name: &str) -> String {
    system.figures().into_iter().find(|it| it.name.starts_with(name)).expect("a figure").normal.says
}

/// The lowest cost at which the brief's start, with one choice for each `{a|b}`, keeps the promises with these ids.
/// Leaving promises out can only favour these designs.
fn cheapest(title: &str, template: &str, ids: &[&str]) -> u64 {
    let texts = template.split(['{', '}']).fold(vec![String::new()], |texts, part| {
        texts.iter().flat_map(|text| part.split('|').map(move |choice| format!("{text}{choice}"))).collect()
    });
    let brief = brief(title);
    let mut systems = vec![System::new(brief.start_topology(), brief.context(false))];
    for text in texts {
        let topology = systems[0].topology.with(&text.replace(';', "\n"), &systems[0].context).expect("a design");
        systems.push(systems[systems.len() - 1].with_topology(topology));
    }
    systems.sort_by_cached_key(cost);
    let promises: Vec<_> = brief.promises(false).into_iter().filter(|it| ids.contains(&it.id.as_str())).collect();
    cost(
        systems
            .iter()
            .find(|system| promises.iter().all(|it| attack(system, &it.check).is_kept()))
            .expect("a solution"),
    )
}

/// In these three tests, the rivals get full batches and values that only a design's text offers.
#[test]
fn a_share_group_costs_less_than_rekeying() {
    let rekeyed = "[producer];linger.ms=60000;[topic jobs];partitions={3|4|6};[processor re-key];from=topic jobs;\
        new-key=job;consumers={2|3|4};linger.ms=60000;compression.type=zstd;[topic by-job];from=processor re-key;\
        partitions={22|23|24};replication.factor=3;[group workers];from=topic {jobs|by-job};consumers={22|23|48}";
    assert_eq!([cost(&solved(JOBS, "")), cheapest(JOBS, rekeyed, &["keeps-up"])], [1_782, 1_936]);
}

#[test]
fn tiered_storage_costs_less_than_disks() {
    let disks = "[producer];linger.ms=60000;[topic audit];partitions={12|45};[group archive];consumers=1;\
        [cluster];brokers={3|9|11|12|21|24|44|45};size={small|medium|large}";
    assert_eq!([cost(&solved(AUDIT, "")), cheapest(AUDIT, disks, &["fits"])], [2_711, 18_216]);
}

#[test]
fn reading_from_followers_costs_less_than_any_layout_of_leaders() {
    let layouts = "[producer];linger.ms=60000;[group dashboards];consumers=5;[topic clicks];partitions=30;\
        min.insync.replicas=1;replication.factor={1|2};[cluster];\
        {brokers=2;zones=1|brokers=2;zones=2|brokers=3;zones=2|brokers=3;zones=3|brokers=4;zones=2}";
    assert_eq!([cost(&solved(CLICKS, "")), cheapest(CLICKS, layouts, &["zone"])], [1_731, 1_928]);
}

#[test]
fn a_share_group_is_seen_to_break_the_order_and_gets_the_blame() {
    for partitions in [3, 18] {
        let changes = format!("[topic notifications];partitions={partitions};[group senders];group-type=share");
        let (system, check) = (solved("Push notifications", &changes), Check::Ordered { by: "user".into() });
        let finding = find(&system, &check, None);
        let story = watch(&system, &finding).unwrap();
        assert!(story.contains("locks #2") && story.contains("1 3 2(late)"), "{story}");
        let mut diagnosis = Diagnosis::hint(Case { system: Arc::new(system), launched: None, check, finding }, &[]);
        assert_eq!(finish(|it| diagnosis.work(it)).unwrap().setting, Some(Setting::Feature(Feature::GroupType)));
    }
}

#[test]
fn a_share_group_needs_an_upsert_for_exactly_once_and_a_place_for_bad_records() {
    let is_exact = |write| {
        let system = solved(AUDIT, &format!("[group archive];group-type=share;[destination archive];write={write}"));
        attack(&system, &Check::ExactlyOnce { group: "archive".into() }).outcome.word()
    };
    assert_eq!(["insert", "upsert"].map(is_exact), ["broken", "kept"]);
    let brief = brief("Orders that nobody can read");
    let outcomes = [&brief.tempting[0], &brief.references[0]].map(|example| {
        let system = changed(&brief, &brief.topology_of(example), "[group billing];group-type=share", false);
        attack(&system, &Check::AtLeastOnce { group: "billing".into() }).outcome.word()
    });
    assert_eq!(outcomes, ["broken", "kept"]);
}

#[test]
fn changing_a_launched_groups_type_reads_the_topic_again() {
    let now = solved(AUDIT, "[destination archive];write=with-offset");
    let (launched, check) =
        (solved(AUDIT, "[group archive];group-type=share"), Check::ExactlyOnce { group: "archive".into() });
    assert!(find(&now, &check, Some(&launched)).is_migration());
}

#[test]
fn the_figures_show_each_features_limits() {
    for (title, changes, name, says) in [
        (JOBS, "", "Busiest consumer", "93.8% busy"),
        (JOBS, "[group workers];max.poll.records=500", "Busiest consumer", "lag grows by 1,850/s"),
        (JOBS, "[group workers];consumers=900;max.poll.records=1", "Busiest consumer", "11.3% busy"),
        (JOBS, "", "Order", "none in a share group"),
        (AUDIT, "", "Remote store", "59.8 TB, $1,195 a month"),
        (AUDIT, "[topic audit];retention.ms=-1", "Remote store", "598 TB, $11,958 a month"),
        (AUDIT, "", "If the store is down", "23.3 days"),
        (CLICKS, "", "Reads between zones", "0 B/s, $0 a month"),
        (CLICKS, "[group dashboards];group-type=share", "Reads between zones", "2.6 MB/s, $137 a month"),
    ] {
        assert_eq!(figure(&solved(title, changes), name), says, "{changes}");
    }
}

#[test]
fn what_cannot_be_combined_gives_way_on_the_canvas_and_is_an_error_in_a_text() {
    let all = solved(AUDIT, "[producer];key=user;[group archive];group-type=share;[cluster];follower-reads=true");
    for (node, heading, setting, value, why) in [
        (Topic(0), "topic audit", Setting::Knob(Knob::Cleanup), "compact", "can't compact"),
        (Topic(0), "topic audit", Setting::Knob(Knob::Retention), "21600000", "can't exceed"),
        (Worker(0), "group archive", Setting::Knob(Knob::Commit), "transaction", "part of a transaction"),
        (Destination(0), "destination archive", Setting::Write, "with-offset", "can't seek"),
        (Cluster, "cluster", Setting::Knob(Knob::RackAware), "false", "needs broker.rack"),
    ] {
        let mut topology = all.topology.clone();
        let problems = topology.with(&format!("[{heading}]\n{}={value}", setting.name()), &all.context).unwrap_err();
        let notes = topology.apply(&Edit::Set(node, setting, value.into()), &all.context).unwrap().notes;
        assert!(problems[0].says.contains(why) && notes[0].contains(why), "{problems:?} {notes:?}");
        assert_eq!(Topology::parse(&topology.to_string(), &all.context), Ok(topology));
    }
}

#[test]
fn the_export_and_the_sandbox_use_kafkas_own_settings() {
    for (title, name, setting) in [
        (JOBS, "configure-group-workers.sh", "share.auto.offset.reset=earliest"),
        (JOBS, "share-consumer-workers.properties", "share.acquire.mode=record_limit"),
        (AUDIT, "create-topic.sh", "remote.storage.enable=true"),
        (AUDIT, "broker-zone-A.properties", "remote.log.storage.system.enable=true"),
        (CLICKS, "broker-zone-B.properties", "replica.selector.class="),
        (CLICKS, "consumer-dashboards.properties", "client.rack=A"),
    ] {
        let system = solved(title, "");
        assert!(system.configuration().iter().any(|it| it.name == name && it.text.contains(setting)), "{setting}");
        assert!(system.sandbox().unwrap().to_string().contains(setting), "{setting}");
    }
}
