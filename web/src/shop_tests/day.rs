//! Opening day passes right code, and blames the part that is wrong.

use std::sync::Arc;

use kafka_lab_content::shop::{Chapter, OpeningDay};
use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::{Ensemble, Harm, Judgement};
use kafka_lab_parts::round::{Answer, has_round, with_names};
use kafka_lab_parts::{describe, naive_version};

use super::{assert_played_whole, finish, first_levels, parts_file};
use crate::content_tests::file;
use crate::round_tests::harm::{answers_near_kafkas, harm_marks};
use crate::stage_tests::assert_clip_fits;
use page_day::clips::clip;
use page_day::state::{Act, Judged};
use web_shop::lineup::{Author, Lineup};

fn chapters() -> Vec<Chapter> {
    file::<OpeningDay>(OpeningDay::FILE).chapters
}

fn judge(chapter: &Chapter, lineup: &Lineup) -> Judgement {
    let mut ensemble = Ensemble::new(&chapter.script.script(), &chapter.tested_parts(), &lineup.compile().unwrap());
    finish(|| ensemble.step())
}

fn first_failure(lineup: &Lineup) -> Option<(Chapter, Judgement)> {
    chapters().into_iter().map(|it| (it.clone(), judge(&it, lineup))).find(|(_, judgement)| judgement.harm.is_some())
}

fn blamed(lineup: &Lineup) -> Vec<Part> {
    first_failure(lineup).expect("a failure").1.blamed
}

fn references_with(changes: &[(Part, &str)]) -> Lineup {
    let mut lineup = Lineup::default();
    let references = Part::ALL.map(|part| (part, describe(part).reference));
    references.iter().chain(changes).for_each(|(part, source)| lineup.set(*part, Author::Learner, source));
    lineup
}

fn function(part: Part, body: &str) -> String {
    format!("fn {}({}) {{ {body} }}", part.name(), part.parameters().join(", "))
}

/// Ten right parts that differ from Kafka's. Each `round` takes the next variant of every part.
fn right_variants(round: usize) -> Lineup {
    let mut lineup = Lineup::default();
    for block in parts_file("tests/solutions/variants.txt").split("\n\n").filter_map(|it| it.strip_prefix("right ")) {
        let part = Part::named(block.lines().next().unwrap()).unwrap();
        let line = block.lines().skip(1).cycle().nth(round).unwrap();
        let edited = line.split_once(" ⇒ ").map(|(old, new)| describe(part).reference.replacen(old, new, 1));
        lineup.set(part, Author::Learner, &edited.unwrap_or_else(|| function(part, line)));
    }
    assert_eq!(lineup.own_count(), Part::ALL.len());
    lineup
}

#[test]
fn right_code_gets_through_the_day_and_each_chapter_stops_once() {
    for lineup in
        [Lineup::default(), references_with(&[]), first_levels()].into_iter().chain((0..4).map(right_variants))
    {
        for chapter in chapters() {
            let judgement = judge(&chapter, &lineup);
            assert!(judgement.harm.is_none(), "{}: {:?} {:?}", chapter.time, judgement.blamed, judgement.harm);
            assert_played_whole(&chapter.script, &judgement.run);
            assert!(Judged::new(&chapter, judgement).stop.is_some(), "{}", chapter.time);
        }
    }
}

#[test]
fn each_planted_bug_is_blamed_in_its_own_chapter_and_its_picture_shows_the_harm() {
    let no_minimum =
        function(Part::HandleWrite, r#"if acks == 1 || high_watermark > last_offset { "ack" } else { "wait" }"#);
    let early_cut =
        function(Part::TruncateTo, "if reply == () { high_watermark } else { min(log_end, reply.end_offset) }");
    let first_tries = Part::ALL.map(|part| (part, naive_version(part)));
    let mut report = String::new();
    for (part, source) in
        first_tries.into_iter().chain([(Part::HandleWrite, &*no_minimum), (Part::TruncateTo, &early_cut)])
    {
        let (chapter, judgement) = first_failure(&references_with(&[(part, source)])).expect(source);
        assert_eq!(judgement.blamed, [part]);
        assert!(chapter.tested_parts().contains(&part), "{part:?} fails at {}", chapter.time);
        let result = web_shop::inspector::result_of(&judgement.decision().unwrap());
        let harm = with_names(&judgement.harm.as_ref().unwrap().text);
        let shown = assert_clip_fits(&clip(&chapter, &Judged::new(&chapter, judgement), Act::After));
        report += &format!("{} {}\n  {harm}\n  {result}\n  drawn: {}\n", chapter.time, part.name(), shown.join(" | "));
    }
    expect_test::expect_file!["first_tries.txt"].assert_eq(&report);
}

#[test]
fn the_day_can_be_passed_by_hand_and_a_harmful_decision_is_blamed() {
    let (lineup, mut decided) = (Lineup::default(), Vec::new());
    for chapter in chapters() {
        let judged = Judged::new(&chapter, judge(&chapter, &lineup));
        [Act::Before, Act::After].into_iter().for_each(|act| _ = assert_clip_fits(&clip(&chapter, &judged, act)));
        assert_eq!(harm_marks(&clip(&chapter, &judged, Act::After)), [""; 0], "{}", chapter.time);
        let Some(stop) = judged.stop.filter(|stop| has_round(stop.board.part())) else { continue };
        crate::round_tests::assert_board_fits(&stop.board);
        let play = |answer: &Answer| {
            let (script, code, hand) = (chapter.script.script(), lineup.compile().unwrap(), stop.hand(answer));
            let mut ensemble = Ensemble::with_hand(&script, &chapter.tested_parts(), &code, Some(Arc::new(hand)));
            finish(|| ensemble.step())
        };
        let (part, mut failures) = (stop.board.part(), 0);
        // An assignment has two dozen near misses.
        for answer in
            answers_near_kafkas(&stop.board).iter().take(if part == Part::AssignPartitions { 3 } else { usize::MAX })
        {
            let judgement = play(answer);
            let (is_harmful, context) = (judgement.harm.is_some(), format!("{} {answer:?}", chapter.time));
            assert!(!is_harmful || *answer != stop.board.kafka_answer(), "{context}");
            assert_eq!(judgement.blamed, if is_harmful { vec![part] } else { Vec::new() }, "{context}");
            let in_a_round = Harm::of_promise(&judgement.run, part);
            assert_eq!(in_a_round.is_some(), is_harmful, "{context}");
            let clip = clip(&chapter, &Judged::new(&chapter, judgement), Act::After);
            assert_clip_fits(&clip);
            assert_eq!(harm_marks(&clip).is_empty(), !is_harmful, "{context}");
            failures += usize::from(is_harmful);
        }
        assert!(failures > 0, "{}", chapter.time);
        decided.push(stop.board.part());
    }
    decided.sort();
    assert_eq!(decided, Vec::from_iter(Part::ALL.into_iter().filter(|part| has_round(*part))));
}

#[test]
fn wrong_parts_are_found_one_after_the_other() {
    let mut lineup = references_with(&Part::ALL.map(|part| (part, naive_version(part))));
    for chapter in chapters() {
        while let Judgement { harm: Some(_), blamed, .. } = judge(&chapter, &lineup) {
            let [part] = blamed[..] else { panic!("{blamed:?}") };
            assert_eq!(lineup.source(part), Some(naive_version(part)));
            lineup.set(part, Author::Learner, describe(part).reference);
        }
    }
    assert_eq!(lineup, references_with(&[]));
}

#[test]
fn a_part_that_only_differs_is_never_blamed() {
    for part in [Part::HighWatermark, Part::HandleWrite, Part::TruncateTo, Part::AssignPartitions] {
        let mut lineup = right_variants(0);
        lineup.set(part, Author::Learner, naive_version(part));
        assert_eq!(blamed(&lineup), [part]);
    }
}

#[test]
fn parts_that_only_fail_together_are_both_named() {
    // In this chapter, only the other election makes broker 3 lead.
    let chapter = chapters().into_iter().find(|it| it.tested_parts().contains(&Part::HighWatermark)).unwrap();
    let stuck = "{ if followers.all(|it| it.id != 3) { return current; }";
    let mut lineup = right_variants(0);
    lineup.set(Part::HighWatermark, Author::Learner, &describe(Part::HighWatermark).reference.replacen('{', stuck, 1));
    assert_eq!(judge(&chapter, &lineup).blamed, [Part::HighWatermark, Part::ChooseLeader]);
}

#[test]
fn code_that_does_nothing_or_never_ends_is_blamed() {
    let idle = ["()", "0", "0", "current", "()", "\"wait\"", "true", "log_end", "members.map(|m| [])", "\"duplicate\""];
    for (part, idle) in Part::ALL.into_iter().zip(idle) {
        for body in [idle, "loop {}"] {
            let lineup = references_with(&[(part, &function(part, body))]);
            let chapter = chapters().into_iter().find(|it| it.tested_parts().contains(&part)).unwrap();
            let judgement = judge(&chapter, &lineup);
            assert_eq!(judgement.blamed, [part], "{body}");
            let caption = judgement.harm.unwrap().text;
            assert_eq!(caption.starts_with("A call of"), body != idle, "{caption}");
        }
    }
}
