use super::*;
use crate::picture::View;
use kafka_lab_picture::frame::Term;

const RIDES: &str = "version 4
cluster brokers=3
topic rides partitions=1 replication.factor=3
wait 200
producer taxi-app acks=1
mark healthy
send taxi-app key=cab7 value=start
wait 1s
mark isolated
cut 1-2 both=true
wait 1s
mark end";

fn figure(script: &str, change: impl FnOnce(&mut Staging)) -> Result<Figure, FigureError> {
    let mut staging = Staging::default();
    change(&mut staging);
    Figure::of_script(&play_script(script)?, &staging)
}

fn mistake(change: impl FnOnce(&mut Staging)) -> String {
    let FigureError { attribute, message, .. } = figure(RIDES, change).unwrap_err();
    format!("{attribute}: {message}")
}

#[test]
fn a_script_is_drawn_as_what_it_is_about() {
    let subject = |topic: &str, keys: &str| {
        let script = format!("version 4\ncluster brokers=3\ntopic t {topic}\nwait 200\nproducer p\n{keys}\nwait 1s");
        let picture = figure(&script, |_| {}).unwrap().pictures.remove(0);
        (picture.view, picture.partition)
    };
    let (one, many) = ("send p partition=1 key=a", "send p partition=0 key=a\nsend p partition=1 key=b");
    assert_eq!(subject("partitions=1 replication.factor=3", "send p"), (View::Logs, Some("t-0".to_owned())));
    assert_eq!(subject("partitions=2 replication.factor=3", one), (View::Logs, Some("t-1".to_owned())));
    assert_eq!(subject("partitions=2 replication.factor=3", many), (View::Logs, None));
    assert_eq!(subject("partitions=9 replication.factor=3", many), (View::Cluster, None));
    let with_fault = format!("{many}\nwait 1s\ncrash 1");
    assert_eq!(subject("partitions=2 replication.factor=3", &with_fault), (View::Cluster, None));
    assert_eq!(subject("partitions=2 replication.factor=1", many), (View::Logs, None));
    let group = "consumer a group.id=g topic=t\nconsumer b group.id=g topic=t\nwait 6s\nmark go\ncrash b";
    assert_eq!(subject("partitions=2 replication.factor=3", group), (View::Time, None));
}

#[test]
fn a_stretch_starts_after_the_setup_or_at_the_authors_mark() {
    let whole = figure(RIDES, |_| {}).unwrap();
    let at = |mark| whole.run.moment_of_mark(mark).unwrap();
    assert_eq!((whole.moments.clone(), whole.stops.clone()), (at("healthy")..at("end"), vec![at("isolated")]));
    let part = figure(RIDES, |staging| (staging.from, staging.to) = ("isolated".into(), "end".into())).unwrap();
    assert_eq!(part.moments, at("isolated")..at("end"));
    let unmarked = figure(&RIDES.replace("mark healthy\n", "").replace("mark isolated\n", ""), |_| {}).unwrap();
    let start = unmarked.run.world_at(unmarked.moments.start);
    let log_end = start.partition(start.partitions_of_users()[0]).leader().map(|(leader, _)| leader.log.log_end().0);
    assert_eq!(log_end, Some(0), "it has a leader, and nothing is written yet");
}

#[test]
fn names_and_hiding_are_read_however_they_are_spelled() {
    let figure = figure(RIDES, |staging| {
        staging.names = " Broker 1 = London ,taxi-app=taxi app,".into();
        staging.hide = "london, producers, High Watermark".into();
    });
    let Figure { pictures, terms, .. } = figure.unwrap();
    assert_eq!(pictures[0].cast.caption("producer taxi-app waits for broker 1"), "Taxi app waits for London");
    assert!(pictures[0].ideas[0].starts_with("omit 1 p"), "{:?}", pictures[0].ideas);
    assert!(!terms.contains(Term::HighWatermark) && terms.contains(Term::InSyncReplicas));
}

#[test]
fn a_wrong_attribute_says_what_there_is() {
    let marks = "from: There is no `start` here. Use one of these: healthy, isolated, end.";
    assert_eq!(mistake(|staging| staging.from = "start".into()), marks);
    assert!(mistake(|staging| staging.partition = "rides-1".into()).ends_with("these: rides-0."));
    assert!(mistake(|staging| staging.names = "broker 4=Rome".into()).contains("broker 3, taxi-app, controller 1"));
    assert!(mistake(|staging| staging.names = "broker 1=a, broker 2=A".into()).contains("already called"));
    assert!(mistake(|staging| (staging.from, staging.to) = ("end".into(), "healthy".into())).contains("Swap"));
    let in_cluster = mistake(|staging| (staging.view, staging.hide) = ("cluster".into(), "producers".into()));
    assert!(in_cluster.starts_with("hide: Only the logs"), "{in_cluster}");
}

#[test]
fn a_mistake_in_a_script_has_its_line() {
    let line = |script: &str| play_script(script).unwrap_err().line;
    assert_eq!(line(&RIDES.replace("cut 1-2", "  cutt 1-2")), Some((10, "cutt 1-2 both=true".to_owned())));
    assert_eq!(line(&RIDES.replace("cut 1-2 both=true", "crash 7")), Some((10, "crash 7".to_owned())));
    let unquoted = play_script(&RIDES.replace("value=start", "value=two more words")).unwrap_err();
    assert_eq!(unquoted.message, "A value with a space in it needs quotes. Write `value=\"two more words\"`.");
    let endless = play_script(&format!("{RIDES}\ntraffic taxi-app rate=5\nwait 100000s")).unwrap_err();
    assert!(endless.message.starts_with("This traffic runs too long for a figure."), "{endless:?}");
    assert!(play_script(&"#".repeat(70_000)).unwrap_err().message.contains("64 KiB"));
}

#[test]
fn commands_in_prose_take_the_authors_names_and_keep_to_the_limits() {
    let Figure { run, pictures, .. } = figure(RIDES, |it| it.names = "broker 1=London, broker 3=Paris".into()).unwrap();
    let read = |text| read_commands(text, &run, run.len(), &pictures[0].cast);
    assert_eq!(read("cut London-Paris; send taxi-app value=\"a; b\""), read("cut 1-3\nsend taxi-app value=\"a; b\""));
    assert_eq!(read("crash Paris; wait 1s").map(|statements| statements.len()), Ok(2));
    assert_eq!(read("crash Paris; crash Paris").unwrap_err(), "Nothing happened: Paris isn't running.");
    assert!(read("explode Paris").is_err() && read(" ; ").is_err());
    assert!(read("traffic taxi-app rate=5; wait 100000s").unwrap_err().contains("too long"));
}
