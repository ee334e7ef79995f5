//! The things that rules judge: a design, and where each of its settings came from.

use crate::design::{Knob, Part};
use crate::facts::Fact;
use crate::note::Place;
use crate::site::Site;
use crate::{Basis, Evidence, Topic};

/// The settings that a verdict depends on.
pub(crate) const JUDGED: [Knob; 5] =
    [Knob::ReplicationFactor, Knob::MinInSync, Knob::UncleanElections, Knob::Acks, Knob::Idempotence];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Topic,
    /// Topics whose settings are known but whose names aren't, such as a Streams application's changelogs.
    Unnamed,
    /// What a topic gets if it is created without settings.
    Defaults,
    Internal,
    Producer,
}

#[derive(Clone, Debug)]
pub(crate) struct Subject {
    pub kind: Kind,
    pub label: String,
    pub topic: Topic,
    /// A setting without an origin isn't judged.
    pub origins: Vec<Origin>,
    /// A tool showed the topic, so it takes a command to change it.
    pub is_running: bool,
    /// The values that a producer needs for idempotence, besides `acks=all`.
    pub idempotence_fixes: Vec<(Origin, &'static str)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Origin {
    pub knob: Knob,
    /// The setting to change, such as `offsets.topic.replication.factor`.
    pub name: String,
    pub basis: Basis,
    pub place: Option<Place>,
    pub remark: Option<&'static str>,
    /// Where the subject's own configuration sets it, or could.
    pub sites: Vec<Site>,
    /// The brokers' setting that it is inherited from.
    pub broker_setting: Option<&'static str>,
}

impl Origin {
    pub(crate) fn new(knob: Knob, basis: Basis, place: Option<Place>) -> Origin {
        Origin {
            knob,
            name: knob.name().to_owned(),
            basis,
            place,
            remark: None,
            sites: Vec::new(),
            broker_setting: None,
        }
    }

    pub(crate) fn of(knob: Knob, fact: &Fact, is_valid: bool) -> Origin {
        let name = fact.name.clone().unwrap_or_else(|| knob.name().to_owned());
        let basis = if is_valid { fact.basis } else { Basis::Unknown };
        let Fact { remark, broker_setting, .. } = *fact;
        let sites = fact.site.as_deref().filter(|_| broker_setting.is_none()).cloned().into_iter().collect();
        Origin { knob, name, basis, place: Some(fact.place), remark, sites, broker_setting }
    }
}

impl Subject {
    pub(crate) fn new(kind: Kind, label: &str, topic: Topic, origins: Vec<Origin>) -> Subject {
        Subject { kind, label: label.to_owned(), topic, origins, is_running: false, idempotence_fixes: Vec::new() }
    }

    /// For a design whose sources aren't at hand.
    pub(crate) fn of_topic(topic: &Topic) -> Subject {
        let basis = |knob| if topic.guessed.contains(&knob) { Basis::Assumed } else { Basis::Stated };
        let origins = JUDGED.into_iter().chain([Knob::Zones, Knob::Elr]).map(|it| Origin::new(it, basis(it), None));
        Subject::new(Kind::Topic, &topic.design.topic.name, topic.clone(), origins.collect())
    }

    pub(crate) fn is_named(&self) -> bool {
        matches!(self.kind, Kind::Topic | Kind::Internal)
    }

    pub(crate) fn origin(&self, knob: Knob) -> Option<&Origin> {
        self.origins.iter().find(|origin| origin.knob == knob)
    }

    pub(crate) fn set_origin(&mut self, origin: Origin) {
        self.origins.retain(|other| other.knob != origin.knob);
        self.origins.push(origin);
    }

    pub(crate) fn evidence(&self, origin: &Origin, files: &[String]) -> Evidence {
        let value = match (origin.knob, origin.basis) {
            (_, Basis::Unknown) => None,
            (Knob::ReplicationFactor, Basis::Assumed) if origin.place.is_none() => Some("1".to_owned()),
            (Knob::Elr, _) => Some(u8::from(self.topic.design.cluster.elr).to_string()),
            (knob, _) => Some(self.topic.design.get(Part::Topic, knob)),
        };
        Evidence {
            subject: self.label.clone(),
            setting: origin.name.clone(),
            value,
            basis: origin.basis,
            location: origin.place.and_then(|place| place.locate(files)),
            remark: origin.remark.map(str::to_owned),
        }
    }
}
