use kafka_lab_play::link::write_document;

use super::{BYTES_MAX, Document, EXAMPLE, GoalLine, Runs};
use crate::model::{Block, Inline};
use crate::pacing::beat::{Beat, Moment};
use crate::pacing::clock::Schedule;
use crate::picture::{Pacing, View};

fn example() -> Document {
    Document(EXAMPLE.to_owned())
}

fn plain(blocks: &[Block]) -> String {
    let text = |block: &Block| match block {
        Block::Paragraph(spans) => Inline::plain(spans),
        Block::List(items) => Inline::plain(&items.concat()),
    };
    blocks.iter().map(text).collect()
}

#[test]
fn the_guides_example_compiles_with_numbers_from_its_run() {
    assert!(include_str!("../../../../docs/lesson-format.md").contains(EXAMPLE));
    let text = example().compile(&mut Runs::default()).unwrap().text;
    assert_eq!(plain(&text.beats[0].text[0].blocks), "Every order is stored on 3 brokers.");
    let views: Vec<_> = text.beats.iter().map(|beat| beat.pictures[0].view).collect();
    assert_eq!(views, [View::Cluster, View::Cluster, View::Logs]);
    assert_eq!((text.slug.as_str(), text.parts.len()), ("lesson-failover", 1));
}

#[test]
fn a_because_that_matches_no_sentence_only_gets_a_warning() {
    let quoting =
        |words: &str| Document(EXAMPLE.replacen("\nsubject = ", &format!("\nbecause = \"{words}\"\nsubject = "), 1));
    let (stale, plain) = (quoting("An old sentence"), example().compile(&mut Runs::default()).unwrap());
    let scene = stale.compile(&mut Runs::default()).unwrap();
    assert_eq!((&scene.text.beats, &scene.practice), (&plain.text.beats, &plain.practice));
    let [warning] = &stale.warnings(&scene)[..] else { panic!("{:?}", scene.warnings) };
    assert!(warning.message.starts_with("No sentence of the story contains `An old sentence`"), "{warning}");
    assert_eq!(stale.0.lines().nth(warning.line.unwrap() - 1), Some("because = \"An old sentence\""));
    assert_eq!(quoting("Broker").compile(&mut Runs::default()).unwrap().warnings, [""; 0]);
}

#[test]
fn a_script_without_a_version_is_of_version_1_only_in_a_lesson_of_format_1() {
    let replicas = |format: u32| {
        let document = Document(format!(
            "kafka-lab lesson {format}\nid a\n=== scene.toml\ntitle = 'A'\n=== script.lab\ncluster brokers=3\n\
             mark one\nwait 1s\n=== prose.md\n## One {{#one}}\n\n[](=isr)\n"
        ));
        plain(&document.compile(&mut Runs::default()).unwrap().text.beats[0].text[0].blocks)
    };
    assert_eq!([replicas(1), replicas(2)], ["3", "1"]);
}

#[test]
fn the_time_in_a_question_follows_its_script() {
    let compile = |text: &str| Document(text.to_owned()).compile(&mut Runs::default()).unwrap();
    let question = |text: &str| Inline::plain(&compile(text).text.beats[1].ask.as_ref().unwrap().question);
    let sooner = EXAMPLE.replacen("wait 12s\n\nmark after\nwait 3s", "wait 2s\n\nmark after\nwait 13s", 1);
    assert!(question(EXAMPLE).ends_with("12 seconds from now?") && question(&sooner).ends_with(" 2 seconds from now?"));

    let stale = compile(&sooner.replace("[](=delay)", "12 seconds"));
    assert!(matches!(&stale.warnings[..], [warning] if warning.contains("after 2 seconds")), "{:?}", stale.warnings);
    assert_eq!(compile(&EXAMPLE.replace("[](=delay)", "12 seconds")).warnings, [""; 0]);
}

#[test]
fn answers_to_a_question_only_outlast_edits_that_leave_it_alone() {
    let id = |text: &str| Document(text.to_owned()).compile(&mut Runs::default()).unwrap().text.beats[1].answer_id();
    assert_eq!(id(&EXAMPLE.replace("Three copies", "Copies")), id(EXAMPLE));
    assert_ne!(id(&EXAMPLE.replace("How many replicas", "How many copies")), id(EXAMPLE));
    assert_ne!(id(&EXAMPLE.replacen("crash 1\n", "crash 1\ncrash 2\n", 1)), id(EXAMPLE));
}

#[test]
fn a_link_and_a_file_from_windows_give_the_same_lesson() {
    let windows = format!("\u{feff}{}", EXAMPLE.replace('\n', "\r\n"));
    assert_eq!(Document::from_file(&windows), Ok(example()));
    assert_eq!(Document::from_slug(&example().to_slug()), Ok(example()));
}

#[test]
fn unreadable_links_say_why() {
    let (slug, packed) = (example().to_slug(), |text: &str| format!("lesson-failover.{}", write_document(text)));
    for (slug, expected) in [
        (slug[..slug.len() / 2].to_owned(), "damaged or cut off"),
        (slug.replace("failover", "other"), "damaged or cut off"),
        (slug.replace(".2.", ".99."), "later version"),
        (packed(&EXAMPLE.replace("lesson 2", "lesson 3")), "later version"),
        (packed("hello"), "isn't a lesson"),
        (packed(&"a".repeat(BYTES_MAX + 1)), "64 KiB"),
        (packed(&"a".repeat(8 << 20)), "64 KiB"),
    ] {
        let message = Document::from_slug(&slug).unwrap_err().message;
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn a_mistake_is_reported_at_its_line() {
    let (mut runs, mut failures) = (Runs::at_most(30_000), Vec::new());
    for (old, new, expected) in [
        ("id failover", "id <b>", "letters, digits"),
        ("=== practice.md", "=== notes.md", "Expected scene.toml"),
        ("lead =", "laed =", "Unknown field"),
        ("subject = \"isr", "subject = \"irs", "isn't a quantity"),
        ("isr@orders-0\"", "isr@orders-9\"", "no value"),
        ("at = \"crashed\"", "event = { kind = \"nothing\" }", "only for the course"),
        ("at = \"crashed", "at = \"nowhere", "no mark"),
        ("partition = \"orders-0", "partition = \"orders-7", "no partition"),
        ("producer checkout", "prodcuer checkout", "did you mean"),
        ("crash 1", "crash 9", "refuses"),
        ("wait 3s", "wait 3600s", "stop the traffic"),
        ("wait 3s", "wait 870s", "reaches the limit"),
        ("keys=20", "bytes=5000", "4000 bytes"),
        ("brokers=3", "brokers=3 num.partitions=999", "100 partitions"),
        ("partitions=2", "partitions=101", "100 partitions"),
        ("{#healthy}", "{#well}", "mark well"),
        ("## Three copies {#healthy}", "# Three copies!", "heading"),
        ("[](=lost)", "[](=log-end.x)", "isn't a quantity"),
        ("*fenced*", "[x](javascript:alert(1))", "can't be linked"),
        ("*fenced*", "![x](picture.png)", "Images"),
        ("orders-0 = 3", "orders-0 = 4", "doesn't reach"),
        ("orders-0 = 3", "orders-0 > 0", "before the learner"),
        ("orders-0 = 3", "orders-0 is 3", "condition"),
        ("orders-0 = 3", "orders-0 = five", "whole number"),
        ("start 1", "strat 1", "did you mean"),
    ] {
        let text = EXAMPLE.replacen(old, new, 1);
        let line = text.lines().position(|line| line.contains(new)).map(|index| index + 1);
        let problem = Document(text).compile(&mut runs).err();
        if !problem.as_ref().is_some_and(|problem| problem.line == line && problem.message.contains(expected)) {
            failures.push(format!("{new} at {line:?}: {problem:?}"));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn the_forms_build_a_lesson_and_take_it_apart_again() {
    let mut document = Document::new("a", "Title", example().setup());
    document.add_step("wait 1s");
    let (before, step) = (document.clone(), document.add_step("crash 1\nwait 12s"));
    document.update_step(&step, &|it| (it.subject, it.prose.question) = ("leader@orders-1".into(), "Who?".into()));
    let challenge = document.add_challenge("start 1\nwait 10s");
    let goal = GoalLine { condition: "isr@orders-1 >= 3".into(), ..GoalLine::default() };
    document.update_challenge(&challenge, &|it| it.goals.push(goal.clone()));
    let scene = document.compile(&mut Runs::default()).unwrap();
    assert_eq!(scene.text.beats[1].ask.as_ref().unwrap().at, "step-2-acted");
    let says = Inline::plain(&scene.practice.unwrap().challenges[0].goal[0].says);
    assert!(says.starts_with("Number of in-sync replicas of orders-1 must be at least 3"), "{says}");
    document.remove_challenge(&challenge);
    document.remove_step(&step);
    assert_eq!(document.compile(&mut Runs::default()), Ok(before.compile(&mut Runs::default()).unwrap()));
}

#[test]
fn typed_text_stays_text_and_the_rest_of_the_source_is_kept() {
    let typed = "<script>x</script>\n\n## No step {#x}\n> No question\n---\n=== script.lab\nList<String>";
    let mut document = Document(EXAMPLE.replace("[ask.crash]", "# A comment\n[ask.crash]"));
    document.update_step("crash", &|step| step.prose.text = typed.to_owned());
    document.set_setting("title", "\"Quotes\" \\ and <b>");
    assert_eq!(document.steps()[1].prose.text, typed);
    assert!(document.0.contains("# A comment") && document.0.contains("> - `3` A broker"));
    let text = document.compile(&mut Runs::default()).unwrap().text;
    let shown = plain(&text.beats[1].text[0].blocks);
    assert!(shown.starts_with("<script>x</script>") && shown.ends_with("List<String>"), "{shown}");
    assert_eq!((text.title.as_str(), text.beats.len()), ("\"Quotes\" \\ and <b>", 3));
}

#[test]
fn minutes_of_steady_traffic_play_in_seconds() {
    let mut document = Document::new("a", "Title", include_str!("../../../content/sandbox-shop.lab"));
    let (step, mut runs) = (document.add_step("crash 1\nwait 120s"), Runs::default());
    let (text, run) = (document.compile(&mut runs).unwrap().text, runs.play(document.script()).unwrap());
    let schedule = Schedule::of(Pacing::of(&text.beats).apply(&Beat::all(&run), &run), false);
    let played_ms = schedule.total_ms() - schedule.rest_ms(Moment(run.moment_of_mark(&step).unwrap()));
    assert!((5_000.0..20_000.0).contains(&played_ms), "{played_ms}");
}

#[test]
fn a_goal_can_be_about_a_consumer_that_the_solution_adds() {
    let text = EXAMPLE.replace("start 1", "consumer extra group.id=billing topic=orders");
    let text = text.replace("isr@orders-0 = 3", "owned extra = 2").replace("crash 1\nwait 12s", "");
    assert_eq!(Document(text).compile(&mut Runs::default()).err(), None);
}
