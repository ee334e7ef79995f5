//! The run that proves a finding. Other weak settings are corrected first, so that only this one is to blame.

use crate::command::{Acks, Command};
use crate::design::{Attack, Broker, Check, Design, Knob, Outage, Outcome, Part, Sizing, Verdict, Workload};
use crate::rules::{Rule, after_zone_outage};
use crate::{Proof, listed};
use kafka_lab_sim::client::NodeIds;
use kafka_lab_sim::scenario::Scenario;

#[derive(Debug)]
pub(crate) struct Prover {
    pub promise: &'static str,
    design: Design,
    /// None for an unclean election, whose run is known without a search.
    attack: Option<Attack>,
}

impl Prover {
    /// None if the simulator can't show this rule's failure.
    pub(crate) fn new(rule: Rule, design: &Design) -> Option<Prover> {
        let (promise, check) = match rule {
            Rule::SingleReplica | Rule::WeakAcks => {
                ("An acknowledged record survives any one failure.", Some(Check::Durable { failures: 1 }))
            }
            Rule::LowMinIsr | Rule::NoElr => {
                ("An acknowledged record survives any two failures.", Some(Check::Durable { failures: 2 }))
            }
            Rule::UncleanElections => ("An acknowledged record survives any three failures.", None),
            Rule::NoSpareReplica | Rule::TwoReplicas => (
                "Records can be written and read while one broker is down.",
                Some(Check::Available { down: Outage::Broker }),
            ),
            Rule::ZoneOutage => (
                "Records can be written and read while one zone is down.",
                Some(Check::Available { down: Outage::Zone }),
            ),
            Rule::NoIdempotence if design.producer.max_in_flight > 1 => {
                ("Records with the same key stay in order.", Some(Check::Ordered { by: "key".to_owned() }))
            }
            Rule::NoIdempotence => ("A retry doesn't store a record twice.", Some(Check::StoredOnce)),
            Rule::WritesRefused | Rule::TooFewBrokers | Rule::UnconfirmedReplicas => return None,
        };
        let design = isolate(rule, design);
        let attack = check.map(|check| Attack::new(&Sizing::new(design.clone(), Workload::default()), &check));
        Some(Prover { promise, design, attack })
    }

    pub(crate) fn work(&mut self) -> Option<Verdict> {
        self.attack.as_mut().map_or_else(|| Some(unclean_election(&self.design)), Attack::work)
    }

    /// `known_ids` are the brokers that the input names.
    pub(crate) fn proof(&self, verdict: &Verdict, known_ids: &[u32]) -> Option<Proof> {
        let mut script = verdict.script.clone()?;
        let scenario = Scenario::parse(&script).scenario;
        let Command::Cluster(cluster) = scenario.statements().next()?.unscoped()? else { return None };
        let brokers = usize::from(cluster.brokers);
        let ids = self.design.topic.assignment.first().map_or(known_ids, Vec::as_slice);
        let ids = ids.get(..brokers).filter(|ids| !(1..).zip(*ids).all(|(number, id)| number == *id));
        let legend = ids.map(|ids| match ids {
            [id] => format!("Broker 1 in the simulation is your broker {id}."),
            _ => format!("Brokers {} in the simulation are your brokers {}.", listed(1..=brokers), listed(ids)),
        });
        if let Some(legend) = &legend {
            script += &format!("# {legend}\n");
        }
        let broker_ids = ids.unwrap_or_default().to_vec();
        let steps = verdict.steps.iter().map(|step| renumber(step, &broker_ids)).collect();
        Some(Proof { promise: self.promise.to_owned(), script, steps, legend, broker_ids })
    }
}

impl Proof {
    /// `None` if the script's brokers need no other ids.
    #[doc(hidden)]
    #[must_use]
    pub fn node_ids(&self) -> Option<NodeIds> {
        self.broker_ids.iter().map(u32::to_string).collect::<Vec<_>>().join(",").parse().ok()
    }
}

/// The worst partition, with safe values for the settings that the rule isn't about.
fn isolate(rule: Rule, original: &Design) -> Design {
    let mut design = original.clone();
    let Design { topic, producer, cluster, .. } = &mut design;
    let thinnest = original.topic.assignment.iter().min_by_key(|ids| ids.len());
    let worst = if rule == Rule::ZoneOutage { after_zone_outage(original).1 } else { thinnest };
    (topic.partitions, topic.assignment) = (1, worst.cloned().into_iter().collect());
    topic.unclean_elections = rule == Rule::UncleanElections;
    producer.key = None;
    if rule == Rule::TwoReplicas {
        topic.min_in_sync = 2;
    }
    if rule != Rule::WeakAcks {
        producer.acks = Acks::All;
    } else if topic.replication_factor == 1 {
        (topic.replication_factor, topic.min_in_sync, topic.assignment) = (3, 2, Vec::new());
        cluster.brokers = (1..=3).map(|id| Broker { id, zone: "A".to_owned() }).collect();
    }
    design
}

fn unclean_election(design: &Design) -> Verdict {
    let stale = design.topic.replication_factor.clamp(2, 3);
    let (min_isr, elr) = (design.topic.min_in_sync.min(stale - 1), design.cluster.elr);
    let crashes: String = (1..stale).map(|id| format!("crash {id}\n")).collect();
    let script = format!(
        "cluster brokers={stale} controllers=1 min.insync.replicas={min_isr} unclean.leader.election.enable=true \
         elr={elr}\nproducer p1 acks=all\nwait 100\nmark show\ncrash {stale}\nwait 12000\n\
         send p1 key=ada value=+50\nflush p1\nwait 600\n{crashes}wait 12000\nstart {stale}\nwait 5000\n"
    );
    let steps = vec![
        format!("Broker {stale} crashes and drops out of the ISR."),
        "The producer sends a record, which is acknowledged.".to_owned(),
        "Every broker that has the record crashes.".to_owned(),
        format!("Broker {stale} restarts and is elected without the record, so the record is lost."),
    ];
    let says = "An unclean election picks a leader that lacks an acknowledged record.".to_owned();
    let outcome = Outcome::Broken(Part::Topic, Knob::UncleanElections);
    Verdict { outcome, says, script: Some(script), steps, down: Vec::new() }
}

/// Replaces the numbers in "broker 1", "brokers 2 and 3" and "{1, 2}" with the cluster's ids.
fn renumber(mut step: &str, ids: &[u32]) -> String {
    let (mut result, mut is_broker) = (String::new(), false);
    while let Some(start) = step.find(|c: char| c.is_ascii_digit()) {
        let (before, rest) = step.split_at(start);
        let (digits, rest) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len()));
        let continues_list = is_broker && [",", ", ", " and "].contains(&before);
        is_broker = continues_list || ["roker ", "rokers ", "{"].iter().any(|lead| before.ends_with(lead));
        let id = digits.parse::<usize>().ok().filter(|_| is_broker).and_then(|number| ids.get(number.checked_sub(1)?));
        result.extend([before, &id.map_or_else(|| digits.to_owned(), u32::to_string)]);
        step = rest;
    }
    result + step
}
