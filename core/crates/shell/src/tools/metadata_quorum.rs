//! `kafka-metadata-quorum.sh`.

use super::text::{Table, join};
use super::{Args, Tool, connect, message_and_trace};
use crate::client::admin::Route;
use crate::failure::{Outcome, terse};
use crate::process::Process;
use kafka_lab_model::files::Uuid;
use kafka_lab_sim::client::admin::{DescribeClusterRequest, DescribeQuorumRequest, QuorumReplica};

pub(super) const TOOL: Tool = Tool {
    name: "kafka-metadata-quorum",
    summary: "Shows the active controller, and who has how much of the metadata log.",
    commands: &[("describe", "status replication human-readable", "Needs --status or --replication.")],
    flags: "
        status: The leader, its epoch and the high watermark.
        replication: A row for each controller and broker.
        human-readable: Prints ages instead of timestamps.",
    unsupported: "add-controller remove-controller --bootstrap-controller --controller-directory-id --controller-id
        --dry-run",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| message_and_trace(exception),
};

fn log_end(replica: &QuorumReplica) -> i64 {
    replica.log_end_offset.map_or(-1, |offset| offset.0)
}

fn to_json(replicas: &[QuorumReplica]) -> String {
    let objects =
        replicas.iter().map(|it| format!(r#"{{"id": {}, "directoryId": "{}"}}"#, it.id, Uuid(it.directory_id)));
    format!("[{}]", join(objects, ", "))
}

async fn run(process: &Process, args: &Args) -> Outcome {
    match args.among(&["status", "replication"])[..] {
        [] => return terse("One of --status or --replication must be specified with describe sub-command"),
        [_, _] => return terse("Only one of --status or --replication should be specified with describe sub-command"),
        ["status"] if args.has("human-readable") => {
            return terse("The option --human-readable is only supported along with --replication");
        }
        _ => {}
    }
    let admin = connect(process, args)?;
    let quorum = admin.call(Route::Any, DescribeQuorumRequest).await?;
    let mut rows: Vec<_> =
        quorum.voters.iter().map(|it| (it, if it.id == quorum.leader_id { "Leader" } else { "Follower" })).collect();
    rows.sort_by_key(|(it, _)| it.id != quorum.leader_id);
    let leader = rows[0].0;
    if args.has("status") {
        let slowest = rows.iter().map(|(it, _)| *it).min_by_key(|it| log_end(it)).unwrap_or(leader);
        let lag_ms = leader.last_fetch.zip(slowest.last_fetch).map_or(-1, |(now, then)| now.0 - then.0);
        let cluster = admin.call(Route::Any, DescribeClusterRequest).await?;
        let lines = [
            ("ClusterId:", Uuid(cluster.cluster_id).to_string()),
            ("LeaderId:", quorum.leader_id.to_string()),
            ("LeaderEpoch:", quorum.leader_epoch.to_string()),
            ("HighWatermark:", quorum.high_watermark.to_string()),
            ("MaxFollowerLag:", (log_end(leader) - log_end(slowest)).to_string()),
            ("MaxFollowerLagTimeMs:", lag_ms.to_string()),
            ("CurrentVoters:", to_json(&quorum.voters)),
            ("CurrentObservers:", to_json(&quorum.observers)),
        ];
        lines.iter().for_each(|(title, value)| outln!(process, "{title:<24}{value}"));
        return Ok(());
    }
    rows.extend(quorum.observers.iter().map(|it| (it, "Observer")));
    let last_fetch = |(replica, _): &(&QuorumReplica, _)| match replica.last_fetch {
        Some(time) if args.has("human-readable") => format!("{} ms ago", process.host.now().0 - time.0),
        time => time.map_or(-1, |time| time.0).to_string(),
    };
    Table::new(&rows)
        .fitted("NodeId", |(it, _)| it.id)
        .fitted("DirectoryId", |(it, _)| Uuid(it.directory_id))
        .fitted("LogEndOffset", |(it, _)| log_end(it))
        .fitted("Lag", |(it, _)| log_end(leader) - log_end(it))
        .fitted("LastFetchTimestamp", last_fetch)
        .fitted("LastCaughtUpTimestamp", last_fetch)
        .fitted("Status", |(_, status)| status)
        .print_with_tabs(process);
    Ok(())
}
