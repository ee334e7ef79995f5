//! A function with gaps, which a learner fills by choosing between lines.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lines {
    pub choices: Vec<Choice>,
    /// The code after the last gap.
    pub end: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The code since the previous gap.
    pub before: String,
    pub question: String,
    /// Each answer in words and as code.
    pub lines: Vec<(String, String)>,
}

impl Lines {
    /// The function with these lines, by index. A gap without a pick gets its first line.
    #[must_use]
    pub fn code(&self, picks: &[usize]) -> String {
        let picks = picks.iter().copied().chain(std::iter::repeat(0));
        let pieces = self.choices.iter().zip(picks).flat_map(|(choice, pick)| {
            [choice.before.as_str(), choice.lines.get(pick).map_or("", |(_, code)| code.as_str())]
        });
        pieces.chain([self.end.as_str()]).collect()
    }

    /// The inverse of [`Lines::code`]. It lets choices be saved as ordinary code.
    #[must_use]
    pub fn picks(&self, code: &str) -> Option<Vec<usize>> {
        picks(&self.choices, code.strip_suffix(&self.end)?)
    }
}

fn picks(choices: &[Choice], code: &str) -> Option<Vec<usize>> {
    let Some((choice, later)) = choices.split_first() else { return code.is_empty().then(Vec::new) };
    let code = code.strip_prefix(&choice.before)?;
    let mut lines = choice.lines.iter().enumerate();
    lines.find_map(|(pick, (_, line))| Some([vec![pick], picks(later, code.strip_prefix(line)?)?].concat()))
}
