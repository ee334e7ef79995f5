//! The text and the tables behind each client, group and loss.

use super::{Details, Table};
use crate::cluster::{Entity, PartitionLag, readable_replica};
use crate::ids::{ConsumerIndex, GroupIndex, Names, ProducerIndex};
use crate::narration::printable::{NAME_CHARS_MAX, printable, printable_start};
use crate::served::report::offset_list;
use crate::served::traffic::{Latest, RealClient};
use crate::served::{Loss, RecordExcerpt};
use crate::words::{FindingText, count, counted, duration};
use crate::world::World;

const ROWS_MAX: usize = 24;

/// `None` without rows.
fn table<const N: usize>(
    caption: &str,
    columns: [&str; N],
    mut rows: impl Iterator<Item = [String; N]>,
) -> Option<Table> {
    let first: Vec<_> = rows.by_ref().take(ROWS_MAX).map(Vec::from).collect();
    let caption = if rows.next().is_some() { format!("{caption} (the first {ROWS_MAX})") } else { caption.into() };
    (!first.is_empty()).then(|| Table { caption, columns: columns.map(String::from).into(), rows: first })
}

fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".into(), |it| it.to_string())
}

fn record_cells(record: &RecordExcerpt) -> [String; 3] {
    let text = |bytes: &Option<Vec<u8>>| or_dash(bytes.as_ref().map(|it| printable(&String::from_utf8_lossy(it))));
    [record.offset.to_string(), text(&record.key), text(&record.value)]
}

fn latest(caption: &str, latest: &Latest) -> Option<Table> {
    let rows = latest.0.iter().map(|(partition, record)| {
        let [offset, key, value] = record_cells(record);
        [partition.to_string(), offset, key, value]
    });
    table(caption, ["Partition", "Offset", "Key", "Value"], rows)
}

pub(super) fn client(world: &World, handle: ProducerIndex, name: &str, client: &RealClient) -> Details {
    let RealClient { totals, roles, written, read, .. } = client;
    let requests = totals.requests.iter().map(|it| {
        let last = it
            .last_response
            .map(|it| format!("{}, broker {}", duration(it.latency_ms), world.names().resolve(it.broker)));
        [format!("{:?}", it.api), counted(it.count as u64), or_dash(last)]
    });
    let errors = totals.requests.iter().flat_map(|it| {
        it.errors.iter().map(|(error, count)| [format!("{:?}: {error}", it.api), counted(*count as u64)])
    });
    let positions = roles.consumer.leaders.keys().filter_map(|id| {
        let (position, end) = (roles.positions.get(id)?, readable_replica(world.partition(*id))?.1.high_watermark);
        Some([id.to_string(), position.to_string(), end.to_string()])
    });
    let tables = [
        latest("Last acknowledged", written),
        latest("Last fetched", read),
        table("Positions", ["Partition", "Fetched to", "Log end"], positions),
        table("Requests", ["API", "Count", "Last answer"], requests),
        table("Errors", ["Error", "Count"], errors),
    ];
    let connections =
        if totals.connections == 0 { "Disconnected".into() } else { count(totals.connections, "connection") };
    Details {
        entities: vec![Entity::Producer(handle), Entity::Member(ConsumerIndex(handle.0))],
        title: format!("Client {}", printable_start(name, NAME_CHARS_MAX)),
        text: format!("{connections}. {totals}"),
        tables: tables.into_iter().flatten().collect(),
    }
}

pub(super) fn group(world: &World, id: GroupIndex) -> Details {
    let rows = PartitionLag::of_group(world, id).into_iter();
    let rows = rows.map(|it| [it.partition.to_string(), or_dash(it.committed), it.end.to_string(), or_dash(it.lag())]);
    Details {
        entities: vec![Entity::Group(id)],
        title: format!("Group {}", printable(&world.names().resolve(id))),
        text: "Its lag counts from its committed offsets. Brokers can't see what it has processed since.".into(),
        tables: table("Offsets", ["Partition", "Committed", "Log end", "Lag"], rows).into_iter().collect(),
    }
}

pub(super) fn loss(names: &Names, loss: &Loss) -> Details {
    let FindingText { text, settings, .. } = loss.describe(names);
    let records = loss.records.iter().map(|it| record_cells(it));
    Details {
        entities: Vec::new(),
        title: format!("{}: {}", loss.partition, printable(&offset_list(&loss.offsets))),
        text: [Some(text), settings].into_iter().flatten().collect::<Vec<_>>().join(" "),
        tables: table("Lost records", ["Offset", "Key", "Value"], records).into_iter().collect(),
    }
}
