//! Attacks several parts in turn, in slices.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::Code;
use kafka_lab_parts::attack::{Attack, Verdict};
use leptos::prelude::*;

use super::words;
use crate::slices::Slices;

/// A progress bar, which does the work while it is shown. `conclude` gets each part's index, and its harm or its error
/// if it failed. Call this only from a chunk, because it needs the interpreter.
pub fn prove(parts: Vec<(Part, String)>, conclude: impl Fn(usize, Result<(), String>) + 'static) -> AnyView {
    let progress = RwSignal::new(None);
    let (mut index, mut running) = (0, None::<Attack>);
    Slices::default().run(move || {
        let Some((part, source)) = parts.get(index) else { return false };
        let start = || Code::compile_part(*part, source).map(|code| Attack::new(*part, &code));
        let result = match running.take().map_or_else(start, Ok).map(|mut attack| (attack.step(), attack)) {
            Ok((None, attack)) => {
                progress.set(Some((*part, attack.progress())));
                running = Some(attack);
                return true;
            }
            Ok((Some(Verdict::Passed(_)), _)) => Ok(()),
            Ok((Some(Verdict::Refuted(refutation)), _)) => Err(refutation.harm),
            Ok((Some(Verdict::CannotRun(failure)), _)) => Err(failure.error.to_string()),
            Err(error) => Err(error.to_string()),
        };
        conclude(index, result);
        index += 1;
        true
    });
    let shown = move || {
        let (part, progress) = progress.get()?;
        Some(view! {
            <label class="workshop-progress">
                <progress max=progress.total value=progress.done></progress>
                <span>{words::ATTACKING} <span translate="no">{part.name()}</span></span>
            </label>
        })
    };
    view! { <div>{move || shown()}</div> }.into_any()
}
