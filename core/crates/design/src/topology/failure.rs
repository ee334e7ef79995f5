//! Which records fail in a worker, what it does with them, and what that costs it.

use super::{Context, NodeId, NodeKind, Parameter, Topology};
use crate::application::HandlerSettings;
use crate::design::Commit;
use crate::design::rate::Rate;

/// One kind of failure in one worker.
#[derive(Clone, Copy, Debug)]
pub(super) struct FailureMode {
    /// One record in this many fails.
    pub one_in: u64,
    /// `None` for a bad record, which never succeeds.
    pub duration_ms: Option<u64>,
    /// How long the worker's retries hold up its queue, without a poll.
    pub retrying_ms: u64,
    /// How often the record goes through the retry topic, and how long that takes.
    pub deferrals: u64,
    pub deferred_ms: u64,
    /// It still fails on its last attempt.
    pub is_given_up: bool,
    /// It then crashes its consumer again after every restart.
    pub blocks: bool,
}

impl FailureMode {
    /// How long the records behind it wait. A crash loop that never ends is a failure of its own, and isn't counted.
    pub(super) fn waiting_ms(self) -> u64 {
        let is_looping = self.deferrals == 0 && self.duration_ms.is_some();
        self.retrying_ms + if is_looping { self.blocked_ms() } else { 0 }
    }

    /// How long its consumer is in a crash loop; `u64::MAX` if that never ends.
    pub(super) fn blocked_ms(self) -> u64 {
        let left = self.duration_ms.map_or(u64::MAX, |ms| ms.saturating_sub(self.retrying_ms + self.deferred_ms));
        if self.blocks { left } else { 0 }
    }
}

/// A consumer's speed, if it stands still this long for one record in `one_in`.
pub(super) fn slowed(speed: Rate, paused_ms: u64, one_in: u64) -> Rate {
    let working_us = speed.duration_us(one_in).max(1);
    speed.scaled(working_us, working_us.saturating_add(paused_ms.saturating_mul(1_000)))
}

impl Topology {
    /// A bad record never gets past the first worker on a route, except as a dead letter, whose reader expects it.
    pub(super) fn bad_one_in(&self, worker: NodeId, context: &Context) -> Option<u64> {
        let is_read = |source: &NodeId| self.entry(*source).is_some_and(|it| self.inputs(worker).any(|of| of == it.to));
        let shares = self.source_ids().filter(is_read).map(|it| self.parameter(it, Parameter::BadOneIn, context));
        shares.filter(|records| *records > 0).min()
    }

    pub(super) fn meets_bad_records(&self, worker: NodeId, context: &Context) -> bool {
        self.bad_one_in(worker, context).is_some()
    }

    /// The service that a worker calls, if that fails for some records.
    pub(super) fn flaky_service(&self, worker: NodeId, context: &Context) -> Option<NodeId> {
        let service = self.output(worker).filter(|it| self.kind(*it, context) == NodeKind::Service)?;
        (self.parameter(service, Parameter::FailOneIn, context) > 0).then_some(service)
    }

    pub(super) fn meets_failures(&self, worker: NodeId, context: &Context) -> bool {
        self.meets_bad_records(worker, context) || self.flaky_service(worker, context).is_some()
    }

    /// The delay in a worker's retry topic, and how often a record may go there.
    pub(super) fn retry_policy(&self, worker: NodeId, context: &Context) -> Option<(u64, u64)> {
        let topic = self.retry_topic(worker)?;
        Some([Parameter::RetryDelay, Parameter::RetryAttempts].map(|it| self.parameter(topic, it, context)).into())
    }

    /// Bad records come first.
    pub(super) fn failure_modes(&self, node: NodeId, context: &Context) -> Vec<FailureMode> {
        let Some(worker) = self.worker(node) else { return Vec::new() };
        let flaky = self.flaky_service(node, context).map(|service| {
            let [one_in, ms] =
                [Parameter::FailOneIn, Parameter::FailDuration].map(|it| self.parameter(service, it, context));
            (one_in, Some(ms))
        });
        let (delay_ms, attempts) = self.retry_policy(node, context).unwrap_or((1, 0));
        let backoff_ms = u64::from(HandlerSettings::default().retry_backoff_ms);
        // An early commit or a share group's delivery limit gets a consumer past the record.
        let moves_on = worker.skips || worker.group.commit == Commit::BeforeWork || worker.sharing.is_enabled;
        let mode = |(one_in, duration_ms): (u64, Option<u64>)| {
            let lasts_ms = duration_ms.unwrap_or(u64::MAX);
            let retrying_ms = lasts_ms.div_ceil(backoff_ms).min(worker.retries.into()) * backoff_ms;
            let deferrals = lasts_ms.saturating_sub(retrying_ms).div_ceil(delay_ms).min(attempts);
            let deferred_ms = deferrals * delay_ms;
            let is_given_up = retrying_ms + deferred_ms < lasts_ms;
            let blocks = is_given_up && !moves_on && self.dead_letters(node).is_none();
            FailureMode { one_in, duration_ms, retrying_ms, deferrals, deferred_ms, is_given_up, blocks }
        };
        self.bad_one_in(node, context).map(|one_in| (one_in, None)).into_iter().chain(flaky).map(mode).collect()
    }
}
