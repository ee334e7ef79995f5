//! The names in the reference, extracted at compile time so that the parser doesn't link its descriptions.

use super::REFERENCE;

#[derive(Clone, Copy)]
struct Entry {
    verb: &'static str,
    name: &'static str,
    requires: &'static str,
}

static OPTIONS: [Entry; extract::<0>().1] = extract().0;

/// The first `N` options, and the total number.
const fn extract<const N: usize>() -> ([Entry; N], usize) {
    let (mut entries, mut count) = ([Entry { verb: "", name: "", requires: "" }; N], 0);
    let mut commands = REFERENCE;
    while let [command, later @ ..] = commands {
        let mut sets = command.option_sets;
        while let [set, later @ ..] = sets {
            let mut options = set.options;
            while let [option, later @ ..] = options {
                if count < N {
                    entries[count] = Entry { verb: command.help.word, name: option.name, requires: set.requires };
                }
                count += 1;
                options = later;
            }
            sets = later;
        }
        commands = later;
    }
    (entries, count)
}

pub(crate) fn option_names(verb: &str) -> impl Iterator<Item = &'static str> {
    OPTIONS.iter().filter(move |entry| entry.verb == verb).map(|entry| entry.name)
}

pub(crate) fn has_option(verb: &str, name: &str) -> bool {
    option_names(verb).any(|known| known == name)
}

/// The name of the option that must accompany this one.
pub(crate) fn prerequisite(verb: &str, name: &str) -> Option<&'static str> {
    let entry = OPTIONS.iter().find(|entry| entry.verb == verb && entry.name == name)?;
    entry.requires.split_once('=').map(|(name, _)| name)
}
