//! A shared value whose `Eq`, `Hash`, `Debug` and `Drop` are called through a vtable.
//!
//! A world's derived traits reach every type in it. Behind a vtable, their code is only linked into programs that
//! create such a value, which keeps it out of a lesson's download.

use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

trait Value<T>: Debug + Send + Sync + RefUnwindSafe {
    fn get(&self) -> &T;
    fn dyn_eq(&self, other: &T) -> bool;
    fn dyn_hash(&self, state: &mut dyn Hasher);
}

impl<T: Debug + Eq + Hash + Send + Sync + RefUnwindSafe> Value<T> for T {
    fn get(&self) -> &T {
        self
    }

    fn dyn_eq(&self, other: &T) -> bool {
        self == other
    }

    fn dyn_hash(&self, mut state: &mut dyn Hasher) {
        self.hash(&mut state);
    }
}

#[derive(Clone)]
pub struct Erased<T>(Arc<dyn Value<T>>);

impl<T: Debug + Eq + Hash + Send + Sync + RefUnwindSafe + 'static> Erased<T> {
    pub(crate) fn new(value: T) -> Self {
        Erased(Arc::new(value))
    }
}

impl<T> Deref for Erased<T> {
    type Target = T;

    fn deref(&self) -> &T {
        (*self.0).get()
    }
}

impl<T> PartialEq for Erased<T> {
    fn eq(&self, other: &Self) -> bool {
        (*self.0).dyn_eq(other)
    }
}

impl<T> Eq for Erased<T> {}

impl<T> Hash for Erased<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (*self.0).dyn_hash(state);
    }
}

impl<T> Debug for Erased<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
