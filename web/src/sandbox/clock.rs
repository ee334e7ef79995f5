//! Advances the run once per animation frame. Browsers give a hidden tab no frames, so it does no work.

use kafka_lab::ids::Tick;
use leptos::prelude::*;

use super::state::Sandbox;

/// A longer gap between two frames isn't made up for.
const FRAME_MS_MAX: f64 = 100.0;
/// How long one frame may spend simulating. A machine that can't keep up gets a slower clock.
const BUDGET_MS: f64 = 10.0;
const FAST_FORWARD_BUDGET_MS: f64 = 60.0;
/// The simulated time between two checks of the budget.
const SLICE_MS: i64 = 50;

pub(super) fn use_clock(sandbox: Sandbox) {
    let is_scheduled = StoredValue::new(false);
    Effect::new(move |_| {
        if sandbox.is_running() && !is_scheduled.get_value() {
            is_scheduled.set_value(true);
            schedule(sandbox, is_scheduled, wall_ms(), 0.0);
        }
    });
}

/// `carry_ms` is the fraction of a simulated millisecond that the previous frame left over.
fn schedule(sandbox: Sandbox, is_scheduled: StoredValue<bool>, previous_ms: f64, carry_ms: f64) {
    request_animation_frame(move || {
        if is_scheduled.is_disposed() {
            return;
        }
        if !untrack(|| sandbox.is_running()) {
            return is_scheduled.set_value(false);
        }
        let started_ms = wall_ms();
        let due_ms = carry_ms + (started_ms - previous_ms).min(FRAME_MS_MAX) * sandbox.speed.get_untracked();
        match sandbox.destination.get_untracked() {
            Some(destination) => {
                advance(sandbox, destination, started_ms + FAST_FORWARD_BUDGET_MS);
                if sandbox.now() >= destination {
                    sandbox.destination.set(None);
                }
            }
            None => advance(sandbox, sandbox.now().plus_ms(due_ms as i64), started_ms + BUDGET_MS),
        }
        schedule(sandbox, is_scheduled, started_ms, due_ms.fract());
    });
}

fn advance(sandbox: Sandbox, to: Tick, deadline_ms: f64) {
    let mut session = sandbox.session.write();
    loop {
        let next = to.min(session.live().now().plus_ms(SLICE_MS));
        session.seek(next);
        if session.is_at_limit() {
            return sandbox.pause();
        }
        if next == to || wall_ms() >= deadline_ms {
            return;
        }
    }
}

fn wall_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}
