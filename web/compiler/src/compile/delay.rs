//! The time that a question names, as in “In 20 seconds, how many…”. It is read from the run, so it can't go stale.

use kafka_lab_sim::timeline::Run;

use crate::model::{Ask, BeatText, Inline};

/// Replaces `[](=delay)` in the beat's question. Returns a warning if the question spells out another time instead.
pub(super) fn fill_in(beat: &mut BeatText, run: &Run, end: usize) -> Option<String> {
    let ask = beat.ask.as_mut()?;
    let answered = beat.after.first().and_then(|piece| run.moment_of_mark(piece.stop.as_deref()?)).unwrap_or(end);
    let time_ms = |moment: usize| moment.checked_sub(1).and_then(|last| run.event(last)).map_or(0, |last| last.tick.0);
    let delay_ms = time_ms(answered) - time_ms(run.moment_of_mark(&ask.at)?);
    let written = written_seconds(&ask.question.iter().map(Inline::text).collect::<String>());
    for span in &mut ask.question {
        if matches!(span, Inline::Value(subject) if subject == Ask::DELAY) {
            *span = Inline::Text(in_words(delay_ms));
        }
    }
    let seconds = written.filter(|seconds| seconds.saturating_mul(1_000).abs_diff(delay_ms) >= 1_000)?;
    Some(format!(
        "the question says `{seconds} seconds`, but its answer is read after {}. Write [](={}) for that time",
        in_words(delay_ms),
        Ask::DELAY
    ))
}

/// The number in “In 20 seconds” or “20 seconds from now”.
fn written_seconds(question: &str) -> Option<i64> {
    let (before, after) = question.split_once(" seconds")?;
    let (lead, number) = before.rsplit_once(' ').unwrap_or(("", before));
    number.parse().ok().filter(|_| lead == "In" || after.starts_with(" from now"))
}

fn in_words(ms: i64) -> String {
    match (ms + 50) / 100 {
        ..10 => format!("{ms} ms"),
        10 => "1 second".to_owned(),
        tenths if tenths % 10 == 0 => format!("{} seconds", tenths / 10),
        tenths => format!("{}.{} seconds", tenths / 10, tenths % 10),
    }
}
