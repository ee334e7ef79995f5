//! Checks each scene's "Build it" against its main steps, its levels and its hints.

use kafka_lab_parts::attack::{Attack, Level, Verdict};
use kafka_lab_parts::{Code, Part, satisfies};

use crate::content_tests::file;
use web_platform::content::{Block, Inline, LevelText, PracticeText, SceneText};

/// Each part as its scene's main steps describe it, and the words that it rests on.
const TAUGHT: [(Part, &str, &[&str]); 10] = [
    (
        Part::ApplyRecord,
        "if amount != () { (balance ?? 0) + amount }",
        &["adds its amount to the account's balance, which starts at 0", "no amount would close the account"],
    ),
    (
        Part::SegmentsToDelete,
        "segments.filter(|s| s.newest_age_ms > retention_ms).len()",
        &["If even the newest record in it is more than two days old, the file is deleted"],
    ),
    (
        Part::PartitionForKey,
        "(hash & 0x7fffffff) % partitions",
        &["clears its sign bit", "The remainder is the partition number"],
    ),
    (
        Part::HighWatermark,
        "if isr_size < min_isr { return current; }
         let ends = followers.filter(|f| f.in_sync).map(|f| f.log_end) + [leader_end];
         max(current, ends.min())",
        &["the smallest log end offset that the in-sync", "never moves it backwards", "Below that minimum, the high"],
    ),
    (
        Part::ChooseLeader,
        "replicas.find(|id| id in isr && id in live)",
        &[
            "Every in-sync replica has every committed record",
            "the first in the list that is alive",
            "it waits for one",
        ],
    ),
    (
        Part::HandleWrite,
        r#"if acks == 1 { "ack" }
           else if !appended && isr_size < min_isr { "reject" }
           else if high_watermark > last_offset { "ack" }
           else { "wait" }"#,
        &["replies as soon as", "Below the minimum, the leader refuses", "until every in-sync replica has"],
    ),
    (
        Part::KeepRecord,
        "let horizon = record.delete_horizon_ms ?? now_ms + 1;
         record.offset == latest_offset && !(record.is_tombstone && now_ms >= horizon)",
        &["removed once a later one has the same key", "starting from this cleaning", "past its horizon"],
    ),
    (
        Part::TruncateTo,
        "if reply == () { log_end } else { reply.end_offset }",
        &["keeps everything, asks where its last epoch ended, and cuts there"],
    ),
    (
        Part::AssignPartitions,
        "let share = partitions / members.len();
         let lists = members.map(|m| m.owned.extract(0, share));
         for p in 0..partitions {
           for i in 0..lists.len() {
             if lists[i].len() < share && !lists.some(|list| p in list) { lists[i].push(p); }
           }
         }
         lists",
        &["partitions to just one member", "the shares as equal as possible", "and keep the rest"],
    ),
    (
        Part::CheckBatch,
        r#"if producer == () { return "append"; }
           if batch.epoch < producer.epoch { return "fence"; }
           if batch.epoch == producer.epoch && batch.first_sequence == producer.last_sequence { return "duplicate"; }
           "append""#,
        &["recognises this batch", "start again at 0", "epoch is too old"],
    ),
];

fn levels(part: Part) -> Vec<(Level, LevelText)> {
    let practice: PracticeText = file(&format!("{}-practice.bin", part.scene()));
    let texts = practice.build.expect("the scene has an exercise").levels;
    [Level::Taught, Level::Whole].into_iter().skip(2 - texts.len()).zip(texts).collect()
}

fn attack(level: Level, part: Part, source: &str) -> Verdict {
    Attack::at_level(level, part, &Code::compile_part(part, source).expect(source)).finish()
}

fn is_refuted(level: Level, part: Part, source: &str) -> bool {
    matches!(attack(level, part, source), Verdict::Refuted(_))
}

fn assert_passes(level: Level, part: Part, source: &str) {
    match attack(level, part, source) {
        Verdict::Passed(_) => {}
        Verdict::Refuted(refutation) => panic!("{}\n{}\n{source}", refutation.harm, refutation.script),
        Verdict::CannotRun(failure) => panic!("{failure:?}\n{source}"),
    }
}

fn main_prose(slug: &str) -> String {
    let scene: SceneText = file(&format!("{slug}.bin"));
    let pieces = scene.beats.iter().filter(|step| !step.is_deeper).flat_map(|step| step.text.iter().chain(&step.after));
    let paragraphs = pieces.flat_map(|piece| &piece.blocks).map(|block| match block {
        Block::Paragraph(spans) => Inline::plain(spans),
        Block::List(items) => Inline::plain(&items.concat()),
    });
    paragraphs.collect::<String>().replace('’', "'")
}

/// The solution with each one of its lines replaced by a wrong one.
fn near_misses(level: &LevelText) -> Vec<String> {
    let right = level.lines.picks(&level.solution.code).expect("the solution can be chosen");
    let wrong_picks = level.lines.choices.iter().enumerate().flat_map(|(gap, choice)| {
        let right = &right;
        (0..choice.lines.len()).filter(move |pick| *pick != right[gap]).map(move |pick| {
            let mut picks = right.clone();
            picks[gap] = pick;
            picks
        })
    });
    let code = |picks: Vec<usize>| {
        let source = level.lines.code(&picks);
        assert_eq!(level.lines.picks(&source), Some(picks));
        source
    };
    wrong_picks.map(code).collect()
}

#[test]
fn what_the_main_steps_teach_passes_the_first_level() {
    for (part, body, quotes) in TAUGHT {
        let prose = main_prose(part.scene());
        for quote in quotes {
            assert!(prose.contains(quote), "{}: the main steps don't say `{quote}`", part.scene());
        }
        let source = format!("fn {}({}) {{ {body} }}", part.name(), part.parameters().join(", "));
        let levels = levels(part);
        assert_passes(levels[0].0, part, &source);
        assert!(levels.len() == 1 || is_refuted(Level::Whole, part, &source), "{} needs no level two", part.scene());
    }
}

#[test]
fn each_level_refutes_its_starting_points_and_passes_its_solution() {
    for part in Part::ALL {
        for (level, text) in levels(part) {
            for source in text.starts.iter().map(|start| start.code.clone()).chain([text.lines.code(&[])]) {
                assert!(is_refuted(level, part, &source), "{source}");
                assert!(level == Level::Whole || is_refuted(Level::Whole, part, &source), "{source}");
            }
            assert_passes(level, part, &text.solution.code);
            for source in near_misses(&text) {
                assert!(Code::compile_part(part, &source).is_ok(), "{source}");
                assert!(level == Level::Whole || is_refuted(level, part, &source), "{source}");
            }
        }
    }
}

#[test]
fn level_two_starts_from_the_solution_of_level_one() {
    for part in Part::ALL {
        if let [(_, first), (_, second)] = &levels(part)[..] {
            assert_eq!(first.solution.code, second.starts[0].code);
            assert_passes(Level::Taught, part, &second.lines.code(&[]));
        }
    }
}

#[test]
fn every_wrong_version_has_a_hint_and_the_solution_has_none() {
    let mut misjudged = Vec::new();
    for (_, text) in Part::ALL.into_iter().flat_map(levels) {
        let needs_hint = |source: &String| text.hints.iter().any(|hint| !satisfies(source, &hint.unless));
        let wrong = text.starts.iter().map(|start| start.code.clone()).chain(near_misses(&text));
        misjudged.extend(wrong.filter(|source| !needs_hint(source)));
        let unmet = text.hints.iter().filter(|hint| !satisfies(&text.solution.code, &hint.unless));
        misjudged.extend(unmet.map(|hint| hint.unless.clone()));
    }
    assert!(misjudged.is_empty(), "{}", misjudged.join("\n"));
}

#[test]
fn a_hint_skips_what_is_already_right() {
    let (_, level) = levels(Part::TruncateTo).remove(1);
    let hint = level.hints.iter().find(|hint| !satisfies(&level.starts[0].code, &hint.unless)).unwrap();
    assert!(Inline::plain(&hint.text).starts_with("If the reply names an earlier epoch"));
}

#[test]
fn a_failure_points_at_the_first_mistake_and_not_at_its_consequence() {
    let source = r#"fn check_batch(batch, producer) {
        if producer == () { return "append"; }
        if batch.epoch < producer.epoch { return "fence"; }
        if batch.epoch > producer.epoch { return "append"; }
        if batch.first_sequence <= producer.last_sequence { return "duplicate"; }
        if batch.first_sequence > producer.last_sequence + 1 { return "out of order"; }
        "append"
    }"#;
    let Verdict::Refuted(refutation) = attack(Level::Whole, Part::CheckBatch, source) else { panic!("it passed") };
    let call = refutation.decision.unwrap();
    assert_eq!(call.answer.as_ref().unwrap().as_str(), Some("append"), "{call:?}");
    assert_eq!(call.question.kafka_answer().as_str(), Some("out of order"));
}
