//! Prints the options of `process`, `save` and `relay`, leaving out the defaults.

use crate::application::{
    CommitMode, CommitOffsetRule, DatabaseRole, Emit, HandlerSettings, OnError, OutageKind, PoolSettings, Rekey,
    RetryTopic, RetryWait, SaveMode, Service, WorkOrder, WriteMode,
};
use crate::command::print::Value;
use std::fmt;

/// Gives an enum the words by which scripts know its variants.
macro_rules! spelled {
    ($type:ident: $($variant:ident = $word:literal),+) => {
        impl $type {
            pub(super) const ALL: &[Self] = &[$(Self::$variant),+];
            pub(super) const WORDS: &[&str] = &[$($word),+];
        }

        impl fmt::Display for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(match self { $(Self::$variant => $word),+ })
            }
        }
    };
}

spelled!(CommitMode: After = "after", Before = "before", Auto = "auto");
spelled!(CommitOffsetRule: LowestUnfinished = "lowest-unfinished", HighestFinished = "highest-finished");
spelled!(Emit: Updates = "updates", Final = "final");
spelled!(RetryWait: Sleep = "sleep", Pause = "pause");
spelled!(SaveMode: DualWrite = "dual-write", Outbox = "outbox");
spelled!(WorkOrder: Key = "key", None = "none");
spelled!(WriteMode: Insert = "insert", Upsert = "upsert", WithOffset = "with-offset");

/// Each option starts with a space.
impl fmt::Display for HandlerSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let default = HandlerSettings::default();
        if let Some(producer) = self.producer {
            write!(f, " producer={producer}")?;
        }
        if let Some(topic) = self.output {
            write!(f, " output.topic={topic}")?;
        }
        if self.is_manual {
            f.write_str(" calls=hand")?;
        }
        match self.rekey {
            Some(Rekey::Field(field)) => write!(f, " key.field={field}")?,
            Some(Rekey::Hashed(keys)) => write!(f, " keys={keys}")?,
            Some(Rekey::WithoutWindow) => f.write_str(" key.window=drop")?,
            None => {}
        }
        if self.keeps_timestamp {
            f.write_str(" keep.timestamp=true")?;
        }
        if let Some((database, mode)) = self.database {
            write!(f, " database={database} write={mode}")?;
        }
        if self.commit != default.commit {
            write!(f, " commit={}", self.commit)?;
        }
        if self.fail_on.is_some() {
            write!(f, " fail.on={}", Value(self.fail_on.as_deref()))?;
        }
        if self.retries != default.retries {
            write!(f, " retries={}", self.retries)?;
        }
        if self.retry_backoff_ms != default.retry_backoff_ms {
            write!(f, " retry.backoff.ms={}", self.retry_backoff_ms)?;
        }
        if let Some(ms) = self.retry_backoff_max_ms {
            write!(f, " retry.backoff.max.ms={ms}")?;
        }
        if self.retry_wait != default.retry_wait {
            write!(f, " retry.wait={}", self.retry_wait)?;
        }
        if let Some(PoolSettings { workers, order, commit_offset }) = self.pool {
            write!(f, " workers={workers} order={order} commit.offset={commit_offset}")?;
        }
        if !self.other_topics.is_empty() {
            let topics: Vec<_> = self.other_topics.iter().map(ToString::to_string).collect();
            write!(f, " other.topics={}", topics.join(","))?;
        }
        self.operator.fmt(f)?;
        if let Some(Service { name, fail_one_in, fail_ms, has_idempotency_key }) = self.service {
            write!(f, " service={name} fail.ms={fail_ms}")?;
            fail_one_in.map_or(Ok(()), |records| write!(f, " fail.one.in={records}"))?;
            if has_idempotency_key {
                f.write_str(" idempotency.key=true")?;
            }
        }
        if let Some(RetryTopic { topic, attempts }) = self.retry_topic {
            write!(f, " retry.topic={topic} retry.attempts={attempts}")?;
        }
        if self.delay_ms != default.delay_ms {
            write!(f, " delay.ms={}", self.delay_ms)?;
        }
        match self.on_error {
            OnError::Crash => Ok(()),
            OnError::Skip => f.write_str(" on.error=skip"),
            OnError::Release => f.write_str(" on.error=release"),
            OnError::DeadLetter(topic) => write!(f, " dead.letter.topic={topic}"),
        }
    }
}

impl fmt::Display for OutageKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            OutageKind::Down => "down",
            OutageKind::NoReply => "no-reply",
        })
    }
}

impl fmt::Display for DatabaseRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DatabaseRole::Saves(mode) => write!(f, "mode={mode}"),
            DatabaseRole::Relays(relay) => write!(f, "interval.ms={}", relay.interval_ms),
        }
    }
}
