//! Sentences for fault rules.

use super::names::endpoint;
use super::{Noun, Sentence, duration};
use kafka_lab_sim::features::{FaultAction, FaultEvent, FaultRefusal, Faults};

pub(super) fn refusal(refusal: FaultRefusal) -> String {
    let reason = match refusal {
        FaultRefusal::NameInUse => "a fault rule already has that name; use another, or `clear-fault` it first",
        FaultRefusal::NoSuchRule => "no fault rule has that name",
        FaultRefusal::TooManyRules => {
            return format!("there can be at most {} fault rules; remove some with `clear-fault`", Faults::RULES_MAX);
        }
        FaultRefusal::RequestNotSimulated => {
            "the rule could never match, because only simulated clients fit it, and they don't send that request"
        }
        FaultRefusal::ErrorNotSimulated => {
            "the rule could never match, because only simulated clients fit it, and they don't know that error"
        }
        FaultRefusal::NoCoordinator => "no broker is its coordinator at the moment",
        FaultRefusal::StaleCommand => "the command names a client that has left, or the same broker twice",
    };
    reason.into()
}

pub(super) fn sentence(event: &FaultEvent) -> Sentence {
    let rule = |name: &str| Sentence::new().say("the fault rule ").noun(Noun::Data, name);
    match event {
        FaultEvent::Added(added) => rule(&added.name).say(" starts watching requests."),
        FaultEvent::Released(name) => rule(name).say(" releases what it was holding."),
        FaultEvent::CommandRefused(name) => rule(name).say(" couldn't run all of its commands."),
        FaultEvent::Cleared(Some(name)) => rule(name).say(" is removed."),
        FaultEvent::Cleared(None) => Sentence::new().say("all fault rules are removed."),
        FaultEvent::Matched { request, .. } => {
            Sentence::new().say("a request from ").span(endpoint(request.from)).say(" matches a fault rule.")
        }
        FaultEvent::Overflowed { request } => Sentence::new()
            .say(format!("fault rules have already taken {} requests, so one from ", Faults::INTERCEPTIONS_MAX))
            .span(endpoint(request.from))
            .say(" goes through."),
        FaultEvent::Fired { request, api, rule: fired } => {
            let (verb, end) = match &fired.action {
                FaultAction::Pass => (" sees ", ".".to_owned()),
                FaultAction::Hold => (" holds ", ".".to_owned()),
                FaultAction::Delay { ms } => (" delays ", format!(" by {}.", duration((*ms).into()))),
                FaultAction::Disconnect => (" drops ", " and closes its connection.".to_owned()),
                FaultAction::Fail(error) => (" fails ", format!(" with {}.", error.name())),
                FaultAction::Run(_) => (" runs its commands just before ", " arrives.".to_owned()),
            };
            let message = format!("'s {} {}{end}", api.name(), fired.stage.word());
            rule(&fired.name).say(verb).span(endpoint(request.from)).say(message)
        }
    }
}
