//! The facts in a popup, as of the time that it opened.

use kafka_lab_analysis::lag::ShareLag;
use kafka_lab_model::ids::{BrokerId, GroupIndex, PartitionId};
use kafka_lab_picture::cluster::{
    PartitionLag, Series, groups_with_offsets, log_size_bytes, metadata, readable_replica,
};
use kafka_lab_play::served::recording::Table;
use kafka_lab_sim::world::World;
use leptos::prelude::*;

use super::graphs::peak;
use super::state::Sandbox;
use super::words::{self, details};
use web_widgets::dropdown::mirror_open;

/// A popup's title and body.
pub(super) fn metric(sandbox: Sandbox, series: Series) -> (String, AnyView) {
    let (session, text) = (sandbox.session.read(), words::graphs::metric(series));
    let (world, (highest, at)) = (session.live().world(), peak(&session.live().samples(), series));
    let shared = world.features().into_iter().flat_map(|it| it.share_groups.keys());
    let shared = shared.filter_map(|name| world.names().group(name));
    let groups = groups_with_offsets(world).into_iter().chain(shared).filter(|_| series == Series::CommittedLag);
    let tables = groups.map(|group| offsets(world, group)).collect_view();
    let rewind = (highest > 0).then(|| {
        let seek = move |_| {
            sandbox.popup.set(None);
            sandbox.pause();
            sandbox.seek(at);
        };
        view! { <button class="button" type="button" on:click=seek>{words::graphs::go_to_peak(highest, at)}</button> }
    });
    let body = view! {
        <p>{text.definition}</p>
        <p class="note">{words::graphs::IN_KAFKA}<code translate="no">{text.in_kafka}</code></p>
        {tables} {rewind}
        <p class="note">{words::graphs::METHOD}</p>
    };
    (kafka_lab_analysis::words::sentence_case(text.name.to_owned()), body.into_any())
}

pub(super) fn is_share_group(world: &World, group: GroupIndex) -> bool {
    world.features().is_some_and(|it| it.share_groups.contains_key(world.names().resolve(group).as_str()))
}

pub(super) fn offsets(world: &World, group: GroupIndex) -> AnyView {
    let name = world.names().resolve(group);
    let caption = details::offsets_of(&name, world.tick);
    if is_share_group(world, group) {
        let rows = ShareLag::of_group(world, &name).into_iter().map(|row| {
            vec![row.partition.to_string(), row.start_offset.to_string(), row.locked.to_string(), row.lag.to_string()]
        });
        return table(Table {
            caption,
            columns: details::SHARE_COLUMNS.map(String::from).into(),
            rows: rows.collect(),
        });
    }
    let number = |value: Option<i64>| value.map_or_else(|| "-".to_owned(), |value| value.to_string());
    let rows = PartitionLag::of_group(world, group)
        .into_iter()
        .map(|row| vec![row.partition.to_string(), number(row.committed), row.end.to_string(), number(row.lag())]);
    table(Table { caption, columns: details::OFFSET_COLUMNS.map(String::from).into(), rows: rows.collect() })
}

pub(super) fn table(Table { caption, columns, rows }: Table) -> AnyView {
    let cells = |row: Vec<String>| row.into_iter().map(|text| view! { <td>{text}</td> }).collect_view();
    let rows = rows.into_iter().map(|row| view! { <tr>{cells(row)}</tr> });
    let headings = columns.into_iter().map(|text| view! { <th scope="col">{text}</th> });
    view! {
        <div class="live-table" tabindex="0">
            <table>
                <caption>{caption}</caption>
                <thead><tr>{headings.collect_view()}</tr></thead>
                <tbody translate="no">{rows.collect_view()}</tbody>
            </table>
        </div>
    }
    .into_any()
}

pub(super) fn log(world: &World, partition: PartitionId) -> Option<AnyView> {
    let (_, replica) = readable_replica(world.partition(partition))?;
    let offsets = [replica.log.log_start, replica.last_stable_offset(), replica.high_watermark, replica.log.log_end()];
    let text = details::log(offsets, log_size_bytes(&replica.log), replica.log.segments.iter().count());
    let local_start = world.tier_config(partition.topic).map(|_| details::local_start(replica.log.local_start()));
    Some(view! { <p class="note">{text}{local_start}</p> }.into_any())
}

/// Reaches the partitions that a large cluster's picture has no room for.
pub(super) fn replicas(sandbox: Sandbox, world: &World, broker: BrokerId) -> Option<AnyView> {
    let (_, anchor) = sandbox.popup.get()?;
    let mut partitions = world.partitions_of_users();
    partitions.retain(|id| metadata(world.partition(*id)).is_some_and(|it| it.partition.replicas.contains(&broker)));
    let buttons = Some(partitions).filter(|all| !all.is_empty())?.into_iter().map(|id| {
        let open = move |_| sandbox.open_partition(id, Some((broker, None)), anchor);
        view! { <button class="button-plain" type="button" on:click=open>{id.to_string()}</button> }
    });
    Some(
        view! {
            <details on:toggle=mirror_open>
                <summary>{details::PARTITIONS}</summary>{buttons.collect_view()}
            </details>
        }
        .into_any(),
    )
}
