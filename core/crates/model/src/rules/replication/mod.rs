//! Replication of a partition: the ISR, the high watermark, fetches, epochs and truncation.

pub mod acknowledge;
pub mod alter_partition;
pub mod begin_to_follow;
pub mod commit_rule;
pub mod epoch_cache;
pub mod fencing;
pub mod fetch_answer;
pub mod fetch_divergence;
pub mod fetch_error;
pub mod high_watermark;
pub mod isr;
pub mod min_isr;
pub mod offset_for_leader_epoch;
pub mod out_of_range;
pub mod partition;
pub mod partition_fetch;
pub mod replica;
pub mod truncation;
pub mod truncation_rule;
