//! The handlers that most scripts never reach: those of the optional features, and those of external clients.
//!
//! The engine calls them through two tables. Normally these are constants. With the Cargo feature `late-handlers` they
//! are empty until they are installed, so that a page can start without their code.

use super::{Acting, Body, ErrorCode, Message, Recording, World};
use crate::client::{ConnectionId, ExternalInput};
use crate::command::Command;
use crate::event::Refusal;
use crate::features::{GroupName, ShareEvent, TierEvent};
use crate::ids::{BrokerId, ConsumerIndex, MessageId, PartitionId, Tick};
use std::hint::black_box;
use std::sync::OnceLock;

type CommandHandler = fn(&mut Acting<'_>, &Command) -> Result<(), Refusal>;

pub(super) struct FeatureHandlers {
    pub carry_out: CommandHandler,
    pub share_command: CommandHandler,
    pub next_task_at: fn(&World, Tick) -> Option<Tick>,
    pub run_next_task: fn(&mut Acting<'_>),
    pub commit_acknowledgements: fn(&mut Acting<'_>, ConsumerIndex),
    pub close_share_consumer: fn(&mut Acting<'_>, ConsumerIndex),
    pub on_share_response: fn(&mut Acting<'_>, ConsumerIndex, &Body),
    pub on_share_request_failed: fn(&mut Acting<'_>, ConsumerIndex, MessageId, ErrorCode),
    pub answer_acknowledgement: fn(&mut Acting<'_>, BrokerId, &Message),
    pub check_local_retention: fn(&mut Acting<'_>, BrokerId) -> bool,
    pub apply_share: fn(&mut World, PartitionId, &GroupName, &ShareEvent),
    pub apply_tier: fn(&mut World, PartitionId, &TierEvent),
}

pub(super) struct ExternalHandlers {
    pub input: fn(&mut World, &ExternalInput, &mut Recording),
    pub poll_connection: fn(&mut Acting<'_>, ConnectionId),
    pub respond: fn(&mut Acting<'_>, Body),
}

const FEATURES: FeatureHandlers = FeatureHandlers {
    carry_out: |acting, command| acting.carry_out_with_features(command),
    share_command: |acting, command| acting.carry_out_share_command(command),
    next_task_at: World::next_task_at,
    run_next_task: |acting| acting.run_next_task(),
    commit_acknowledgements: |acting, id| acting.commit_acknowledgements(id),
    close_share_consumer: |acting, id| acting.close_share_consumer(id),
    on_share_response: |acting, id, response| acting.on_share_response(id, response),
    on_share_request_failed: |acting, id, request, error| acting.on_share_request_failed(id, request, error),
    answer_acknowledgement: |acting, broker, message| acting.answer_acknowledgement(broker, message),
    check_local_retention: |acting, broker| acting.check_local_retention(broker),
    apply_share: World::apply_share,
    apply_tier: World::apply_tier,
};

const EXTERNAL: ExternalHandlers = ExternalHandlers {
    input: World::handle_external_input,
    poll_connection: |acting, id| acting.poll_connection(id),
    respond: |acting, body| acting.respond_externally(body),
};

static INSTALLED_FEATURES: OnceLock<&FeatureHandlers> = OnceLock::new();
static INSTALLED_EXTERNAL: OnceLock<&ExternalHandlers> = OnceLock::new();

/// With `late-handlers`, call this before a world uses share groups, tiered storage or another optional feature.
pub fn install_feature_handlers() {
    // Otherwise the compiler calls the handlers directly, which undoes the split.
    INSTALLED_FEATURES.get_or_init(|| black_box(&FEATURES));
}

/// With `late-handlers`, call this before an external client connects.
pub fn install_external_handlers() {
    INSTALLED_EXTERNAL.get_or_init(|| black_box(&EXTERNAL));
}

pub(super) fn features() -> &'static FeatureHandlers {
    if cfg!(feature = "late-handlers") {
        return INSTALLED_FEATURES.get().expect("the page has installed the features' handlers");
    }
    &FEATURES
}

pub(super) fn external() -> &'static ExternalHandlers {
    if cfg!(feature = "late-handlers") {
        return INSTALLED_EXTERNAL.get().expect("the page has installed the external clients' handlers");
    }
    &EXTERNAL
}

impl World {
    /// `None` while no feature is used, when they have nothing to do.
    pub(super) fn feature_handlers(&self) -> Option<&'static FeatureHandlers> {
        self.features.is_some().then(features)
    }
}
