//! What an author chooses about a picture: its view, its partition, its names, what it hides, and its stretch.

use std::ops::Range;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_model::ids::{Endpoint, PartitionId};
use kafka_lab_picture::frame::{Term, Terms};
use kafka_lab_picture::ideas::OMIT;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

use super::{FigureError, marks};
use crate::model::SceneText;
use crate::picture::{PictureText, View};

const VIEWS: [(&str, View); 9] = [
    ("logs", View::Logs),
    ("cluster", View::Cluster),
    ("time", View::Time),
    ("queue", View::Queue),
    ("tiers", View::Tiers),
    ("zones", View::Zones),
    ("cache", View::Cache),
    ("batches", View::Batches),
    ("route", View::Route),
];
/// The marks and details that can be hidden.
const DETAILS: [Term; 8] = [
    Term::HighWatermark,
    Term::LogEndOffset,
    Term::InSyncReplicas,
    Term::LeaderEpoch,
    Term::Batch,
    Term::Segment,
    Term::Position,
    Term::CommittedOffset,
];
const NAME_CHARS_MAX: usize = 24;

/// The attributes of these names, as they were written. An empty one chooses nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Staging {
    pub view: String,
    pub partition: String,
    pub hide: String,
    pub names: String,
    pub from: String,
    pub to: String,
}

/// Something in a run that an author can rename or hide.
struct Thing {
    /// What the picture calls it.
    name: String,
    /// What the `omit` idea calls it, if it can be hidden.
    id: Option<String>,
    /// The word for all of its kind.
    kind: &'static str,
}

impl Staging {
    /// Changes the pictures of one step, or of all.
    ///
    /// # Errors
    /// The first attribute that names something that the run doesn't have.
    pub fn apply_to_scene(&self, text: &mut SceneText, run: &Run, step: Option<&str>) -> Result<(), FigureError> {
        let is_chosen = |id: &str| step.is_none_or(|step| id == step);
        let views = text.beats.iter().filter(|beat| is_chosen(&beat.id)).flat_map(|beat| &beat.pictures);
        self.check_hiding(views.map(|picture| picture.view))?;
        for beat in text.beats.iter_mut().filter(|beat| is_chosen(&beat.id)) {
            beat.terms = self.terms(beat.terms);
            beat.pictures.iter_mut().try_for_each(|picture| self.apply(picture, run))?;
        }
        Ok(())
    }

    pub(super) fn view(&self) -> Result<Option<View>, FigureError> {
        let name = self.view.trim();
        match VIEWS.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)) {
            None if !name.is_empty() => Err(FigureError::unknown("view", name, VIEWS.map(|(name, _)| name.to_owned()))),
            found => Ok(found.map(|(_, view)| *view)),
        }
    }

    pub(super) fn terms(&self, terms: Terms) -> Terms {
        list(&self.hide).filter_map(detail_named).fold(terms, Terms::without)
    }

    /// `views` are those that the figure has unless its author chooses one.
    pub(super) fn check_hiding(&self, views: impl Iterator<Item = View>) -> Result<(), FigureError> {
        let chosen = self.view()?;
        let mut views = views.map(|view| chosen.unwrap_or(view)).peekable();
        if list(&self.hide).next().is_none() || views.peek().is_none() {
            return Ok(());
        }
        if views.any(|view| matches!(view, View::Logs | View::Time)) {
            return Ok(());
        }
        Err(FigureError::new(
            "hide",
            "Only the logs and time views can hide things. Remove it, or add `view=\"logs\"`.",
        ))
    }

    pub(super) fn apply(&self, picture: &mut PictureText, run: &Run) -> Result<(), FigureError> {
        let (world, original) = (run.end(), picture.cast.for_run(run));
        self.rename(&mut picture.cast, &things(world, &original))?;
        let renamed = picture.cast.for_run(run);
        let view = self.view()?.unwrap_or(picture.view);
        let partition = self.partition(world, [&renamed, &original])?.map(|id| id.to_string());
        let only_one = (world.partitions().len() == 1).then(|| world.default_partition().id.to_string());
        let is_other_partition = partition.is_some() && partition != picture.partition.clone().or(only_one);
        if view != picture.view || is_other_partition {
            // What a lesson draws and says is about its own view of its own partition.
            (picture.subjects, picture.ideas, picture.caption) = (view.whole_subject(), Vec::new(), None);
            picture.real_time |= view.is_real_time();
        }
        picture.view = view;
        picture.partition = partition.or(picture.partition.take());
        if !self.names.trim().is_empty() {
            picture.caption = picture.caption.take().map(|caption| renamed.caption(caption));
        }
        let omitted = self.omitted([&things(world, &renamed), &things(world, &original)])?;
        if !omitted.is_empty() {
            picture.ideas.push(format!("{OMIT} {}", omitted.join(" ")));
        }
        Ok(())
    }

    /// The part of `whole` between the author's marks. Without `from`, it begins at `start`.
    pub(super) fn stretch(&self, run: &Run, whole: Range<usize>, start: usize) -> Result<Range<usize>, FigureError> {
        let marks = marks(run, &whole);
        let find = |attribute, name: &str| match marks.iter().find(|(mark, _)| mark == name.trim()) {
            None if !name.trim().is_empty() => {
                Err(FigureError::unknown(attribute, name, marks.iter().map(|(mark, _)| mark.clone())))
            }
            found => Ok(found.map(|(_, moment)| *moment)),
        };
        let (from, to) = (find("from", &self.from)?, find("to", &self.to)?.unwrap_or(whole.end));
        match from {
            Some(from) if from > to => {
                Err(FigureError::new("to", format!("`{}` comes before `{}`. Swap the two marks.", self.to, self.from)))
            }
            _ => Ok(from.unwrap_or(start.min(to))..to),
        }
    }

    fn rename(&self, cast: &mut Cast, things: &[Thing]) -> Result<(), FigureError> {
        let mut taken: Vec<&str> = Vec::new();
        for pair in list(&self.names) {
            let (old, new) = pair.split_once('=').map_or((pair, ""), |(old, new)| (old.trim(), new.trim()));
            if new.is_empty() {
                let message = format!("`{pair}` has no new name. Write it as in `broker 1=London`.");
                return Err(FigureError::new("names", message));
            }
            if new.chars().count() > NAME_CHARS_MAX {
                return Err(FigureError::new("names", format!("A name can have at most {NAME_CHARS_MAX} characters.")));
            }
            let thing = things.iter().find(|thing| thing.is_called(old));
            let thing = thing.ok_or_else(|| FigureError::unknown("names", old, things.iter().map(Thing::name)))?;
            let is_other = |other: &Thing| other.name != thing.name && other.name.eq_ignore_ascii_case(new);
            if things.iter().any(is_other) || taken.iter().any(|other| other.eq_ignore_ascii_case(new)) {
                return Err(FigureError::new("names", format!("Something else is already called `{new}`.")));
            }
            taken.push(new);
            cast.rename(&thing.name, new);
        }
        Ok(())
    }

    fn partition(&self, world: &World, casts: [&Cast; 2]) -> Result<Option<PartitionId>, FigureError> {
        let wanted = self.partition.trim();
        let name = |id: &PartitionId, cast: &Cast| cast.label(world.names().resolve(id));
        let is_wanted = |id: &PartitionId| casts.iter().any(|cast| name(id, cast).eq_ignore_ascii_case(wanted));
        match world.partitions().into_iter().find(is_wanted) {
            None if !wanted.is_empty() => {
                let known = world.partitions_of_users();
                Err(FigureError::unknown("partition", wanted, known.iter().map(|id| name(id, casts[0]))))
            }
            found => Ok(found),
        }
    }

    /// The ids of what is hidden. It may be called by its new name or by its old one.
    fn omitted(&self, [renamed, original]: [&[Thing]; 2]) -> Result<Vec<String>, FigureError> {
        let mut ids = Vec::new();
        for name in list(&self.hide).filter(|name| detail_named(name).is_none()) {
            let is_meant = |thing: &&Thing| thing.is_called(name) || thing.kind.eq_ignore_ascii_case(name);
            let before = ids.len();
            ids.extend(renamed.iter().chain(original).filter(is_meant).filter_map(|thing| thing.id.clone()));
            let is_kind = ["producers", "consumers", "controllers"].iter().any(|kind| kind.eq_ignore_ascii_case(name));
            if ids.len() == before && !is_kind {
                let things = renamed.iter().filter(|thing| thing.id.is_some()).map(Thing::name);
                let details = DETAILS.map(|term| term.name().replace(' ', "-"));
                return Err(FigureError::unknown("hide", name, things.chain(details)));
            }
        }
        Ok(ids)
    }
}

impl Thing {
    fn name(&self) -> String {
        self.name.clone()
    }

    fn is_called(&self, name: &str) -> bool {
        let simplified = |name: &str| name.to_lowercase().replace([' ', '-'], "");
        // A picture without labels says "producer p1".
        let with_kind = format!("{} {}", self.kind.trim_end_matches('s'), self.name);
        [&self.name, &with_kind].into_iter().chain(&self.id).any(|own| simplified(own) == simplified(name))
    }
}

fn list(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn detail_named(name: &str) -> Option<Term> {
    let name = name.replace('-', " ");
    DETAILS.into_iter().find(|term| term.name().replace('-', " ").eq_ignore_ascii_case(&name))
}

fn things(world: &World, cast: &Cast) -> Vec<Thing> {
    let thing = |kind, own: String, id| Thing { name: cast.name(&world.names().resolve(own)), id, kind };
    let machine = |node| match node {
        Endpoint::Broker(id) => thing("brokers", format!("broker {id}"), Some(id.0.to_string())),
        Endpoint::Producer(id) => thing("producers", id.to_string(), Some(format!("p{}", id.0))),
        Endpoint::Consumer(id) => thing("consumers", id.to_string(), Some(format!("c{}", id.0))),
        Endpoint::Controller(id) => thing("controllers", id.to_string(), Some(format!("k{}", id.0))),
    };
    let brokers = world.brokers.keys().copied().map(Endpoint::from);
    let nodes = brokers
        .chain(world.producers.keys().copied().map(Endpoint::from))
        .chain(world.consumers.keys().copied().map(Endpoint::from))
        .chain(world.controllers.keys().copied().map(Endpoint::from));
    let topics = world.user_topics().into_iter().map(|id| thing("topics", id.to_string(), Some(id.to_string())));
    let partitions = world.partitions_of_users();
    let partitions = partitions.iter().map(|id| thing("partitions", id.to_string(), Some(id.to_string())));
    let groups = world.groups().into_iter().map(|id| thing("groups", id.to_string(), None));
    nodes.map(machine).chain(topics).chain(partitions).chain(groups).collect()
}
