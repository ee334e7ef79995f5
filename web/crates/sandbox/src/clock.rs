//! Advances the run once per animation frame.

use std::cell::Cell;

use kafka_lab_model::ids::Tick;
use leptos::prelude::*;

use super::replay::{Replay, SLICE_MS};
use super::shell::Awaited;
use super::state::Sandbox;
use web_drawing::pictures::cluster::Turns;
use web_platform::animation::{use_animation_frames, wall_ms};

/// How long one frame may spend simulating. A machine that can't keep up gets a slower clock.
const BUDGET_MS: f64 = 6.0;
const FAST_FORWARD_BUDGET_MS: f64 = 40.0;

pub(super) fn use_clock(sandbox: Sandbox) {
    // The fraction of a simulated millisecond that the previous frame left over.
    let carry_ms = Cell::new(0.0);
    let turns = Turns::provide(Signal::derive(move || sandbox.playing.get() || sandbox.seeking.get().is_some()));
    use_animation_frames(Signal::derive(move || sandbox.is_running()), move |elapsed_ms| {
        let started_ms = wall_ms();
        let due_ms: f64 = carry_ms.get() + elapsed_ms * sandbox.speed.get_untracked();
        carry_ms.set(due_ms.fract());
        if sandbox.replay.read_untracked().is_some() {
            continue_replay(sandbox, started_ms + FAST_FORWARD_BUDGET_MS);
        } else if let Some(seek) = sandbox.seeking.get_untracked() {
            advance(sandbox, seek.to, started_ms + FAST_FORWARD_BUDGET_MS);
            if sandbox.now() < seek.to {
                return turns.fast_forward(elapsed_ms);
            }
            sandbox.seeking.set(None);
            // The result is drawn at once, as after a late frame.
            return turns.advance(f64::INFINITY, 0.0);
        } else if let Some(awaited) = sandbox.shell.awaited.get_untracked() {
            finish_command(sandbox, awaited, started_ms + FAST_FORWARD_BUDGET_MS);
        } else {
            advance(sandbox, sandbox.now().plus_ms(due_ms as i64), started_ms + BUDGET_MS);
        }
        turns.advance(elapsed_ms, wall_ms() - started_ms);
    });
}

fn advance(sandbox: Sandbox, to: Tick, deadline_ms: f64) {
    let mut session = sandbox.session.write();
    loop {
        let next = to.min(session.live().now().plus_ms(SLICE_MS));
        session.seek(next);
        if session.live().is_at_limit() {
            return sandbox.pause();
        }
        if next == to || wall_ms() >= deadline_ms {
            return;
        }
    }
}

fn finish_command(sandbox: Sandbox, awaited: Awaited, deadline_ms: f64) {
    const STEP_MS: i64 = 10;
    while wall_ms() < deadline_ms {
        if awaited.is_over(&sandbox.session.read_untracked()) {
            return sandbox.shell.awaited.set(None);
        }
        advance(sandbox, sandbox.now().plus_ms(STEP_MS), deadline_ms);
    }
}

fn continue_replay(sandbox: Sandbox, deadline_ms: f64) {
    let mut replay = sandbox.replay.write();
    while wall_ms() < deadline_ms {
        if let Some(done) = replay.take_if(Replay::step) {
            return sandbox.excerpt.set(Some(done.finish()));
        }
    }
}
