//! The regular expressions in requests.

use super::STRING_BYTES_MAX;
use regex_lite::{Regex, RegexBuilder};

const COMPILED_BYTES_MAX: usize = 1 << 20;

/// As in Kafka, a pattern has to match a whole name. `None` if it is invalid.
pub(crate) fn whole_name_pattern(pattern: &str) -> Option<Regex> {
    let compile = |pattern: &str| RegexBuilder::new(pattern).size_limit(COMPILED_BYTES_MAX).build().ok();
    // The added brackets could make an invalid pattern valid.
    Some(pattern).filter(|it| it.len() <= STRING_BYTES_MAX).and_then(compile)?;
    compile(&format!("^(?:{pattern})$"))
}
