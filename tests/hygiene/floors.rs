//! The core is built in floors: each knows those below it, and nothing of those above. Cargo enforces this
//! between crates; this rule enforces it within them.

use super::text::{regex, without_comments};

/// From the ground up. What is not named here stands beside them.
pub(crate) const FLOORS: [&str; 7] = ["ids", "bytes", "rules", "command", "state", "event", "world"];

fn floor_of(module: &str) -> Option<usize> {
    FLOORS.iter().position(|floor| *floor == module)
}

/// The top-level module that a file of the core's crates belongs to.
pub(crate) fn module_of(path: &str) -> Option<&str> {
    path.strip_prefix("core/crates/")?.split_once("/src/")?.1.split(['/', '.']).next()
}

pub(crate) fn check(path: &str, text: &str) -> Vec<String> {
    let Some(here) = module_of(path).and_then(floor_of) else { return Vec::new() };
    let named = regex(r"\bcrate::(\w+)");
    let code = without_comments(path, text);
    // A test may play a whole world to try a rule.
    let numbered = code.lines().enumerate().take_while(|(_, line)| !line.starts_with("#[cfg(test)]"));
    let above = numbered.filter(|(_, line)| {
        named.captures_iter(line).any(|found| floor_of(&found[1]).is_some_and(|floor| floor > here))
    });
    above.map(|(index, line)| format!("{path}:{}: {}", index + 1, line.trim())).collect()
}
