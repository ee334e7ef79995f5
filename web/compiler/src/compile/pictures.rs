//! The `[picture.*]` and `[summary]` tables of `scene.toml`.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::goal::Sight;
use kafka_lab_picture::ideas;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;
use serde::Deserialize;

use super::{prose, script_of};
use crate::Sources;
use crate::model::{BeatText, Inline, PartKind, PracticeText, SceneText};
use crate::picture::{PictureText, SummaryText, Traffic, View, cluster_entities};

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Table {
    view: Option<View>,
    subject: Option<Vec<String>>,
    shows: Option<Vec<String>>,
    partition: Option<String>,
    real_time: Option<bool>,
    #[serde(default)]
    follows: Vec<Traffic>,
    since: Option<String>,
    switches: Option<bool>,
    caption: Option<String>,
    button: Option<String>,
    /// Only in `[summary]`: the step or stop at whose end it is taken.
    step: Option<String>,
}

type Tables = BTreeMap<String, Table>;

/// Gives the scene's steps and exercises their pictures, and the scene its summary.
pub(super) fn assign(
    text: &mut SceneText,
    practice: Option<&PracticeText>,
    run: &Arc<Run>,
    sources: &Sources,
    (mut tables, summary): (Tables, Option<Table>),
) -> Result<(), String> {
    if let Some((name, _)) = tables.iter().find(|(_, table)| table.step.is_some()) {
        return Err(located(name, "`step` belongs in [summary]"));
    }
    let mut by_name = BTreeMap::new();
    let mut end = run.len();
    for beat in text.beats.iter_mut().rev() {
        let pictures = of_step(beat, run, end, &mut tables)?;
        beat.pictures = pictures.iter().map(|(_, picture)| picture.clone()).collect();
        if let Some(ask) = &beat.ask {
            let question: String = ask.question.iter().map(Inline::text).collect();
            for picture in beat.pictures.iter_mut().skip(beat.text.len().saturating_sub(1)).take(2) {
                picture.question = Some(question.clone());
            }
        }
        by_name.extend(pictures);
        end = run.moment_of_mark(&beat.id).unwrap_or_default();
    }
    let summary = summary.map(|table| of_summary(&table, run, sources, &by_name)).transpose();
    text.summary = summary.map_err(|problem| format!("scene.toml, [summary]: {problem}"))?;
    if let Some(practice) = practice {
        let stops = Vec::from_iter(text.beats.iter().flat_map(|beat| &beat.pictures));
        let is_usual = |view: View| 2 * stops.iter().filter(|picture| picture.view == view).count() > stops.len();
        let has_flanks = run.world_at(run.len()).brokers.len() > 2 && is_usual(View::Logs) || is_usual(View::Fences);
        text.exercise_pictures = of_exercises(text, practice, has_flanks, &mut tables)?;
    }
    tables.keys().next().map_or(Ok(()), |name| Err(located(name, "no step, stop or exercise has this name")))
}

/// Like [`assign`], for a teacher's lesson, where every key is optional and the cluster is the default view.
pub(super) fn assign_with_defaults(
    text: &mut SceneText,
    run: &Arc<Run>,
    sources: &Sources,
    mut tables: Tables,
) -> Result<(), String> {
    /// A longer step would take minutes to show event by event.
    const SLOW_MOTION_EVENTS_MAX: usize = 300;
    if let Some((name, _)) = tables.iter().find(|(_, table)| table.shows.is_some()) {
        return Err(located(name, "`shows` is only for the course's own scenes"));
    }
    for part in &text.parts {
        let picture = if tables.contains_key(&part.id) {
            of_other_run(&part.id, &PictureText::default(), &mut tables)?
        } else {
            let view = View::Cluster;
            PictureText { view, subjects: view.whole_subject(), is_recorded: true, ..PictureText::default() }
        };
        text.exercise_pictures.push((part.id.clone(), picture));
    }
    let mut end = run.len();
    for beat in text.beats.iter().rev() {
        let (table, start) = (tables.entry(beat.id.clone()).or_default(), run.moment_of_mark(&beat.id).unwrap_or(0));
        let view = *table.view.get_or_insert(View::Cluster);
        table.subject.get_or_insert_with(|| view.whole_subject());
        table.real_time.get_or_insert(view.is_real_time() || end > start + SLOW_MOTION_EVENTS_MAX);
        end = start;
    }
    assign(text, None, run, sources, (tables, None))?;
    text.beats.iter_mut().flat_map(|beat| &mut beat.pictures).for_each(|picture| picture.is_recorded = true);
    Ok(())
}

pub(super) fn set_cast(text: &mut SceneText, cast: &Cast) {
    let steps = text.beats.iter_mut().flat_map(|beat| &mut beat.pictures);
    let exercises = text.exercise_pictures.iter_mut().map(|(_, picture)| picture);
    let summary = text.summary.as_mut().map(|it| &mut it.picture);
    steps.chain(exercises).chain(summary).for_each(|picture| picture.cast.clone_from(cast));
}

fn located(name: &str, problem: &str) -> String {
    format!("scene.toml, [picture.{name}]: {problem}")
}

/// One picture for each piece, under the name of its stop. The last one has the step's name.
fn of_step(
    beat: &BeatText,
    run: &Arc<Run>,
    end: usize,
    tables: &mut Tables,
) -> Result<Vec<(String, PictureText)>, String> {
    let own = tables.remove(&beat.id);
    let lacks_subject = |own: &Table| own.subject.as_ref().is_none_or(Vec::is_empty);
    if own.as_ref().is_some_and(|own| own.view.is_none_or(|view| view.close_up().is_none() && lacks_subject(own))) {
        return Err(located(&beat.id, "a step needs a `view` and a `subject`"));
    }
    let (own, step_start) = (own.unwrap_or_default(), run.moment_of_mark(&beat.id).unwrap_or_default());
    let base = own.over(&PictureText {
        since: Some(beat.id.clone()),
        step_start,
        moments: step_start..end,
        ..PictureText::default()
    });
    let last = own.at_stop(&base, run).map_err(|problem| located(&beat.id, &problem))?;
    let question = beat.ask.as_ref().map(|ask| &ask.at);
    let before = beat.text.iter().filter_map(|piece| piece.stop.as_ref());
    let stops = before.chain(question).chain(beat.after.iter().filter_map(|piece| piece.stop.as_ref()));
    let (mut pictures, mut from) = (Vec::new(), step_start);
    for mark in stops {
        let to = run.moment_of_mark(mark).unwrap_or_default();
        let table = tables.remove(mark).unwrap_or_default();
        let picture = table.at_stop(&PictureText { moments: from..to, ..base.clone() }, run);
        pictures.push((mark.clone(), picture.map_err(|problem| located(mark, &problem))?));
        from = to;
    }
    pictures.push((beat.id.clone(), PictureText { moments: from..end, ..last }));
    Ok(pictures)
}

fn of_summary(
    table: &Table,
    lesson: &Arc<Run>,
    sources: &Sources,
    by_name: &BTreeMap<String, PictureText>,
) -> Result<SummaryText, String> {
    table.caption.as_ref().ok_or("it needs a `caption`")?;
    if let Some(step) = &table.step {
        let base = by_name.get(step).ok_or_else(|| format!("no step or stop is called `{step}`"))?;
        return Ok(SummaryText { script: None, picture: table.at_stop(base, lesson)? });
    }
    let script = script_of(sources, "summary.lab")?;
    let run = Arc::new(Run::play(&Script::parse(&script).script));
    let step_start = run.moment_of_mark(PracticeText::SHOW).unwrap_or_default();
    let base = PictureText { step_start, moments: step_start..run.len(), ..PictureText::default() };
    Ok(SummaryText { script: Some(script), picture: table.at_stop(&base, &run)? })
}

fn of_exercises(
    text: &SceneText,
    practice: &PracticeText,
    has_flanks: bool,
    tables: &mut Tables,
) -> Result<Vec<(String, PictureText)>, String> {
    let summary = text.summary.as_ref().filter(|_| !tables.contains_key("practice"));
    let ideas = summary.map(|summary| summary.picture.ideas.clone()).unwrap_or_default();
    let base = of_other_run("practice", &PictureText { ideas, has_flanks, ..PictureText::default() }, tables)?;
    let has_run = |kind| !matches!(kind, PartKind::Production | PartKind::Myths | PartKind::Card);
    let parts = text.parts.iter().filter(|part| has_run(part.kind)).map(|part| part.id.clone());
    let names = parts.chain(practice.myths.iter().map(|myth| format!("myth-{}", myth.id)));
    names.map(|name| of_other_run(&name, &base, tables).map(|picture| (name, picture))).collect()
}

/// The picture of an exercise, whose run depends on what the reader does.
fn of_other_run(name: &str, base: &PictureText, tables: &mut Tables) -> Result<PictureText, String> {
    let table = tables.remove(name).unwrap_or_default();
    let picture = table.over(base);
    let sets_pace = picture.real_time && picture.view.close_up().is_none();
    if table.caption.is_some() || table.button.is_some() || sets_pace || picture.view == View::Cluster {
        return Err(located(name, "only steps can have a `caption`, a `button`, `real_time` or the cluster view"));
    }
    check(&picture, None).map_err(|problem| located(name, &problem))?;
    Ok(picture)
}

impl Table {
    /// Takes whatever the table omits from `base`, except for the caption, the button and `follows`.
    fn over(&self, base: &PictureText) -> PictureText {
        PictureText {
            question: None,
            cast: base.cast.clone(),
            marks: Vec::new(),
            ruling: None,
            view: self.view.unwrap_or(base.view),
            subjects: self.subject.clone().unwrap_or_else(|| base.subjects.clone()),
            ideas: self.shows.clone().unwrap_or_else(|| base.ideas.clone()),
            partition: self.partition.clone().or_else(|| base.partition.clone()).filter(|name| !name.is_empty()),
            real_time: self.real_time.or(self.view.map(View::is_real_time)).unwrap_or(base.real_time),
            is_recorded: base.is_recorded,
            follows: self.follows.clone(),
            since: self.since.clone().or_else(|| base.since.clone()),
            has_switches: self.switches.unwrap_or(base.has_switches),
            caption: None,
            button: self.button.clone(),
            has_flanks: base.has_flanks,
            step_start: base.step_start,
            moments: base.moments.clone(),
        }
    }

    /// Also resolves clients' names and fills in the caption's numbers, at the end of `base`'s moments.
    fn at_stop(&self, base: &PictureText, run: &Arc<Run>) -> Result<PictureText, String> {
        let (mut picture, names) = (self.over(base), run.end().names());
        for subject in &mut picture.subjects {
            let producer = names.producer(subject).map(|id| format!("p{}", id.0));
            if let Some(id) = producer.or_else(|| names.consumer(subject).map(|id| format!("c{}", id.0))) {
                *subject = id;
            }
        }
        check(&picture, Some(run.end()))?;
        if let Some(mark) = self.since.as_ref().filter(|mark| run.moment_of_mark(mark).is_none()) {
            return Err(format!("there is no mark `{mark}`"));
        }
        if let Some(markdown) = &self.caption {
            picture.caption = Some(caption(markdown, &Sight::new(run, picture.moments.end))?);
        }
        Ok(picture)
    }
}

fn check(picture: &PictureText, world: Option<&World>) -> Result<(), String> {
    let is_known = |subject: &str| match world.filter(|_| picture.view == View::Cluster) {
        Some(world) => cluster_entities(subject, world).is_some(),
        None => ideas::parse_subject(subject).is_some(),
    };
    if let Some(subject) = picture.subjects.iter().find(|subject| !is_known(subject)) {
        return Err(format!("this view has no subject `{subject}`; try `broker 1`, `p1`, `partition 0` or `logs`"));
    }
    if let Some(idea) = picture.ideas.iter().find(|idea| !ideas::exists(idea)) {
        return Err(format!("there is no idea `{idea}`"));
    }
    match (&picture.partition, world) {
        (Some(name), Some(world)) if picture.partition_in(world).is_none() => {
            Err(format!("the run has no partition `{name}`"))
        }
        _ => Ok(()),
    }
}

fn caption(markdown: &str, sight: &Sight) -> Result<String, String> {
    let mut spans = prose::line(markdown)?;
    prose::tell(&mut spans, sight)?;
    let plain = |span| match span {
        Inline::Text(text) | Inline::Code(text) | Inline::Emphasis(text) | Inline::Strong(text) => Ok(text),
        Inline::Noun { text, .. } | Inline::Number { text, .. } => Ok(text),
        other => Err(format!("a caption can't contain {other:?}")),
    };
    spans.into_iter().map(plain).collect()
}
