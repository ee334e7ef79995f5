//! Consumer groups: their coordinator's side by both protocols, and a member's side. All are values: requests, answers
//! and time go in, and what is to be done comes out.

pub mod classic;
pub mod consumer;
mod coordinated;
mod lane;
pub mod member;
mod migration;
mod news;
mod payload;
mod record;
mod said;

pub(crate) use coordinated::ASSIGNORS;
pub use coordinated::{CommitError, Coordinated, GroupPhase, GroupTopics, GroupTurn};
pub use lane::{Lane, Span};
pub use migration::ClassicSide;
pub use payload::{Assignment, MemberMetadata};
pub use record::GroupRecord;
pub(crate) use record::topic_handle;
pub use said::{GroupAnswer, GroupRequest, Subscription, Who};
