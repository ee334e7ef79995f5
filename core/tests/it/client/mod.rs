//! The API for external clients (`docs/dev/client-api.md`), driven by a client that only sees responses.

mod admin_state;
mod connections;
mod failover;
mod faults;
mod groups;
mod names;
mod random;
mod records;
mod requests;
mod served;
mod test_client;

use kafka_lab::bytes::{Bytes, Compression, Header, Record, RecordBatch};
use kafka_lab::ids::{LeaderEpoch, Offset, ProducerIdAndEpoch, Tick};
use kafka_lab_sim::client::*;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::gateway::*;
use requests::*;
use test_client::{Target, TestClient, expect_variant};
