//! Programs that use a release's whole supported API. They only have to compile.

#![allow(warnings, reason = "generated code that never runs")]

use std::panic::{RefUnwindSafe, UnwindSafe};

trait Auto: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe {}
impl<T: Send + Sync + Unpin + UnwindSafe + RefUnwindSafe> Auto for T {}

#[diagnostic::on_unimplemented(message = "released as `{Released}`, but now `{Self}`")]
trait Same<Released> {}
impl<T> Same<T> for T {}

/// Unlike a type annotation, this allows no coercion.
fn exact<Released>(_: impl Same<Released>) {}

mod release_b0d71e13 {
    use super::{Auto, exact};
    use kafka_lab::*;

    include!("b0d71e13/all.rs.in");

    /// This field's type has no path, so a program can only use its traits.
    fn unnameable(parting: Parting) -> impl Auto + Copy + Eq + std::fmt::Debug + std::fmt::Display {
        parting.no
    }
}
