//! Opening day passes right code, and blames the part that is wrong.

use kafka_lab_content::shop::{Chapter, OpeningDay};
use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::{Ensemble, Judgement};
use kafka_lab_parts::{describe, naive_version};

use super::{assert_legible, assert_played_whole, finish, first_levels, parts_file, real_seconds};
use crate::content_tests::file;
use web_drawing::kit::badge::Kind;
use web_shop::lineup::{Author, Lineup};
use web_shop::replay::{Replay, Scope};

fn chapters() -> Vec<Chapter> {
    file::<OpeningDay>(OpeningDay::FILE).chapters
}

fn judge(chapter: &Chapter, lineup: &Lineup) -> Judgement {
    let mut ensemble = Ensemble::new(&chapter.script.scenario(), &chapter.tested_parts(), &lineup.compile().unwrap());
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
fn right_code_gets_through_a_day_of_about_three_minutes() {
    for lineup in
        [Lineup::default(), references_with(&[]), first_levels()].into_iter().chain((0..4).map(right_variants))
    {
        let mut seconds = 0.0;
        for chapter in chapters() {
            let judgement = judge(&chapter, &lineup);
            assert!(judgement.harm.is_none(), "{}: {:?} {:?}", chapter.time, judgement.blamed, judgement.harm);
            assert_played_whole(&chapter.script, &judgement.run);
            seconds += real_seconds(&Replay::new(&chapter.script, judgement, lineup.clone(), Scope::WHOLE).0);
        }
        assert!((135.0..210.0).contains(&seconds), "{seconds}");
    }
}

#[test]
fn each_first_try_is_blamed_in_its_own_chapter_and_marked_in_the_picture() {
    let mut report = String::new();
    for part in Part::ALL {
        let lineup = references_with(&[(part, naive_version(part))]);
        let (chapter, judgement) = first_failure(&lineup).unwrap_or_else(|| panic!("{part:?} passes"));
        assert_eq!(judgement.blamed, [part]);
        assert!(chapter.tested_parts().contains(&part), "{part:?} fails at {}", chapter.time);
        let result = web_shop::inspector::result_of(&judgement.decision().unwrap());
        let (replay, mut runs) = Replay::new(&chapter.script, judgement, lineup, Scope::WHOLE);
        let picture = replay.picture(&mut runs, replay.end_ms);
        assert_legible(&picture);
        let faulty = picture.pins.iter().find(|pin| pin.badge.kind == Kind::Faulty).unwrap();
        let host = picture.frame.state.nodes().find(|node| Some(node.entity) == faulty.host).unwrap();
        let (lost, twice) = (picture.counts.lost, picture.counts.duplicated);
        let heading = format!("{} {} on {}, {lost} lost, {twice} twice", chapter.time, faulty.badge.text, host.name);
        report.extend([&heading, "\n  ", &picture.frame.caption, "\n  ", &result, "\n"]);
    }
    expect_test::expect_file!["first_tries.txt"].assert_eq(&report);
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
            let (replay, mut runs) = Replay::new(&chapter.script, judgement, lineup, Scope::WHOLE);
            let caption = replay.picture(&mut runs, replay.end_ms).frame.caption.clone();
            assert_eq!(caption.starts_with("A call of"), body != idle, "{caption}");
        }
    }
}
