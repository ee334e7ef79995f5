//! The words of "Try your deployment".

pub(super) const CONSUMERS: &str = "Consumers in the group";
pub(super) const PARTITIONS: &str = "Partitions";
pub(super) const AWAY: &str = "Each one is gone for (s)";
pub(super) const PAUSE: &str = "Pause before the next (s)";
pub(super) const WORK: &str = "Work between two polls (s)";
pub(super) const RATE: &str = "Records per second, per partition";
pub(super) const RESTARTS: &str = "They are restarted";
pub(super) const ONE_BY_ONE: &str = "one by one";
pub(super) const TOGETHER: &str = "all at once";
pub(super) const ENDS: &str = "Their processes are";
pub(super) const CLOSED: &str = "stopped cleanly";
pub(super) const KILLED: &str = "killed";
pub(super) const NAMES: &str = "Their names are";
pub(super) const RANDOM: &str = "new after each start";
pub(super) const FIXED: &str = "fixed (group.instance.id)";
pub(super) const DEPLOY: &str = "Deploy";
pub(super) const DEPLOYING: &str = "Deploying…";

pub(super) const EAGER: &str = "range (the default)";
pub(super) const COOPERATIVE: &str = "cooperative-sticky";
pub(super) const CONSUMER: &str = "the new protocol";

pub(super) const OUTCOME: &str = "What the deployment costs";
pub(super) const STOPPED: &str = "Without a reader";
pub(super) const REBALANCES: &str = "Rebalances";
pub(super) const REPEATED: &str = "Records read twice";
pub(super) const WATCH: &str = "Watch";
pub(super) const NOTE: &str = "Each row of a picture is a partition, and its colours are the consumers that read it. \
    Red means it has no reader. The time without a reader is added up over all partitions.";
pub(super) const NOT_MODELLED: &str = "A busy consumer only takes part once it asks for new records, so the longer its \
    work, the longer partitions wait. With the new protocol, nobody waits for the others. But a consumer only learns \
    what to read in the reply to its next heartbeat, every 5 s. So with short work or quick restarts, the old \
    protocol can do better. It also covers a quick stop and start in a single rebalance. \
    Consumers commit every 5 s and when they are stopped cleanly, so a killed one repeats 2.5 s of work on average.";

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
