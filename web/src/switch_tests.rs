//! Scenes 07 and 08 under each of their switches.

use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::close_up::{CloseUp, Content, EntryState, Fence, Progress, Switch};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::actions::Action;
use kafka_lab_play::experiment::Experiment;
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{Consumer, Process};

use crate::content_tests::file;
use web_drawing::pictures::close_up::assert_legible;
use web_platform::content::SceneText;

/// The picture at the end of a step, after these switches have been pressed.
fn replay(scene: &SceneText, story: &Run, step: &str, switches: &[Switch]) -> CloseUp {
    let picture = scene.beats.iter().find(|it| it.id == step).unwrap().pictures.last().unwrap();
    let mut run = story.resume(&story.script_to(picture.moments.end).0);
    for switch in switches {
        let shared = Script::parse_saved(&switch.replay(&run, run.len()).to_string());
        assert_eq!(shared.problems, []);
        run = Run::play(&shared.script);
    }
    let close_up = picture.close_up(&mut FoldedRun::new(Arc::new(run)), usize::MAX, None).unwrap();
    assert_legible(&close_up);
    close_up
}

#[test]
fn each_trouble_gets_through_without_its_own_fence_and_only_then() {
    let scene: SceneText = file("08.bin");
    let story = Run::play(&Script::parse(&scene.script).script);
    for (own, (step, key)) in
        Fence::ALL.into_iter().zip([("sequence", "ada"), ("zombie", "dee"), ("generation", "eve")])
    {
        for removed in [None].into_iter().chain(Fence::ALL.map(Some)) {
            let close_up = replay(&scene, &story, step, removed.map(Switch::Fence).as_slice());
            let Content::Fences(fences) = &close_up.content else { panic!("{step} has another view") };
            let counted = fences.output.entries.iter().filter(|it| it.key == key && it.state != EntryState::Aborted);
            let expected = &[EntryState::Counts, EntryState::Twice][..=usize::from(removed == Some(own))];
            assert_eq!(Vec::from_iter(counted.map(|it| it.state)), expected, "{}", close_up.describe());
            let checks = fences.gates.iter().filter_map(|it| Some((it.fence, it.check.as_ref()?.has_passed)));
            assert_eq!(Vec::from_iter(checks), [(own, removed == Some(own))], "{}", close_up.describe());
        }
        let claim = format!("without the {}, {key} gets two receipts.", own.name());
        assert!(include_str!("../content/08/prose.md").to_lowercase().contains(&claim));
    }
    let off_and_on = [Switch::Fence(Fence::Epoch); 2];
    assert_eq!(replay(&scene, &story, "fences", &off_and_on), replay(&scene, &story, "fences", &[]));
}

#[test]
fn a_third_member_revokes_six_partitions_eagerly_and_two_otherwise() {
    let scene: SceneText = file("07.bin");
    let story = Run::play(&Script::parse(&scene.script).script);
    for step in ["eager", "cooperative", "protocol"] {
        for (switch, revoked, rounds) in
            [(Switch::Eager, 6, 1), (Switch::Cooperative, 2, 2), (Switch::ConsumerProtocol, 2, 0)]
        {
            let close_up = replay(&scene, &story, step, &[switch]);
            let Content::Rebalance(group) = &close_up.content else { panic!("{step} has another view") };
            let paused = group.lanes.iter().filter(|lane| !lane.gaps.is_empty()).count();
            let is_settled = group.lanes.iter().all(|lane| lane.reader.is_some());
            assert_eq!(
                (paused, group.rounds.len(), is_settled),
                (revoked, rounds, true),
                "{step}\n{}",
                close_up.describe()
            );
        }
    }
}

#[test]
fn the_learners_own_payment_gets_one_receipt_wherever_billing_can_work() {
    let scene: SceneText = file("08.bin");
    let (story, mut served) = (Run::play(&Script::parse(&scene.script).script), 0);
    let typed = story.script().parse_insertion(story.end().names(), "send p9 topic=payments key=tom value=10");
    let pay = Action { commands: typed.script.commands().cloned().collect(), ..Action::on("", "", Vec::new()) };
    for picture in scene.beats.iter().filter(|it| !it.is_deeper).flat_map(|it| &it.pictures) {
        let world = story.world_at(picture.moments.end);
        let can_work = |reader: &Consumer| {
            let writer = reader.handler().and_then(|it| it.settings.producer).map(Endpoint::from);
            world.process(reader.id.into()) == Process::Up
                && world.places(reader.id).next().is_some()
                && world.network.held.keys().all(|link| Some(link.from) != writer)
        };
        if !world.consumers.values().any(can_work) {
            continue;
        }
        let run = Experiment::begin(&story, picture.moments.end, &pay).settle().run;
        let close_up = picture.close_up(&mut FoldedRun::new(run), usize::MAX, None).unwrap();
        let Content::Fences(fences) = &close_up.content else { panic!("{picture:?} has another view") };
        let receipts = fences.output.entries.iter().filter(|it| it.state == EntryState::Counts).map(|it| &it.key);
        assert!(receipts.eq(fences.input.entries.iter().map(|it| &it.key)), "{}", close_up.describe());
        assert_eq!(fences.committed, fences.input.entries.len() as i64, "{}", close_up.describe());
        served += 1;
    }
    assert!(served >= 15, "{served}");
}

#[test]
fn a_payment_during_the_storys_own_write_repeats_no_receipt() {
    let scene: SceneText = file("08.bin");
    let (story, picture) = (Run::play(&Script::parse(&scene.script).script), scene.beats[1].pictures.last().unwrap());
    let typed = story.script().parse_insertion(story.end().names(), "send p9 topic=payments key=zoe value=10");
    let pay = Action { commands: typed.script.commands().cloned().collect(), ..Action::on("", "", Vec::new()) };
    let mut lines = story.executed().iter().filter(|line| picture.moments.contains(&line.to));
    let sent = lines.find(|line| matches!(line.line.command.unscoped(), Command::Send { .. })).unwrap().to;
    let run = Experiment::begin(&story, sent, &pay).settle().run;
    let shown = picture.close_up(&mut FoldedRun::new(run), usize::MAX, None).unwrap().describe();
    assert!(shown.ends_with("can get: tom, ada, bo, zoe."), "{shown}");
}

#[test]
fn a_duplicate_travels_to_the_wall_and_is_acknowledged_there() {
    let scene: SceneText = file("08.bin");
    let mut folded = FoldedRun::new(Arc::new(Run::play(&Script::parse(&scene.script).script)));
    let picture = scene.beats[0].pictures.last().unwrap();
    let mut stages = Vec::from_iter((picture.step_start..=picture.moments.end).filter_map(|moment| {
        let Content::Fences(fences) = picture.close_up(&mut folded, moment, None)?.content else { return None };
        fences.programs[0].requests.last().map(|it| (it.progress, it.reply))
    }));
    stages.dedup();
    let (way, stopped) = ([(Progress::Sent, None), (Progress::Arrived, None)], Progress::Stopped(Fence::Sequence));
    let first =
        [None, Some((true, Progress::Sent)), Some((true, Progress::Lost))].map(|reply| (Progress::Handled, reply));
    let retry = [Progress::Sent, Progress::Arrived].map(|reply| (stopped, Some((true, reply))));
    assert_eq!(stages, [&way[..], &first, &way, &retry].concat());
}
