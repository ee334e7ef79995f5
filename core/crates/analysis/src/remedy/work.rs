//! The remedies for what a consumer's program does.

use kafka_lab_sim::application::{CallError, DatabaseName, HandlerSettings, RetryWait};

use super::case::Case;
use super::{Edit, Options, Remedy, Selector, needed};
use crate::ids::{ConsumerIndex, TopicName};
use crate::summary::WorkCause;
use crate::words::duration;

/// What a record may take once its work has a time limit.
const WORK_LIMIT_MS: u32 = 1_000;
/// A handler without retries gets this many.
const RETRIES: u32 = 10;
/// How long the reader of a retry topic lets each record rest.
const RETRY_DELAY_MS: u32 = 10_000;
/// Enough for a group to form, and to take what has waited.
const CATCH_UP_MS: i64 = 10_000;

impl Case<'_> {
    pub(super) fn for_work(self, cause: WorkCause) -> Option<Remedy> {
        Some(match cause {
            WorkCause::SlowRecord { consumer, .. } => self.limit_work(consumer)?,
            WorkCause::Starved { heavy, starved, .. } => self.separate_topics(heavy, starved)?,
            WorkCause::NoPolls { consumer, .. } | WorkCause::StoppedPolling { consumer, .. } => {
                let mut remedy = self.on("consumer", Selector::Consumer, &[consumer], options!["poll" = "loop"]);
                remedy.edits.push(Edit::Remove(Selector::Poll(consumer)));
                remedy
            }
            WorkCause::Paused { consumer, is_ongoing: true } => {
                let script = self.name(format!("resume {consumer}"));
                let resume = Remedy::new(
                    self.name(format!("Resume consumer {consumer}'s partitions")),
                    vec![Edit::Continue { script }],
                );
                self.play_on(resume, CATCH_UP_MS)
            }
            WorkCause::RetriesTooShort { retries, span_ms, outage_ms, .. } => {
                let outage_ms = outage_ms.unwrap_or(self.world.tick.0 - self.finding.tick.0 + span_ms);
                let attempts = if retries == 0 { RETRIES } else { retries };
                let backoff_ms = (outage_ms / i64::from(attempts) / 1_000 + 1) * 1_000;
                let mut options = needed([
                    (retries == 0, options!["retries" = attempts]),
                    (true, options!["retry.backoff.ms" = backoff_ms, "retry.backoff.max.ms"]),
                ]);
                let total_ms = (outage_ms + backoff_ms) * self.finding.records.max(1) as i64;
                options.extend(self.keep_polling(total_ms));
                self.play_on(self.on_handlers(options), total_ms)
                    .costing("A retry in place holds up the records behind it.")
            }
            WorkCause::RetryTopicUnread { topic, .. } => {
                let member = self.members().find(|member| member.handler().is_some())?;
                let name = self.name(format!("{}-retries", member.id));
                let script = self.copy_of(member.id, &name, &name, topic, Some(RETRY_DELAY_MS))?;
                let text = self.name(format!("Add a group that reads {topic}, with the same handler"));
                Remedy::new(text, vec![Edit::Append { after: Selector::Process(member.id), script }])
            }
            _ => return None,
        })
    }

    /// A handler that keeps retrying gets through once its service is back.
    pub(super) fn outwait(self, service: DatabaseName, error: CallError) -> Option<Remedy> {
        let backoff_ms = i64::from(self.handler()?.backoff_ms(u32::MAX));
        let (ms, restore) = match error {
            CallError::Flaky { ms } => ((i64::from(ms) + backoff_ms) * self.finding.records.max(1) as i64, None),
            CallError::Down { until } | CallError::NoReply { until } => match until {
                Some(until) => ((until.0 - self.world.tick.0).max(0) + backoff_ms, None),
                None => (backoff_ms, Some(format!("service {service} up"))),
            },
        };
        let mut remedy = match restore {
            Some(script) => Remedy::new(format!("Bring service {service} back"), vec![Edit::Continue { script }]),
            None => Remedy::new(format!("Wait for service {service}"), Vec::new()),
        };
        let options = self.keep_polling(self.world.tick.0 - self.finding.tick.0 + ms);
        if !options.is_empty() {
            remedy = remedy.and(self.on_handlers(options));
        }
        Some(self.play_on(remedy, ms + CATCH_UP_MS))
    }

    /// Retries that last this long would get a handler that sleeps removed from its group.
    pub(super) fn keep_polling(self, retries_ms: i64) -> Options {
        let is_too_long = self
            .members()
            .any(|it| it.settings.subscription().is_some_and(|it| retries_ms >= it.max_poll_interval_ms.into()));
        let sleeps = self.handler().is_some_and(|it| it.retry_wait == RetryWait::Sleep && it.can_pause());
        needed([(is_too_long && sleeps, options!["retry.wait" = "pause"])])
    }

    /// Records that take longer can only be seen to arrive in a longer run.
    fn play_on(self, mut remedy: Remedy, ms: i64) -> Remedy {
        let ms = ms.min(86_400_000);
        remedy.text += &format!(", then play on for {}", duration(ms));
        remedy.edits.push(Edit::Continue { script: format!("wait {ms}") });
        remedy
    }

    fn limit_work(self, consumer: ConsumerIndex) -> Option<Remedy> {
        let member = self.world.consumers.get(&consumer)?;
        let is_usual = member.settings.work_ms > WORK_LIMIT_MS;
        let options = needed([
            (self.slow_ms(member).is_some_and(|ms| ms > WORK_LIMIT_MS), options!["slow.ms" = WORK_LIMIT_MS]),
            (is_usual, options!["work.ms" = WORK_LIMIT_MS]),
        ]);
        let mut remedy =
            Some(options).filter(|options| !options.is_empty()).map(|options| self.on_consumers(options))?;
        if is_usual {
            remedy.edits.push(Edit::Set(Selector::Work(consumer), options!["ms" = WORK_LIMIT_MS]));
        }
        Some(
            remedy.costing(
                "That takes a timeout in the application, which also has to decide what becomes of the record.",
            ),
        )
    }

    /// Gives one of the two topics a group of its own: the one that is among the handlers' `other.topics`.
    fn separate_topics(self, heavy: TopicName, starved: TopicName) -> Option<Remedy> {
        let others = &self.handler()?.other_topics;
        let moved = [heavy, starved].into_iter().find(|topic| others.contains(topic))?;
        let kept: Vec<_> = others.iter().filter(|topic| **topic != moved).map(|topic| self.name(topic)).collect();
        let options =
            if kept.is_empty() { options!["other.topics"] } else { options!["other.topics" = kept.join(",")] };
        let (mut edits, group) = (self.on_handlers(options).edits, self.name(format!("{}-{moved}", self.group()?)));
        for id in self.member_ids() {
            let script = self.copy_of(id, &self.name(format!("{id}-{moved}")), &group, moved, None)?;
            edits.push(Edit::Append { after: Selector::Process(id), script });
        }
        Some(Remedy::new(self.name(format!("Read {moved} in a separate group")), edits))
    }

    /// The lines for another consumer with the same work. With `delay_ms`, it is the reader of a retry topic.
    fn copy_of(
        self,
        id: ConsumerIndex,
        name: &str,
        group: &str,
        topic: TopicName,
        delay_ms: Option<u32>,
    ) -> Option<String> {
        let member = self.world.consumers.get(&id)?;
        let (settings, handler) = (member.settings, &member.handler()?.settings);
        let slow = self.world.features().and_then(|it| it.clients.get(&id.into())?.slow.as_ref());
        let slow = slow.map(|(text, ms)| format!(" slow.on={text:?} slow.ms={ms}")).unwrap_or_default();
        let consumer = format!(
            "consumer {name} group.id={group} topic={topic} auto.offset.reset=earliest enable.auto.commit=false \
             max.poll.records={} work.ms={}{slow}",
            settings.max_poll_records, settings.work_ms
        );
        let delay_ms = delay_ms.unwrap_or(handler.delay_ms);
        let copy = HandlerSettings { producer: None, other_topics: Vec::new(), delay_ms, ..(**handler).clone() };
        Some(self.name(match handler.producer {
            Some(_) => format!("producer {name}-out\n{consumer}\nprocess {name} producer={name}-out{copy}"),
            None => format!("{consumer}\nprocess {name}{copy}"),
        }))
    }
}
