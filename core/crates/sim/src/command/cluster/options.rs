//! Reference rows for the cluster commands.

use super::{ClusterSettings, TIMED_OUT_CHECK, VERIFIES_PARTITIONS};
use crate::command::reference::DefaultValue::{Described, Required, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::option;

fn cluster() -> ClusterSettings {
    ClusterSettings::of_brokers(1)
}

pub(crate) const CLUSTER: OptionSet = OptionSet {
    title: Some("Cluster options"),
    note: "",
    requires: "",
    options: &[
        option("brokers", Required, "Number of brokers."),
        option(
            "controllers",
            Value(|| cluster().controllers.to_string()),
            "Number of KRaft controllers. With 0, leaders and the ISR never change, and `topic`, `config`, `elect`, \
             `reassign` and `fence` are refused.",
        ),
        option("partitions", Value(|| cluster().partitions.to_string()), "Number of partitions in `t1`."),
        option("replication.factor", Described("all brokers"), "Replicas per partition.").with_values("1 to `brokers`"),
        option("racks", Described("no racks"), "Each broker's rack. A partition's replicas are spread across racks."),
        option("storage", Value(|| cluster().storage.to_string()), "See the `storage` command."),
        option(
            "elr",
            Value(|| cluster().elr.to_string()),
            "Whether the controller tracks eligible leader replicas (KIP-966).",
        ),
        option(
            "replica.lag.time.max.ms",
            Value(|| cluster().lag_max_ms.to_string()),
            "How long a follower can lag before it is removed from the ISR.",
        ),
        option(
            "offsets.topic.num.partitions",
            Described("no such topic"),
            "Creates `__consumer_offsets`. **Groups and `add-offsets` need it.**",
        ),
        option(
            "transaction.state.log.num.partitions",
            Described("no such topic"),
            "Creates `__transaction_state`. **Transactions need it.**",
        ),
        option(
            "transaction.version",
            Value(|| cluster().transaction_version.level().to_string()),
            "With 2, every transaction bumps the producer epoch and partitions are added implicitly (KIP-890).",
        ),
        option(
            VERIFIES_PARTITIONS,
            Value(|| cluster().transaction_checks.verifies_partitions.to_string()),
            "Whether a leader checks with the coordinator that its partition is part of the transaction.",
        ),
        option(
            TIMED_OUT_CHECK,
            Value(|| cluster().transaction_checks.timed_out_check_ms.to_string()),
            "How often a coordinator looks for transactions that have timed out.",
        ),
    ],
};
