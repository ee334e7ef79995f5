//! A controller, and what waits at it.

use super::asking::Asking;
use super::broker::Process;
use super::message::Body;
use super::metadata::{Image, Written};
use crate::ids::{BrokerId, ControllerId, MessageId, Offset, Tick};
use crate::rules::epoch_cache::EpochCache;
use crate::rules::quorum_voter::QuorumVoter;
use litemap::LiteMap;
use rpds::RedBlackTreeMapSync as Shared;
use std::sync::Arc;

/// A controller: its metadata log, and what it makes of it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Controller {
    pub id: ControllerId,
    pub process: Process,
    pub log: Shared<Offset, Written>,
    /// Records below this are on a majority of the controllers: nothing takes them back.
    pub committed: Offset,
    /// What all of its log comes to, committed or not.
    pub image: Image,
    /// Where each epoch of its log begins.
    pub epochs: EpochCache,
    /// Its part in the quorum.
    pub voter: QuorumVoter,
    /// Its fetch of the log of the controller that it follows.
    pub fetch: Asking,
    pub sessions: LiteMap<BrokerId, Session>,
    /// When it last became active. From then on it looks, eight times in a session, for those that are over.
    pub active_since: Tick,
    /// Requests that wait for a commit or for something new.
    pub waiting: Vec<MetadataWaiting>,
}

impl Controller {
    /// The first offset that is not in its log.
    #[must_use]
    pub fn log_end(&self) -> Offset {
        self.log.last().map_or(Offset::ZERO, |(last, _)| last.plus(1))
    }

    /// It leads the quorum, and a majority has a record of its epoch: so it knows all that was committed before.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.voter.leading.as_ref().is_some_and(|leading| leading.high_watermark.is_some())
    }
}

/// A broker in the eyes of the active controller. Source: `BrokerHeartbeatManager`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    pub heard: Tick,
    /// The broker has replayed the metadata below this.
    pub metadata_end: Offset,
    /// It may stop once every active broker has replayed the metadata below this.
    pub may_stop_at: Option<Offset>,
}

/// A request that waits at the active controller.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MetadataWaiting {
    pub request: MessageId,
    pub wants: MetadataWants,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MetadataWants {
    /// A fetch: for a committed record at `offset`, or for the time to be up.
    Records { offset: Offset, until: Tick },
    /// A fetch by another controller: for any record at `offset`, a higher mark, or for the time to be up.
    Voter { offset: Offset, until: Tick },
    /// Its answer is known, and given when everything below `committed` is.
    Commit { committed: Offset, answer: Arc<Body> },
}
