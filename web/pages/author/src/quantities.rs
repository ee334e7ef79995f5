//! What a question or a goal can be about: quantities of this cluster, with their values before and after.

use kafka_lab_analysis::goal::{OfGroup, Quantity, Sight};
use kafka_lab_analysis::words::{self as describe, sentence_case};

use super::fields::Choice;
use super::words;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Offer {
    /// Its value is the quantity, as the source writes it.
    pub choice: Choice,
    pub question: String,
    pub answer: String,
    /// A condition that holds afterwards.
    pub goal: String,
}

/// Those that change come first.
pub(super) fn offers(before: &Sight, after: &Sight) -> Vec<Offer> {
    let world = &after.world;
    let partitions: Vec<_> = world.partitions_of_users().iter().map(ToString::to_string).collect();
    let consumers: Vec<_> = world.consumers.keys().map(|id| world.names().resolve(id)).collect();
    let members = world.consumers.values().filter_map(|consumer| consumer.settings.member);
    let mut groups: Vec<_> = members.map(|member| world.names().resolve(member.group)).collect();
    groups.sort();
    groups.dedup();
    let (mut changed, mut same) = (Vec::new(), Vec::new());
    for (syntax, question) in words::QUANTITIES {
        let lists = [("PARTITION", partitions.clone()), ("CONSUMER", consumers.clone()), ("GROUP", groups.clone())];
        let list = lists.into_iter().find(|(placeholder, _)| syntax.contains(placeholder));
        let (placeholder, arguments) = list.unwrap_or(("", vec![String::new()]));
        for argument in arguments {
            let [subject, question] = [syntax, question].map(|text| text.replace(placeholder, &argument));
            match offer(subject, &question, before, after) {
                Some(offer) if offer.choice.group == words::CHANGES => changed.push(offer),
                other => same.extend(other),
            }
        }
    }
    [changed, same].concat()
}

fn offer(subject: String, question: &str, before: &Sight, after: &Sight) -> Option<Offer> {
    let names = after.world.names();
    let quantity = Quantity::parse_with_names(&subject, names)?;
    let (old, new) = (quantity.read(before), quantity.read(after)?);
    let value = |value| names.resolve(describe::value(&quantity, value));
    let (group, values) = match old {
        Some(old) if old == new => (words::STAYS, value(new)),
        Some(old) => (words::CHANGES, format!("{} \u{2192} {}", value(old), value(new))),
        None => (words::CHANGES, value(new)),
    };
    // A learner's timing will differ from the teacher's, so an amount only has to move far enough.
    let target = match (quantity.unscoped(), old) {
        (Quantity::OfGroup(OfGroup::Reader(_)), _) if new > 0 => format!("= {}", value(new)),
        (Quantity::Leader | Quantity::Controller | Quantity::TakesWrites | Quantity::Quorum, _) => format!("= {new}"),
        // A crashed consumer owns fewer partitions and causes more lag, and neither should count as a solution.
        (Quantity::OfGroup(OfGroup::Owned(_)), _) => format!("= {new}"),
        (Quantity::OfGroup(OfGroup::Lag(_)), _) => format!("<= {new}"),
        (_, Some(old)) if new > old => format!(">= {new}"),
        (_, Some(old)) if new < old && new > 0 => format!("<= {new}"),
        _ => format!("= {new}"),
    };
    let label = format!("{}: {values}", sentence_case(names.resolve(describe::quantity(&quantity))));
    let question = words::question(after.world.tick.0 - before.world.tick.0, question);
    let answer = match quantity {
        Quantity::TakesWrites | Quantity::Quorum => {
            web_platform::words::scene::NO_OR_YES[usize::from(new != 0)].to_owned()
        }
        _ => value(new),
    };
    Some(Offer {
        question,
        answer,
        goal: format!("{subject} {target}"),
        choice: Choice { group, value: subject, label },
    })
}

#[cfg(test)]
mod tests {
    use kafka_lab_analysis::goal::Goal;
    use kafka_lab_content::lesson::Runs;

    use super::*;
    use web_sandbox::words::STARTS;

    #[test]
    fn every_kind_of_quantity_is_offered_with_a_goal_that_holds() {
        let run = Runs::default().play(&format!("{}mark a\ncrash 1\nwait 12s", STARTS[0].script)).unwrap();
        let [before, after] = [run.moment_of_mark("a").unwrap(), run.len()].map(|moment| Sight::new(&run, moment));
        let offers = offers(&before, &after);
        for (syntax, _) in words::QUANTITIES {
            let subject = syntax.replace("PARTITION", "orders-3").replace("CONSUMER", "billing-2");
            let subject = subject.replace("GROUP", "billing");
            assert!(offers.iter().any(|offer| offer.choice.value == subject), "{subject}");
        }
        assert_eq!(offers[0].choice.label, "Number of in-sync replicas of orders-0: 3 \u{2192} 2");
        let goals: Vec<_> = offers.into_iter().map(|offer| offer.goal).collect();
        assert!(Goal::parse_with_names(&goals, run.end().names()).unwrap().is_reached(&before, &after));
    }
}
