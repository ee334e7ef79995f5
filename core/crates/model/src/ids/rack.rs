//! Where a broker stands.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Mutex, PoisonError};
use tinystr::TinyAsciiStr;

/// What a broker's `broker.rack` says: a rack, or a zone of a cloud. 25 characters at most, which fits every
/// zone of AWS, Azure and Google Cloud.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rack(&'static Name);

type Name = TinyAsciiStr<25>;

/// Every event is as large as a cluster's settings, which hold twelve racks inline. So each name is stored once.
fn intern(name: Name) -> &'static Name {
    static NAMES: Mutex<BTreeSet<&Name>> = Mutex::new(BTreeSet::new());
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    let interned = names.get(&name).copied().unwrap_or_else(|| Box::leak(Box::new(name)));
    names.insert(interned);
    interned
}

impl Rack {
    /// Letters, digits and `-`.
    #[must_use]
    pub fn read(text: &str) -> Option<Rack> {
        let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let is_name = !text.is_empty() && text.bytes().all(is_legal);
        TinyAsciiStr::try_from_str(text).ok().filter(|_| is_name).map(intern).map(Rack)
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.as_str()
    }
}

impl fmt::Display for Rack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
