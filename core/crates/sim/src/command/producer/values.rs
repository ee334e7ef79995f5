//! Values for `values=json` and `values=random`. Each depends only on its record, so a fork doesn't change it.

use crate::ids::RecordId;
use crate::random::{Purpose, draw};

/// About the size of a JSON event.
pub(super) const RANDOM_VALUE_BYTES: u32 = 150;

/// A source of numbers below a bound.
fn draws(record: RecordId) -> impl FnMut(u32) -> u32 {
    let (entity, mut count) = (u64::from(record.producer.0) << 32 | u64::from(record.count), 0);
    move |bound| {
        count += 1;
        draw(0, entity, Purpose::RecordKey, count, bound.into()) as u32
    }
}

/// As in real events, the field names repeat, some values come from short lists, and the rest are ids and amounts.
pub(super) fn json_event(record: RecordId) -> String {
    let mut below = draws(record);
    let mut one_of_four = |words: &'static str| words.split(' ').nth(below(4) as usize).unwrap_or_default();
    let event = one_of_four("order_created order_paid order_shipped order_delivered");
    let (country, channel) = (one_of_four("DE FR NL ES"), one_of_four("web ios android store"));
    let (order, customer) = (100_000 + u64::from(record.count), 10_000 + below(90_000));
    let (quantity, cents) = (1 + below(4), 500 + below(20_000));
    format!(
        "{{\"event\":\"{event}\",\"order_id\":{order},\"customer_id\":{customer},\"country\":\"{country}\",\
         \"channel\":\"{channel}\",\"quantity\":{quantity},\"total_cents\":{cents},\"currency\":\"EUR\"}}"
    )
}

/// A simulated value is text, and random ASCII would shrink by a sixth. So this mixes characters of one to four bytes,
/// such that the 210 byte values of UTF-8 without control characters are about equally common.
pub(super) fn random_text(record: RecordId, size_bytes: usize) -> String {
    let (mut below, mut text) = (draws(record), String::with_capacity(size_bytes));
    while text.len() < size_bytes {
        let (first, end) = match below(140) {
            0..95 => (0x20, 0x7f),
            95..123 => (0xa0, 0x800),
            123..137 => (0x3000, 0x1_0000),
            _ => (0x1_0000, 0x11_0000),
        };
        text.extend(char::from_u32(first + below(end - first)).filter(|it| text.len() + it.len_utf8() <= size_bytes));
    }
    text
}
