//! A name stands for one quantity, with one value, in the score, the picture, the caption and the goals.

use std::collections::BTreeSet;
use std::sync::Arc;

use kafka_lab_analysis::summary::Summary;
use kafka_lab_model::ids::{ConsumerIndex, Offset};
use kafka_lab_picture::close_up::Content;
use kafka_lab_picture::cluster::{Lesson, committed_lag, readable_replica};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_sim::world::{PartitionView, Process, World};
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Layout, View};
use web_lesson::score::{figures, has_score};
use web_platform::content::View as PictureView;

use super::findings::press;
use super::picture;
use super::trial::{Stop, Trial};

/// Everything that a learner can read after an action.
pub(super) fn texts(trial: &Trial, folded: &mut FoldedRun) -> Vec<String> {
    let stop @ Stop { run, picture, terms, .. } = &trial.next;
    let mut texts = vec![trial.report.caption.clone()];
    texts.extend(trial.report.list.iter().cloned());
    folded.follow(run);
    if has_score(picture) {
        let [before, now] = [picture.step_start, usize::MAX].map(|moment| {
            folded.seek(moment, |_| None);
            folded.summary().counts
        });
        texts.extend(figures(now, before, *terms).map(|figure| format!("{} {}", figure.value, figure.name)));
        texts.extend(trial.report.marks.iter().map(|(_, mark)| mark.clone()));
    }
    match picture.close_up(folded, run.len(), None) {
        // Its jobs wait for a worker, and it has no score.
        Some(close_up) if matches!(close_up.content, Content::Queue(_)) => {}
        Some(close_up) => {
            texts.extend(close_up.describe().lines().map(str::to_owned));
            if let Content::Rebalance(group) = &close_up.content {
                texts.extend(group.figures().map(|(value, name)| format!("{value} {name}")));
            }
        }
        None if picture.view == PictureView::Cluster => {
            let mut frame = folded.frame(run.end().tick, None);
            frame.adapt_to(Lesson::new(*terms, Vec::new()));
            texts.extend(frame.describe().lines().map(str::to_owned));
        }
        None => {
            let frame = picture::frame(stop);
            let shapes = layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &View::of_width(940.0)));
            texts.extend(shapes.iter().flat_map(|shape| shape.text_bounds()).map(|(text, _)| text.to_owned()));
        }
    }
    texts
}

/// The numbers that go by a name, as in "5 to read", "5 orders to read" and "lag 5".
fn values(texts: &[String], name: &str) -> BTreeSet<usize> {
    let mut values = BTreeSet::new();
    // In "billing 2: waiting for an order", the number is part of a name.
    for text in texts.iter().flat_map(|text| text.split(": waiting for ")) {
        let words = text.split([' ', ',', '.', ':']).filter(|word| !word.is_empty());
        let is_unit = |word: &&str| ["record", "order", "still"].contains(&word.trim_end_matches('s'));
        let words: Vec<_> = words.filter(|word| !is_unit(word)).collect();
        let name: Vec<_> = name.split(' ').collect();
        for (index, window) in words.windows(name.len() + 1).enumerate() {
            let is_an_id = index > 0 && ["broker", "offset", "controller"].contains(&&*words[index - 1].to_lowercase());
            match window {
                ["lag", number] if name == ["lag"] => values.extend(number.parse::<usize>()),
                [number, rest @ ..] if rest == name && name != ["lag"] && !is_an_id => {
                    values.extend(number.parse::<usize>())
                }
                _ => {}
            }
        }
    }
    values
}

fn records_after(view: PartitionView<'_>, position: Offset) -> usize {
    let Some((_, replica)) = readable_replica(view) else { return 0 };
    let end = view.leader().map_or(replica.log.log_end(), |(leader, _)| leader.high_watermark);
    let readable = position.max(replica.log.log_start)..end;
    let batches = replica.log.batches().filter(|stored| !stored.batch.attributes.is_control());
    batches.flat_map(|stored| &stored.batch.records).filter(|record| readable.contains(&record.offset)).count()
}

/// What each consumer and each group has left to read: in each partition, and in all of them.
fn to_read(world: &World) -> BTreeSet<usize> {
    let views = || world.partitions_of_users().into_iter().map(|id| world.partition(id));
    let position = |view: PartitionView<'_>, id: ConsumerIndex| {
        view.place(id).filter(|place| place.assigned).map(|place| place.position)
    };
    let mut all = BTreeSet::from([0]);
    for consumer in world.consumers.values() {
        let of_group = |view: PartitionView<'_>| {
            let members = world.consumers.values().filter(|other| other.group() == consumer.group());
            let members = members.filter(|member| member.process() == Process::Up);
            let furthest = members.filter_map(|member| position(view, member.id)).max();
            furthest.or(view.state.committed.get(&consumer.group()).copied()).unwrap_or(Offset::ZERO)
        };
        let own = views().filter_map(|view| Some(records_after(view, position(view, consumer.id)?)));
        let group = views().filter(|view| view.id.topic == consumer.topic());
        let group = group.map(|view| records_after(view, of_group(view)));
        for counts in [own.collect::<Vec<_>>(), group.collect()] {
            all.insert(counts.iter().sum());
            all.extend(counts);
        }
    }
    all
}

pub(super) fn disagreements(trial: &Trial, folded: &mut FoldedRun) -> Vec<String> {
    let (world, texts) = (trial.next.run.end(), texts(trial, folded));
    let Summary { counts, account, .. } = folded.summary();
    let pending = account.producers.iter().map(|(_, own)| own.pending).chain([counts.pending]);
    let lags = world.groups().into_iter().filter_map(|group| usize::try_from(committed_lag(world, group)?).ok());
    let mut problems = Vec::new();
    for (name, meanings) in [("waiting", pending.collect()), ("to read", to_read(world)), ("lag", lags.collect())] {
        let shown = values(&texts, name);
        if !shown.is_subset(&meanings) {
            problems.push(format!("quantity: \"{name}\" is shown as {shown:?}, but is {meanings:?}"));
        }
    }
    // With several clients, each has its own share of the score.
    let (has_one_writer, has_one_reader) = (account.producers.len() == 1, account.groups.len() == 1);
    for (name, is_one) in [("failed", has_one_writer), ("lost", has_one_writer), ("skipped", has_one_reader)] {
        let shown = values(&texts, name);
        if is_one && shown.len() > 1 {
            problems.push(format!("quantity: \"{name}\" is shown as {shown:?}"));
        }
    }
    problems
}

#[test]
fn a_crashed_readers_backlog_has_one_number() {
    for trial in press("03/hot", 9, "Crash (consumer c2), Wait, Wait") {
        let mut folded = FoldedRun::new(Arc::clone(&trial.next.run));
        let texts = texts(&trial, &mut folded);
        let numbers: BTreeSet<_> =
            ["to read", "waiting", "behind"].iter().flat_map(|name| values(&texts, name)).collect();
        assert!(numbers.len() <= 1, "{texts:?}");
        assert_eq!(disagreements(&trial, &mut folded), Vec::<String>::new());
    }
}
