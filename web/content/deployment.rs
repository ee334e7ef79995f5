//! The words of "Try your deployment".

pub(super) const CONSUMERS: &str = "Consumers in the group";
pub(super) const PARTITIONS: &str = "Partitions";
pub(super) const AWAY: &str = "Downtime per consumer (s)";
pub(super) const PAUSE: &str = "Pause between restarts (s)";
pub(super) const WORK: &str = "Work between polls (s)";
pub(super) const RATE: &str = "Records per second, per partition";
pub(super) const RESTARTS: &str = "Consumers are restarted";
pub(super) const ONE_BY_ONE: &str = "one by one";
pub(super) const TOGETHER: &str = "all at once";
pub(super) const ENDS: &str = "Their processes are";
pub(super) const CLOSED: &str = "stopped cleanly";
pub(super) const KILLED: &str = "killed";
pub(super) const NAMES: &str = "Their names are";
pub(super) const RANDOM: &str = "new on every start";
pub(super) const FIXED: &str = "fixed (group.instance.id)";
pub(super) const DEPLOY: &str = "Deploy";
pub(super) const DEPLOYING: &str = "Deploying…";

pub(super) const EAGER: &str = "range (the default)";
pub(super) const COOPERATIVE: &str = "cooperative-sticky";
pub(super) const CONSUMER: &str = "the new protocol";

pub(super) const OUTCOME: &str = "What the deployment costs";
pub(super) const STOPPED: &str = "Time without a reader";
pub(super) const REBALANCES: &str = "Rebalances";
pub(super) const REPEATED: &str = "Records read twice";
pub(super) const WATCH: &str = "Watch";
pub(super) const NOTE: &str = "In each picture, a row is a partition, and the colours show which consumer reads it. \
    Red means it has no reader. The time without a reader is summed across all partitions.";
pub(super) const NOT_MODELLED: &str = "A busy consumer only joins a rebalance at its next poll, so the longer it \
    works, the longer partitions wait. With the new protocol, members don't wait for each other, but each only learns \
    its assignment from its next heartbeat, sent every 5 s. So with fast processing or quick restarts, the classic \
    protocol can do better. It also handles a quick restart with just one rebalance. \
    Consumers commit every 5 s and when they are stopped cleanly, so after a kill, 2.5 s of work is redone on average.";

/// Under the numbers of a way in which members could not come back.
pub(super) fn refused(members: usize) -> String {
    let who = if members == 1 {
        "1 restarted consumer was".to_owned()
    } else {
        format!("{members} restarted consumers were")
    };
    format!("{who} refused (UNRELEASED_INSTANCE_ID), because the name was still in use. A manual restart is needed.")
}

/// Before the least and the most that a number can be.
pub(super) const BETWEEN: (&str, &str) = ("Choose a number from ", " to ");
