//! Loads the rules that `kafka-lab serve --parts` runs on.

use super::attack::files;
use super::{Exit, Streams};
use crate::parts::{Code, Part, SharedRules};
use std::io;
use std::path::Path;

/// Decisions that a real client makes for itself.
const CLIENT_PARTS: [Part; 3] = [Part::ApplyRecord, Part::PartitionForKey, Part::AssignPartitions];

/// Prints the file's problems, and which of its parts take effect.
pub(super) fn load(path: &Path, streams: &mut Streams<'_>) -> io::Result<Result<SharedRules, Exit>> {
    let mut report = |message: String| writeln!(streams.err, "kafka-lab: {}: {message}", path.display());
    let code = match files::read(path).map(|source| Code::compile(&source)) {
        Ok(Ok(code)) => code,
        Ok(Err(error)) => return report(error.to_string()).map(|()| Err(Exit::Problems)),
        Err(error) => return report(error.to_string()).map(|()| Err(Exit::Usage)),
    };
    code.warnings().iter().try_for_each(|warning| report(format!("warning: {warning}")))?;
    let (of_clients, of_cluster): (Vec<_>, Vec<_>) = code.parts().into_iter().partition(|it| CLIENT_PARTS.contains(it));
    for (parts, what) in [(of_cluster, "the cluster runs on your"), (of_clients, "real clients bring their own")] {
        if !parts.is_empty() {
            report(format!("{what} {}", parts.into_iter().map(Part::name).collect::<Vec<_>>().join(", ")))?;
        }
    }
    Ok(Ok(code.rules()))
}
