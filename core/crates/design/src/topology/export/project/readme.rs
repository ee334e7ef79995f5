//! The project's README.

use super::Project;
use crate::application::WriteMode;
use crate::topology::export::markdown::{bullets, page, plain};
use crate::topology::operation::Operation;
use crate::topology::{NodeId, NodeKind, System};
use crate::words::count;

const RUNNING: &str = "\
You need Java 25, Maven 3.10, and a cluster: `kafka-lab serve`, or Kafka 4.2 or later. Its address is in
`client.properties`, and nowhere else.

```sh
mvn -q
```

That creates the topics, starts one member of each group, sends `samples.txt`, prints what reaches each destination, and
stops. The first run also downloads Kafka's libraries. If one of the topics exists already, it changes nothing.

| Add | To |
|---|---|
| `-Dinstance=1` | Run on the existing topics until Ctrl+C, without samples. The stand-ins consume what is there. |
| `-Dinstance=2` | Do the same beside the first, and share its partitions |
| `-Dreplicas=1` | Use a cluster with too few brokers |";
const WITHOUT_TIERS: &str =
    "\n| `-Dlocal` | Leave out tiered storage, which needs a plugin. Every record stays on the disks. |";
const WINDOWS: &str = "\
Only a later record closes a window, so the samples are sent again with later timestamps. The last windows stay open.
A result's key ends with its window's start, as in `ad-1@1767225600000`.";
const FILES: &str = "\
| File | What it is |
|---|---|
| `src/main/java/design/Design.java` | The topics, sources and groups |
| `src/main/java/design/StandIns.java` | What is yours to write |
| `configuration/*.properties` | Each box's settings, which the program loads. The brokers' are yours to apply. |
| `configuration/*.sh` | Commands for Kafka's own tools. The program creates the topics, but changes no broker. |
| `design.txt` | The design. Paste it under \u{201c}As text\u{201d} on the canvas. |";
const OPERATORS: &str = "\n| `src/main/java/design/Operators.java` | The processors and joins, in Kafka Streams |";

impl Project<'_> {
    pub(super) fn readme(&self) -> String {
        let (system, operators) = (self.system, self.system.operators());
        let only = |holds: bool, text: &'static str| if holds { text } else { "" };
        let gap = system.gap().map(|it| format!("The design isn't complete, so only a part runs. {}", plain(&it.says)));
        let is_tiered = system.load().remote_bytes().is_some();
        let running = vec![
            gap.unwrap_or_default(),
            format!("{RUNNING}{}", only(is_tiered, WITHOUT_TIERS)),
            only(operators.iter().any(|it| it.has_final_results()), WINDOWS).to_owned(),
        ];
        let lost = Vec::from_iter(self.lost_with_one_replica().map(|it| plain(&it.says)));
        let copies = system.hops().map(|(_, hop)| hop.design.topic.replication_factor).max().unwrap_or(1);
        let losing = format!("The topics need {}. With `-Dreplicas=1`, these are lost:", count(copies, "broker"));
        let broken = self.verdicts.iter().filter(|(_, verdict)| !verdict.is_kept());
        let broken = broken.map(|(it, verdict)| format!("**{}:** {}", verdict.outcome.word(), plain(&it.says)));
        let differences = self.differences().into_iter().map(|(says, promises)| match &promises[..] {
            [] => format!("{} No promise depends on it.", plain(&says)),
            _ => format!("{} Affects:{}", plain(&says), String::from_iter(promises.iter().map(quoted))),
        });
        let sections = [
            ("Run it", running),
            ("Stand-ins to replace", vec![bullets(system.stand_ins())]),
            ("Where Kafka Streams differs from the design", vec![bullets(differences)]),
            ("With one replica", if lost.is_empty() { Vec::new() } else { vec![losing, bullets(lost)] }),
            ("Promises that the design doesn't keep", vec![bullets(broken)]),
            ("Files", vec![format!("{FILES}{}", only(!operators.is_empty(), OPERATORS))]),
        ];
        let lead = Some(plain(self.lead)).filter(|it| !it.is_empty()).map(|it| format!("\n{it}\n"));
        format!("# {}\n{}{}", plain(self.title), lead.unwrap_or_default(), page(sections))
    }
}

fn quoted(promise: &&str) -> String {
    format!(" \u{201c}{}\u{201d}", plain(promise))
}

impl System {
    /// What each has to do for the promises to hold, as Markdown.
    fn stand_ins(&self) -> Vec<String> {
        let (topology, item) = (&self.topology, |node, says: &str| format!("**{}**: {says}", plain(&self.name(node))));
        let sources = self.sending_order().into_iter().map(|source| {
            let what = match topology.entry(source) {
                Some(entry) if entry.from == NodeId::Relay => "its database, outbox and relay",
                _ if topology.captures_changes(source, &self.context) => "its connector",
                _ => "its producers",
            };
            item(source, &format!("`Samples.java` stands in for {what}."))
        });
        let operators = self.operators().into_iter().filter_map(|it| {
            let says = match it.operation {
                Operation::Forward => "`StandIns.process` passes each value on.",
                Operation::Filter => "`StandIns.passes` does what a sample says.",
                Operation::Branch => "`StandIns.goesTo` does what a sample says.",
                Operation::Sum => "`StandIns.amount` adds the first field.",
                Operation::FanOut => "`StandIns.recipients` makes them up.",
                Operation::Join | Operation::Lookup => "`StandIns.join` puts the two values side by side.",
                Operation::Count if topology.repartitions(it.node) => "`StandIns.key` finds the new key in a sample.",
                Operation::Count => return None,
            };
            Some(item(it.node, says))
        });
        let destinations = self.consumers().filter_map(|worker| {
            let to = topology.output(NodeId::Worker(worker))?;
            Some(item(to, &format!("`StandIns.write` only prints. {}", self.duty(worker, to))))
        });
        let mut all = Vec::from_iter(sources.chain(operators).chain(destinations));
        all.dedup();
        all
    }

    fn duty(&self, worker: usize, destination: NodeId) -> &'static str {
        let System { topology, context, .. } = self;
        let has_totals = topology.on_the_way_to(destination).iter().any(|it| topology.is_aggregate(*it));
        match (self.kind(destination), topology.write_mode(worker, context)) {
            (NodeKind::Database, WriteMode::Upsert) if has_totals => {
                "Yours must upsert, because a crash repeats some records. A total's id is its key."
            }
            _ if topology.takes_idempotency_key(destination, context) => {
                "Yours must send the record's id as the idempotency key of every call."
            }
            (NodeKind::Database, WriteMode::Upsert) => {
                "Yours must upsert by the record's id, because a crash repeats some."
            }
            (NodeKind::Database, WriteMode::WithOffset) => {
                "Yours must save each row with its next offset in one transaction, and start from those offsets."
            }
            (NodeKind::OutputTopic, _) => "Yours must send with the producer that `Handler.handle` is given.",
            _ => "Yours makes the real write.",
        }
    }
}
