//! How bad a finding is.

/// How bad a finding is, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Harm {
    /// A broker does not start with these files, or goes on without the data folder.
    Stops,
    /// Records are lost, can't be read, or will be deleted.
    Loses,
    /// The records are there, and a file beside them says something wrong.
    Misleads,
    /// Worth knowing, and not wrong.
    #[default]
    Nothing,
}
