//! The `[round]` table of `practice.toml`: the question that ends a round by hand. The core draws its decisions.

use serde::Deserialize;

use super::prose::{self, Section, still};
use crate::model::{MythText, RoundText, WrongReason};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Settings {
    topic: String,
    why: String,
    reason: String,
    wrong: Vec<WrongReason<String>>,
}

pub(super) fn round_text(settings: Settings, section: Section, myths: &[MythText]) -> Result<RoundText, String> {
    let compile = |WrongReason { says, told, myth }: WrongReason<String>| {
        if let Some(id) = myth.as_ref().filter(|id| myths.iter().all(|myth| myth.id != **id)) {
            return Err(format!("practice.toml, [round]: there is no myth `{id}`"));
        }
        Ok(WrongReason { says: prose::line(&says)?, told: prose::line(&told)?, myth })
    };
    Ok(RoundText {
        text: still(section.text)?,
        topic: settings.topic,
        why: prose::line(&settings.why)?,
        reason: prose::line(&settings.reason)?,
        wrong: settings.wrong.into_iter().map(compile).collect::<Result<_, _>>()?,
    })
}
