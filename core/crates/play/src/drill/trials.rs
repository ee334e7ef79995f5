//! Plays everyday trouble on copies of a cluster that has recovered, to see whether its fix holds.

use super::Terms;
use super::changes::{self, Change};
use super::checks::Evidence;
use super::reading::Reading;
use crate::actions::menu::parse_lines;
use crate::groups::GroupPhase;
use crate::ids::{GroupIndex, Tick};
use crate::live::LiveCluster;
use crate::narration::duration;
use crate::narration::waits::NO_SPARE_COPY;
use crate::summary::FindingKind;
use crate::waits::{Risk, risks};
use crate::world::{Consumer, Process};

/// About as long as a slow deployment takes.
const OUTAGE_MS: i64 = 45_000;
const RECOVERY_MS: i64 = 15_000;
/// How long a broker is down, and how long it then gets to catch up.
const RESTART_MS: i64 = 10_000;
/// Kafka's default session, with time for a rebalance to begin.
const FREEZE_MS: i64 = 60_000;
/// The same on top of Kafka's default `max.poll.interval.ms`.
const HANG_MS: i64 = 300_000 + FREEZE_MS;

/// The result of one kind of trouble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    pub label: String,
    pub is_harmful: bool,
    pub evidence: String,
    /// The lines that cause the trouble. `None` if the harm was calculated.
    pub script: Option<String>,
}

#[derive(Clone, Copy, Debug)]
enum Trouble {
    Outage,
    /// A member's process stops without leaving, or its application does while its heartbeats go on.
    Stall {
        group: GroupIndex,
        is_frozen: bool,
    },
    Restarts,
}

#[derive(Clone, Debug)]
struct Plan {
    trouble: Trouble,
    label: String,
    script: String,
    duration_ms: i64,
}

/// Call [`Trials::advance`] until it returns false.
#[derive(Clone, Debug)]
pub struct Trials {
    terms: Terms,
    start: LiveCluster,
    before: Reading,
    changes: Vec<Change>,
    /// The current one is last.
    plans: Vec<Plan>,
    copy: Option<LiveCluster>,
    results: Vec<Trial>,
}

impl Trials {
    pub(super) fn new(terms: &Terms, call: &Reading, live: &LiveCluster) -> Self {
        let before = Reading::of(live);
        let changes = changes::between(call, &before);
        let stalls = call.groups().flat_map(|group| stalls(call, &before, group));
        let mut plans: Vec<_> = [outage(call, &before)].into_iter().chain(stalls).chain([restarts(&before)]).collect();
        plans.reverse();
        let results = calculated_risks(call, &before, &changes);
        Trials { terms: terms.clone(), start: live.clone(), before, changes, plans, copy: None, results }
    }

    /// What is being tried.
    #[must_use]
    pub fn label(&self) -> Option<&str> {
        self.plans.last().map(|plan| plan.label.as_str())
    }

    /// Plays up to this much simulated time, and returns whether there is more to do.
    pub fn advance(&mut self, ms: i64) -> bool {
        let Some(plan) = self.plans.last() else { return false };
        let copy = self.copy.get_or_insert_with(|| {
            let mut copy = self.start.clone();
            copy.execute(&parse_lines(copy.script(), copy.world(), &plan.script).unwrap_or_default());
            copy
        });
        let end = self.before.at.plus_ms(plan.duration_ms);
        copy.seek(copy.now().plus_ms(ms).min(end));
        let has_reacted = |group| {
            let state = copy.world().group_state(group);
            state != self.before.world.group_state(group) || state.is_some_and(|it| it.0 != GroupPhase::Stable)
        };
        let has_reacted = matches!(plan.trouble, Trouble::Stall { group, .. } if has_reacted(group));
        if has_reacted || copy.now() >= end || copy.is_at_limit() {
            let after = Reading::of(copy);
            let result = self.judge(plan, &after, has_reacted, end);
            self.results.push(result);
            self.plans.pop();
            self.copy = None;
        }
        !self.plans.is_empty()
    }

    /// The harmful ones come first.
    #[must_use]
    pub fn finish(mut self) -> Vec<Trial> {
        self.results.sort_by_key(|trial| (!trial.is_harmful, trial.script.is_none()));
        self.results
    }

    fn judge(&self, plan: &Plan, now: &Reading, has_reacted: bool, end: Tick) -> Trial {
        let evidence = Evidence { terms: &self.terms, call: &self.before, checked: &self.before, round: now, now };
        let harm = |kinds: &[FindingKind]| {
            let skipped = || self.before.groups().find_map(|group| evidence.skipped(group, 0));
            kinds.iter().find_map(|kind| evidence.harm(*kind)).or_else(skipped)
        };
        let waited = duration((now.at.0 - self.before.at.0) / 1_000 * 1_000);
        let (problem, otherwise, settings) = match plan.trouble {
            _ if !has_reacted && now.at < end => {
                (Some("The simulation reached its limit first.".to_owned()), String::new(), "")
            }
            Trouble::Outage => (
                harm(&[FindingKind::Lost]),
                "No record would be lost or skipped. A longer outage wasn't tried.".to_owned(),
                "retention.ms retention.bytes segment.ms segment.bytes auto.offset.reset enable.auto.commit",
            ),
            Trouble::Stall { is_frozen, .. } => (
                (!has_reacted).then(|| format!("After {waited} it would still hold its partitions, unread.")),
                format!("It would lose its partitions after about {waited}."),
                if is_frozen { "session.timeout.ms" } else { "max.poll.interval.ms" },
            ),
            Trouble::Restarts => {
                use FindingKind::{Duplicated, Failed, FailedButStored, Lost, LostSilently};
                (
                    harm(&[Lost, LostSilently, Failed, FailedButStored, Duplicated]).or_else(|| no_spare(&self.before)),
                    format!(
                        "With each down for {}, no write would fail, and no record would be lost. Longer stops \
                         weren't tried.",
                        duration(RESTART_MS)
                    ),
                    "min.insync.replicas retries delivery.timeout.ms request.timeout.ms max.block.ms buffer.memory",
                )
            }
        };
        let is_harmful = problem.is_some();
        let evidence = problem.map_or(otherwise, |problem| with_changes(problem, &self.changes, settings));
        Trial { label: plan.label.clone(), is_harmful, evidence, script: Some(plan.script.clone()) }
    }
}

/// The producers' retries can outlast a short restart, and hide that it takes a partition out of service.
fn no_spare(now: &Reading) -> Option<String> {
    let topic = risks(&now.world).into_iter().find_map(|risk| match risk {
        Risk::NoSpareCopy { partitions, .. } => Some(partitions.first()?.topic),
        Risk::NoSpareController | Risk::IsolatedLeader(_) => None,
    })?;
    Some(format!(
        "{NO_SPARE_COPY} of {}. Writes would stall during a restart, and fail if it outlasted `delivery.timeout.ms`.",
        now.name(topic)
    ))
}

fn with_changes(problem: String, changes: &[Change], settings: &str) -> String {
    let related = changes.iter().filter(|change| settings.split(' ').any(|name| name == change.setting));
    related.fold(problem, |text, change| format!("{text} {change}"))
}

fn outage(call: &Reading, now: &Reading) -> Plan {
    let members = || call.groups().flat_map(|group| now.running(group));
    let [close, start] =
        ["close", "start"].map(|verb| String::from_iter(members().map(|it| format!("{verb} {}\n", it.id))));
    Plan {
        trouble: Trouble::Outage,
        label: format!("The consumers are down for {}", duration(OUTAGE_MS)),
        script: now.world.names().resolve(format!("{close}wait {OUTAGE_MS}\n{start}")),
        duration_ms: OUTAGE_MS + RECOVERY_MS,
    }
}

/// A hang takes minutes to play, so it is only tried where the time to notice it has grown.
fn stalls(call: &Reading, now: &Reading, group: GroupIndex) -> Vec<Plan> {
    let owners = || now.running(group).filter(|it| now.world.places(it.id).next().is_some());
    let interval_ms = |it: &Consumer| it.settings.member.map(|member| member.max_poll_interval_ms);
    let longest_ms = call.members(group).map(interval_ms).max().flatten();
    let plan = |member: &Consumer, is_frozen| {
        let (verb, script, duration_ms) = match is_frozen {
            true => ("freezes", format!("freeze {}\nwait {FREEZE_MS}\nthaw {0}", member.id), FREEZE_MS - 1),
            false => ("hangs on a record", format!("work {} ms=1d", member.id), HANG_MS),
        };
        let (label, script) = (format!("{} {verb}", now.name(member.id)), now.world.names().resolve(script));
        Plan { trouble: Trouble::Stall { group, is_frozen }, label, script, duration_ms }
    };
    let frozen = owners().max_by_key(|it| it.settings.member.map(|member| member.session_ms));
    let hanging = owners().max_by_key(|it| interval_ms(it)).filter(|it| interval_ms(it) > longest_ms);
    frozen.map(|it| plan(it, true)).into_iter().chain(hanging.map(|it| plan(it, false))).collect()
}

fn restarts(now: &Reading) -> Plan {
    let running = now.world.brokers.values().filter(|it| it.process == Process::Up);
    let steps: Vec<_> = running.map(|it| format!("stop {0}\nwait {RESTART_MS}\nstart {0}", it.id)).collect();
    Plan {
        trouble: Trouble::Restarts,
        label: "The brokers restart, one at a time".to_owned(),
        duration_ms: 2 * RESTART_MS * steps.len() as i64,
        script: now.world.names().resolve(steps.join(&format!("\nwait {RESTART_MS}\n"))),
    }
}

/// Harm that depends on the moment at which the trouble comes, so that one trial can miss it.
fn calculated_risks(call: &Reading, now: &Reading, changes: &[Change]) -> Vec<Trial> {
    let mut trials = Vec::new();
    for (id, known) in now.partitions().filter(|(id, _)| id.index == 0) {
        let Some((old, log)) = call.metadata(id).zip(known.log) else { continue };
        let mut warn = |label: &str, problem: String, settings| {
            let evidence = with_changes(problem, changes, settings);
            trials.push(Trial { label: label.to_owned(), is_harmful: true, evidence, script: None });
        };
        let outlasts = (0..OUTAGE_MS + RECOVERY_MS).contains(&log.retention_ms)
            || u64::try_from(log.retention_bytes).is_ok_and(|it| it < now.bytes_per_partition(id.topic, OUTAGE_MS));
        if outlasts && old.log != known.log {
            let problem =
                format!("{} can delete a record that has been unread for less than a minute.", now.name(id.topic));
            warn("A consumer falls behind", problem, "retention.ms retention.bytes");
        }
        let minimum = known.topic.min_in_sync;
        if minimum > old.topic.min_in_sync && usize::from(minimum) >= known.partition.replicas.len() {
            let problem = format!("{} would take no writes until the broker is back.", now.name(id.topic));
            warn("A broker is down", problem, "min.insync.replicas");
        }
    }
    trials
}
