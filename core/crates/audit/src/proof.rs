//! The run that proves a finding. Other weak settings are corrected first, so that only this one is to blame.

use crate::command::{Acks, Command};
use crate::design::{Attack, Broker, Check, Design, Hop, Knob, Outage, Outcome, Part, Verdict, Workload};
use crate::rules::{Rule, after_zone_outage};
use crate::{Proof, listed};
use kafka_lab_sim::client::NodeIds;
use kafka_lab_sim::command::Script;

#[derive(Debug)]
pub(crate) struct Prover {
    pub promise: &'static str,
    design: Design,
    /// The cluster's ids for the run's brokers 1, 2 and so on.
    broker_ids: Vec<u32>,
    /// None for an unclean election, whose run is known without a search.
    attack: Option<Attack>,
}

impl Prover {
    /// None if the simulator can't show this rule's failure. `known_ids` are the brokers that the input names.
    pub(crate) fn new(rule: Rule, design: &Design, known_ids: &[u32]) -> Option<Prover> {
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
                ("Records with the same key stay in order.", Some(Check::Ordered { by: "key".into() }))
            }
            Rule::NoIdempotence => ("A retry doesn't store a record twice.", Some(Check::StoredOnce)),
            Rule::WritesRefused | Rule::TooFewBrokers | Rule::UnconfirmedReplicas => return None,
        };
        let design = isolate(rule, design);
        let broker_ids = design.topic.assignment.first().map_or(known_ids, Vec::as_slice).to_vec();
        let sizing = Hop::new(design.clone(), Workload::default());
        let attack = check.map(|check| Attack::new(&sizing, &check).with_broker_ids(&broker_ids));
        Some(Prover { promise, design, broker_ids, attack })
    }

    pub(crate) fn work(&mut self) -> Option<Verdict> {
        self.attack.as_mut().map_or_else(|| Some(unclean_election(&self.design, &self.broker_ids)), Attack::work)
    }

    pub(crate) fn proof(&self, verdict: &Verdict) -> Option<Proof> {
        let mut script = verdict.script.clone()?;
        let parsed = Script::parse(&script).script;
        let Command::Cluster { settings: cluster, .. } = parsed.commands().next()? else { return None };
        let brokers = usize::from(cluster.brokers);
        let ids = self.broker_ids.get(..brokers).filter(|ids| !(1..).zip(*ids).all(|(number, id)| number == *id));
        let legend = ids.map(|ids| match ids {
            [id] => format!("Broker 1 in the simulation is your broker {id}."),
            _ => format!("Brokers {} in the simulation are your brokers {}.", listed(1..=brokers), listed(ids)),
        });
        if let Some(legend) = &legend {
            script += &format!("# {legend}\n");
        }
        let (steps, broker_ids) = (verdict.steps.clone(), ids.unwrap_or_default().to_vec());
        Some(Proof { promise: self.promise.to_owned(), script, steps, legend, broker_ids })
    }
}

impl Proof {
    /// `None` if the script's brokers need no other ids.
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

fn unclean_election(design: &Design, broker_ids: &[u32]) -> Verdict {
    let stale = design.topic.replication_factor.clamp(2, 3);
    let (min_isr, elr) = (design.topic.min_in_sync.min(stale - 1), design.cluster.elr);
    let crashes: String = (1..stale).map(|id| format!("crash {id}\n")).collect();
    let script = format!(
        "version 1\ncluster brokers={stale} controllers=1 min.insync.replicas={min_isr} \
         unclean.leader.election.enable=true elr={elr}\nproducer p1 acks=all\nwait 100\nmark show\n\
         crash {stale}\nwait 12000\n\
         send p1 key=ada value=+50\nflush p1\nwait 600\n{crashes}wait 12000\nstart {stale}\nwait 5000\n"
    );
    let id = broker_ids.get(usize::from(stale) - 1).copied().unwrap_or(stale.into());
    let steps = vec![
        format!("Broker {id} crashes and drops out of the ISR."),
        "The producer sends a record, which is acknowledged.".to_owned(),
        "Every broker that has the record crashes.".to_owned(),
        format!("Broker {id} restarts and is elected without the record, so the record is lost."),
    ];
    let says = "An unclean election picks a leader that lacks an acknowledged record.".to_owned();
    let outcome = Outcome::Broken(Part::Topic, Knob::UncleanElections);
    Verdict { outcome, says, script: Some(script), steps, down: Vec::new() }
}
