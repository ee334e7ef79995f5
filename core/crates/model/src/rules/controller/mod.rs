//! The active controller: broker sessions, leader elections and replica placement.

pub mod alter_partition_check;
pub mod broker_registration;
pub mod broker_session;
pub mod broker_state;
pub mod controller_contact;
pub mod election;
pub mod eligible_leader_replicas;
pub mod partition_change;
pub mod reassignment;
pub mod replica_placement;
pub mod unasked_election;
