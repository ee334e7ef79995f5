//! Each exercise's text without its controls, hints and solutions.

use std::sync::Arc;

use kafka_lab_analysis::goal::Sight;
use kafka_lab_sim::timeline::Run;

use super::prose;
use crate::model::{Block, Inline, MythText, PartHead, PartKind, PracticeText};

pub(super) fn assign(parts: &mut [PartHead], practice: &PracticeText, run: &Arc<Run>) {
    let sight = Sight::new(run, 0);
    for part in parts {
        part.printed = text_of(part, practice).unwrap_or_default();
        let lines = part.printed.iter_mut().flat_map(|block| match block {
            Block::Paragraph(spans) => std::slice::from_mut(spans),
            Block::List(items) => items,
        });
        for span in lines.flatten() {
            if prose::tell(std::slice::from_mut(span), &sight).is_err() {
                *span = Inline::Text("?".to_owned());
            }
        }
    }
}

fn text_of(part: &PartHead, practice: &PracticeText) -> Option<Vec<Block>> {
    Some(match part.kind {
        PartKind::Round => {
            let round = practice.round.as_ref()?;
            round.text.iter().cloned().chain([Block::Paragraph(round.why.clone())]).collect()
        }
        PartKind::Build => {
            let build = practice.build.as_ref()?;
            let levels = build.levels.iter().map(|level| level.introduction.clone()).filter(|it| !it.is_empty());
            build.text.iter().cloned().chain(levels.map(Block::Paragraph)).collect()
        }
        PartKind::Challenge => {
            let id = part.id.strip_prefix("challenge-")?;
            let challenge = practice.challenges.iter().find(|it| it.id == id)?;
            let goals = Block::List(challenge.goal.iter().map(|goal| goal.says.clone()).collect());
            challenge.text.iter().cloned().chain([goals]).collect()
        }
        PartKind::Search => practice.search.as_ref()?.text.clone(),
        PartKind::Deployment => practice.deployment.clone()?,
        PartKind::Pipeline => practice.pipeline.clone()?,
        PartKind::Production => practice.production.clone(),
        PartKind::Myths => practice.myths.iter().flat_map(myth).collect(),
        PartKind::Card => {
            vec![Block::List(practice.explains.clone()), Block::Paragraph(vec![Inline::Text(practice.card.clone())])]
        }
    })
}

fn myth(myth: &MythText) -> impl Iterator<Item = Block> {
    let claim = [Inline::Strong("Myth: ".to_owned())].into_iter().chain(myth.claim.clone());
    [Block::Paragraph(claim.collect())].into_iter().chain(myth.text.clone())
}
