//! A setting is only named if it decided the outcome: with a better value, the same script does less of that harm.

use kafka_lab_view::summary::{Finding, Setting, Summary};

use super::{play, scripts};

/// The commands that take a setting, and a better value for it.
fn remedy(setting: &Setting) -> (&'static str, &'static str) {
    match (setting.name, setting.value.as_str()) {
        ("acks", _) => ("producer", "all"),
        ("linger.ms", _) => ("producer", "0"),
        ("transaction.timeout.ms", "900000") => ("producer", "5000"),
        ("retries" | "delivery.timeout.ms" | "max.block.ms" | "transaction.timeout.ms", _) => ("producer", "900000"),
        ("max.request.size" | "buffer.memory", _) => ("producer", "20000000"),
        ("max.in.flight.requests.per.connection", _) => ("producer", "1"),
        ("enable.idempotence", "true") => ("producer", "false"),
        ("enable.idempotence", _) => ("producer", "true"),
        ("auto.offset.reset", "earliest") => ("consumer", "latest"),
        ("auto.offset.reset", _) => ("consumer", "earliest"),
        ("enable.auto.commit", "true") => ("consumer", "false"),
        ("enable.auto.commit", _) => ("consumer", "true auto.commit.interval.ms=100"),
        ("auto.commit.interval.ms", _) => ("consumer", "100"),
        ("max.poll.records", _) => ("consumer", "1"),
        ("max.poll.interval.ms", _) | ("session.timeout.ms", "6000") => ("consumer", "900000"),
        ("session.timeout.ms", _) => ("consumer", "6000"),
        ("share.record.lock.duration.ms", _) => ("share-group", "60000"),
        ("share.partition.max.record.locks", _) => ("share-group", "4000"),
        ("on.error", _) => ("process", "crash"),
        ("isolation.level", "read_uncommitted") => ("consumer", "read_committed"),
        ("isolation.level", _) => ("consumer", "read_uncommitted"),
        ("partition.assignment.strategy", _) => ("consumer", "roundrobin"),
        ("group.instance.id", _) => ("consumer", "line-#"),
        ("max.message.bytes", _) => ("cluster topic config", "20000000"),
        ("retention.ms" | "delete.retention.ms", _) => ("cluster topic config", "30d"),
        ("cleanup.policy", _) => ("cluster topic config", "delete"),
        ("segment.ms", _) => ("cluster topic config", "1"),
        ("min.insync.replicas", "1") => ("cluster topic config", "2"),
        ("min.insync.replicas", _) => ("cluster topic config", "1"),
        ("unclean.leader.election.enable", "true") => ("cluster topic config", "false"),
        ("unclean.leader.election.enable" | "transaction.partition.verification.enable", _) => ("cluster", "true"),
        ("replication.factor" | "offsets.topic.replication.factor", "1") => ("cluster", "3 brokers=3 controllers=1"),
        (
            "offsets.topic.replication.factor"
            | "transaction.state.log.replication.factor"
            | "transaction.state.log.min.isr",
            _,
        ) => ("cluster", "1"),
        ("offsets.retention.minutes" | "transactional.id.expiration.ms", _) => ("cluster", "20d"),
        ("transaction.version", _) => ("cluster", "2"),
        _ => panic!("add a better value for {setting}"),
    }
}

fn with_remedy(script: &str, setting: &Setting) -> String {
    let (commands, value) = remedy(setting);
    let options = format!("{}={value}", setting.name);
    let name = |word: &str| word.split('=').next().map(str::to_owned);
    let lines = script.lines().enumerate().map(|(number, line)| {
        let (mut words, own): (Vec<_>, _) =
            (line.split_whitespace().collect(), options.replace('#', &number.to_string()));
        if words.first().is_some_and(|verb| commands.split(' ').any(|command| command == *verb)) {
            words.retain(|word| options.split(' ').all(|option| name(option) != name(word)));
            words.push(&own);
        }
        words.join(" ") + "\n"
    });
    let script: String = lines.collect();
    // The finding says that the topic's limit has to rise with the producer's.
    let topics_limit = Setting { name: "max.message.bytes", value: String::new() };
    if setting.name == "max.request.size" { with_remedy(&script, &topics_limit) } else { script }
}

fn findings(script: &str) -> Vec<Finding> {
    let run = play(script);
    Summary::of(&run, run.len()).findings
}

/// The records that suffer this kind of harm for any reason, or else whether the finding is still there.
fn harm(all: &[Finding], like: &Finding) -> usize {
    let similar = all.iter().filter(|it| (it.kind, it.client) == (like.kind, like.client));
    match like.records {
        0 => similar.filter(|it| std::mem::discriminant(&it.cause) == std::mem::discriminant(&like.cause)).count(),
        _ => similar.map(|it| it.records).sum(),
    }
}

#[test]
fn changing_a_blamed_setting_shrinks_the_harm() {
    let (mut tried, mut useless) = (0, Vec::new());
    for (path, text) in scripts() {
        let mut script = String::new();
        for line in text.lines() {
            script.extend([line.split('#').next().unwrap(), "\n"]);
            let before = if line.contains("# findings: ") { findings(&script) } else { continue };
            for (finding, setting) in before.iter().flat_map(|it| it.cause.settings().into_iter().map(move |s| (it, s)))
            {
                tried += 1;
                let after = findings(&with_remedy(&script, &setting));
                if harm(&after, finding) >= harm(&before, finding) {
                    useless.push(format!("{path}: {setting}: {after:?}"));
                }
            }
        }
    }
    assert!(useless.is_empty() && tried >= 40, "{tried} tried\n{}", useless.join("\n"));
}
