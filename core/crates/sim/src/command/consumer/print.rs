//! Prints a consumer's settings as a script spells them.

use super::{ConsumerSettings, GroupProtocol, Membership, OffsetReset, Polls};
use std::fmt;

impl fmt::Display for ConsumerSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "poll={} auto.offset.reset={}", self.polls, self.auto_offset_reset)?;
        write!(f, " max.poll.records={} work.ms={}", self.max_poll_records, self.work_ms)?;
        if let Some(program) = self.program {
            write!(f, " program={}", program.word())?;
        }
        let committed = |ms| write!(f, " enable.auto.commit=true auto.commit.interval.ms={ms}");
        self.auto_commit_ms.map_or(Ok(()), committed)?;
        if self.reads_committed {
            f.write_str(" isolation.level=read_committed")?;
        }
        self.member.map_or(Ok(()), |member| member.normalized().fmt(f))
    }
}

/// With a blank before it. What is as it is by default is left out.
impl fmt::Display for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let default = Membership::of(self.group);
        write!(f, " group={}", self.group)?;
        if self.protocol == GroupProtocol::Consumer {
            f.write_str(" group.protocol=consumer")?;
        }
        if self.strategies != default.strategies {
            write!(f, " partition.assignment.strategy={}", self.strategies)?;
        }
        if let Some(assignor) = self.assignor_vote() {
            write!(f, " group.remote.assignor={}", assignor.word())?;
        }
        if let Some(id) = self.client_id {
            write!(f, " client.id={id}")?;
        }
        if let Some(id) = self.instance_id {
            write!(f, " group.instance.id={id}")?;
        } else if self.is_static {
            f.write_str(" static=true")?;
        }
        if self.every_topic {
            f.write_str(" every.topic=true")?;
        }
        let times = [
            ("session.timeout.ms", self.session_ms, default.session_ms),
            ("heartbeat.interval.ms", self.heartbeat_ms, default.heartbeat_ms),
            ("max.poll.interval.ms", self.max_poll_interval_ms, default.max_poll_interval_ms),
        ];
        let mut chosen = times.into_iter().filter(|(_, value, default)| value != default);
        chosen.try_for_each(|(name, value, _)| write!(f, " {name}={value}"))
    }
}

impl fmt::Display for Polls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Polls::InALoop => "loop",
            Polls::ByHand => "hand",
        })
    }
}

impl fmt::Display for OffsetReset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OffsetReset::Earliest => f.write_str("earliest"),
            OffsetReset::Latest => f.write_str("latest"),
            OffsetReset::None => f.write_str("none"),
            OffsetReset::ByDuration(ms) => write!(f, "by_duration:PT{}.{:03}S", ms / 1_000, ms % 1_000),
        }
    }
}
