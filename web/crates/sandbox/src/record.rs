//! One record of a partition, with controls to reach any other.

use kafka_lab_model::ids::{BrokerId, Offset, PartitionId};
use kafka_lab_view::actions::menu::Target;
use kafka_lab_view::cleanup::about_record;
use kafka_lab_view::cluster::{Entity, RecordKind, Slot, readable_replica};
use leptos::prelude::*;

use super::popup::Popup;
use super::state::Sandbox;
use super::words::record as words;
use web_drawing::paint::shape::Bounds;
use web_drawing::sentence::with_identifiers;

const TEXT_BYTES_MAX: usize = 2_000;
const HEADERS_MAX: usize = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RecordLocation {
    pub partition: PartitionId,
    pub broker: BrokerId,
    pub offset: i64,
}

impl Sandbox {
    /// Opens a partition's popup at one of its records; by default, the leader's newest.
    pub(super) fn open_partition(self, partition: PartitionId, at: Option<(BrokerId, Option<i64>)>, anchor: Bounds) {
        self.record.set(self.session.with_untracked(|session| {
            let view = session.live().world().partition(partition);
            let (broker, offset) = at.or_else(|| Some((readable_replica(view)?.0, None)))?;
            let newest = (view.broker(broker)?.log.log_end().0 - 1).max(0);
            Some(RecordLocation { partition, broker, offset: offset.unwrap_or(newest).min(newest) })
        }));
        self.popup.set(Some((Popup::Menu(Target::Entity(Entity::Partition(partition))), anchor)));
    }

    pub(super) fn selected_record(self) -> Option<RecordLocation> {
        let (Popup::Menu(Target::Entity(Entity::Partition(_))), _) = self.popup.get()? else { return None };
        self.record.get()
    }
}

pub(super) fn record_viewer(sandbox: Sandbox) -> Option<AnyView> {
    let start = sandbox.record.get()?;
    let offset = move || sandbox.record.get().map_or(0, |record| record.offset);
    let go_to = move |offset: i64| sandbox.record.set(Some(RecordLocation { offset: offset.max(0), ..start }));
    let step = move |label, sign, by: i64| {
        let go = move |_| go_to(offset().saturating_add(by));
        view! { <button class="button" type="button" aria-label=label on:click=go>{sign}</button> }
    };
    let slot = Memo::new(move |_| {
        let session = sandbox.session.read();
        let replica = session.live().world().partition(start.partition).broker(start.broker)?;
        Some((Slot::read(&replica.log, Offset(offset())), offset() < replica.high_watermark.0))
    });
    // Finding a key's next record can scan the log, so this only follows the clock by the second.
    let second = Memo::new(move |_| (sandbox.session.read().live().now().0 / 1_000, offset()));
    let answer = move || {
        let ((_, offset), _, session) = (second.get(), slot.read(), sandbox.session.read_untracked());
        let (view, removals) =
            (session.live().world().partition(start.partition), session.live().summarizer().removals());
        // In a drill, that is for the reader to find out.
        let answer =
            about_record(view, start.broker, Offset(offset), removals).filter(|_| sandbox.on_call.read().is_none())?;
        Some(view! { <p class="cleanup-answer"><em>{answer.question}</em>" "{with_identifiers(&answer.text)}</p> })
    };
    let viewer = view! {
        <div class="live-record">
            <div>
                <label>
                    {words::OFFSET}
                    <input type="number" min="0" prop:value=move || offset().to_string()
                        on:input=move |event| event_target_value(&event).parse().into_iter().for_each(go_to)/>
                </label>
                {step(words::OLDER, "\u{2190}", -1)} {step(words::NEWER, "\u{2192}", 1)}
            </div>
            <div aria-live="polite">
                {move || slot.get().map(|(slot, is_replicated)| contents(&slot, is_replicated))}
            </div>
            {move || answer()}
        </div>
    };
    Some(viewer.into_any())
}

fn contents(slot: &Slot, is_replicated: bool) -> AnyView {
    let mut fields = Vec::new();
    if let Slot::Record(record, kind) = slot
        && !matches!(kind, RecordKind::CommitMarker | RecordKind::AbortMarker)
    {
        fields.extend([(words::KEY, text(record.key.as_deref())), (words::VALUE, text(record.value.as_deref()))]);
        let headers = record.headers.iter().take(HEADERS_MAX);
        fields.extend(
            headers.map(|it| (words::HEADER, format!("{}: {}", text(Some(&it.key)), text(it.value.as_deref())))),
        );
    }
    let fields = fields.into_iter().map(|(name, text)| view! { <dt>{name}</dt><dd translate="no">{text}</dd> });
    view! { <dl>{fields.collect_view()}</dl><p class="note">{words::status(slot, is_replicated)}</p> }.into_any()
}

/// Quotes tell the text "null" from a null.
fn text(bytes: Option<&[u8]>) -> String {
    let Some(bytes) = bytes else { return "null".to_owned() };
    let (shown, rest) = bytes.split_at(bytes.len().min(TEXT_BYTES_MAX));
    format!("\u{201c}{}\u{201d}{}", String::from_utf8_lossy(shown), words::more_bytes(rest.len()))
}
