//! The words of the language: what each command is called and what may stand behind it.
//! The parser's errors, the terminal's completion and the printed help read the same table.

use super::Command;

/// One command, for people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandHelp {
    pub word: &'static str,
    pub usage: &'static str,
    pub says: &'static str,
}

const fn help(word: &'static str, usage: &'static str, says: &'static str) -> CommandHelp {
    CommandHelp { word, usage, says }
}

/// Every command, in the order in which a script meets them.
pub const COMMANDS: [CommandHelp; 53] = [
    help("cluster", "cluster brokers=3 controllers=1", "starts brokers 1 to n; broker 1 leads"),
    help("network", "network latency.ms=10 jitter.ms=0", "sets the latency of every link"),
    help("link", "link 2-1 latency.ms=200", "sets the latency in one direction"),
    help("producer", "producer p1 acks=all linger.ms=5 batch.size=16384", "adds a producer"),
    help("consumer", "consumer c1 poll=loop auto.offset.reset=latest", "adds a consumer"),
    help("schedule", "schedule auto", "auto: messages arrive when due; hand: you deliver them"),
    help("send", "send p1 key=ada value=+50 partition=0 topic=t1", "gives a producer one record"),
    help("transaction", "transaction p1 begin", "begins, commits or aborts a producer's transaction"),
    help("add-offsets", "add-offsets p1 consumer=c1", "commits a consumer's position in a producer's transaction"),
    help("flush", "flush p1", "sends the open batch now"),
    help("fetch", "fetch 2", "makes a follower fetch now"),
    help("poll", "poll c1", "makes a consumer poll once"),
    help("commit", "commit c1", "commits a consumer's position"),
    help("seek", "seek c1 offset=0", "moves a consumer's position"),
    help("close", "close c1", "closes a consumer, which leaves its group"),
    help("restart", "restart c1", "restarts a consumer; for a broker, use stop and start"),
    help("deploy", "deploy c1 program=balances-v2", "runs a different program, which builds its table from the log"),
    help("storage", "storage keep", "sets what happens to records that have been read"),
    help("topic", "topic orders partitions=6", "creates a topic, or adds partitions to it, through the controller"),
    help("config", "config min.insync.replicas=2", "changes the topic's settings, through the controller"),
    help("commit-rule", "commit-rule isr", "sets when a record counts as committed"),
    help("truncation-rule", "truncation-rule kip-320", "sets where a new follower truncates its log"),
    help(
        "crash",
        "crash 2",
        "kills any process, even a producer; keep=8 cuts the power with only the records before offset 8 flushed",
    ),
    help("stop", "stop 2", "makes a broker hand over leadership and stop cleanly"),
    help("start", "start 2", "starts a process that is down"),
    help("freeze", "freeze 2", "freezes a process"),
    help("thaw", "thaw 2", "resumes a frozen process"),
    help("wipe", "wipe 2", "empties the disk of a broker that is down"),
    help("sync", "sync 2", "flushes a broker's writes to disk"),
    help("slow-disk", "slow-disk 2 ms=400", "sets how long a broker's disk writes take"),
    help("clock", "clock 2 ahead.ms=60000", "sets how far a broker's clock is ahead"),
    help("fencing", "fencing sequence=false", "sets which counters brokers check before they accept a request"),
    help("disconnect", "disconnect p1-1", "breaks a client's connection, so its pending requests fail"),
    help("cut", "cut 2-1", "drops everything on a link; both=true cuts both directions"),
    help("heal", "heal 2-1", "restores a link that was cut"),
    help("drop-next", "drop-next fetch 2-1", "drops the next message of this kind on a link"),
    help("elect", "elect preferred", "triggers a preferred or unclean leader election"),
    help("reassign", "reassign 2,3,1", "moves the partition to these brokers; the first is preferred"),
    help("fence", "fence 2", "makes the controller declare a broker dead"),
    help("learn", "learn 2", "makes a broker fetch the metadata now"),
    help("heartbeat", "heartbeat 2", "makes a broker send its heartbeat now"),
    help("register", "register 2", "makes a newly started broker register now"),
    help("check-isr", "check-isr 1", "makes a leader check for lagging replicas now"),
    help("checkpoint", "checkpoint 2", "makes a broker save its high watermark to disk now"),
    help("check-retention", "check-retention 1", "makes a broker look for old segments to delete now"),
    help("delete-records", "delete-records before=5", "deletes records before this offset (default: high watermark)"),
    help("hold", "hold 2-1", "holds back messages in one direction"),
    help("release", "release 2-1", "releases held messages"),
    help("deliver", "deliver fetch.2-1.4", "delivers one message now"),
    help("drop", "drop fetch.2-1.4", "drops one message"),
    help("wait", "wait 500", "lets this many milliseconds pass"),
    help("step", "step 1", "runs the next scheduled events"),
    help("mark", "mark name", "names this point in the script"),
];

/// Gives every command its word, with no catch-all, and the tests the list of them.
macro_rules! words {
    ($($command:ident => $word:literal,)+) => {
        impl Command {
            /// The first word of its line in a script.
            #[must_use]
            pub fn word(&self) -> &'static str {
                match self {
                    Command::On { command, .. } | Command::OnTopic { command, .. } => command.word(),
                    $(Command::$command { .. } => $word,)+
                }
            }
        }

        #[cfg(test)]
        const WORDS: &[&str] = &[$($word),+];
    };
}

words! {
    Cluster => "cluster",
    Network => "network",
    Link => "link",
    Producer => "producer",
    Consumer => "consumer",
    Schedule => "schedule",
    Send => "send",
    Transaction => "transaction",
    SendOffsets => "add-offsets",
    Flush => "flush",
    Fetch => "fetch",
    Poll => "poll",
    Commit => "commit",
    Seek => "seek",
    Close => "close",
    Restart => "restart",
    Deploy => "deploy",
    Storage => "storage",
    Topic => "topic",
    Config => "config",
    CommitRule => "commit-rule",
    TruncationRule => "truncation-rule",
    Crash => "crash",
    Stop => "stop",
    Start => "start",
    Freeze => "freeze",
    Thaw => "thaw",
    Wipe => "wipe",
    Sync => "sync",
    SlowDisk => "slow-disk",
    Clock => "clock",
    Fencing => "fencing",
    Disconnect => "disconnect",
    Cut => "cut",
    Heal => "heal",
    DropNext => "drop-next",
    Elect => "elect",
    Reassign => "reassign",
    Fence => "fence",
    Learn => "learn",
    Heartbeat => "heartbeat",
    Register => "register",
    CheckIsr => "check-isr",
    Checkpoint => "checkpoint",
    CheckRetention => "check-retention",
    DeleteRecords => "delete-records",
    Hold => "hold",
    Release => "release",
    Deliver => "deliver",
    Drop => "drop",
    Wait => "wait",
    Step => "step",
    Mark => "mark",
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_has_every_command_and_nothing_else() {
        let words = COMMANDS.map(|help| help.word);
        assert_eq!(words, WORDS);
    }
}
