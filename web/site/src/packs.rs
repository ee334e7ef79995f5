//! Groups the splitter's modules into a few downloads.
//!
//! The splitter emits one module for each set of chunks that share code: hundreds, most of them tiny. A *pack* is a
//! group of them that is linked into one file.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_web::prerender::OWN_SCRIPT_CHUNKS;

/// A chunk may download this much code that it doesn't need in order to save one request.
const REQUEST_COST_BYTES: usize = 16_000;
/// A chunk with more packs than this has them merged at any cost, so that a page stays within 35 requests.
const MAX_PACKS_PER_CHUNK: usize = 16;
/// Chunks that count towards the load budget, and how many times more their unneeded bytes weigh.
const FIRST_SCREEN: ([&str; 5], usize) = (["front", "lesson", "close_up", "incidents", "features"], 200);
/// The most that any other chunk's do.
const WEIGHT_MAX: usize = 20;
/// The first chunks are only ever loaded after the last one.
const LOADED_AFTER: ([&str; 2], &str) = (["ideas", "outcomes"], "lesson");
/// Every chunk but those in [`OWN_SCRIPT_CHUNKS`] is loaded together with these.
const HANDLERS: [&str; 2] = ["features", "external"];
/// The chunks that every lesson loads never get code that they don't need from the last ones.
const KEPT_APART: ([&str; 4], [&str; 3]) = (["lesson", "ideas", "steps", "panels"], ["embed", "share", "lesson_tools"]);

#[derive(Debug)]
pub(crate) struct Pack {
    /// The chunks that need any of the modules, as one bit per chunk.
    pub(crate) chunks: u128,
    pub(crate) modules: Vec<Vec<u8>>,
    pub(crate) size_bytes: usize,
}

impl Pack {
    pub(crate) fn is_for(&self, chunk: usize) -> bool {
        self.chunks & (1 << chunk) != 0
    }

    /// The weighted bytes that `other`'s chunks would download needlessly if it included this pack.
    fn waste_for(&self, other: &Pack, weights: &[usize]) -> usize {
        let (mut chunks, mut weight) = (other.chunks & !self.chunks, 0);
        while chunks != 0 {
            weight += weights[chunks.trailing_zeros() as usize];
            chunks &= chunks - 1;
        }
        weight * self.size_bytes
    }

    /// The waste per saved request, if merging the two saves any.
    fn merge_cost(&self, other: &Pack, weights: &[usize]) -> Option<usize> {
        let saved_requests = (self.chunks & other.chunks).count_ones() as usize;
        (self.waste_for(other, weights) + other.waste_for(self, weights)).checked_div(saved_requests)
    }
}

/// The set of the chunks that match, in the form of [`Pack::chunks`].
pub(crate) fn chunk_set(chunks: &[String], matches: impl Fn(&str) -> bool) -> u128 {
    chunks.iter().enumerate().filter(|(_, name)| matches(name)).map(|(index, _)| 1 << index).sum()
}

/// A chunk that never loads without another one may share that one's packs at no cost.
fn share_freely(packs: &mut [Pack], chunks: &[String]) {
    let lesson = chunk_set(chunks, |name| name == LOADED_AFTER.1);
    let after_lesson = chunk_set(chunks, |name| LOADED_AFTER.0.contains(&name));
    let handlers = chunk_set(chunks, |name| HANDLERS.contains(&name));
    let with_handlers = chunk_set(chunks, |name| !OWN_SCRIPT_CHUNKS.contains(&name));
    for pack in packs {
        if pack.chunks & lesson != 0 {
            pack.chunks |= after_lesson;
        }
        if pack.chunks & handlers != 0 {
            pack.chunks |= with_handlers;
        }
    }
}

/// How much each chunk's unneeded bytes count. The less a chunk needs, the more they delay it.
fn weights(packs: &[Pack], chunks: &[String]) -> Vec<usize> {
    let needed_bytes = |chunk| packs.iter().filter(|pack| pack.is_for(chunk)).map(|pack| pack.size_bytes).sum();
    let needs: Vec<usize> = (0..chunks.len()).map(needed_bytes).collect();
    let most = needs.iter().copied().max().unwrap_or(0);
    let weight = |(name, needed): (&String, &usize)| {
        if FIRST_SCREEN.0.contains(&name.as_str()) { FIRST_SCREEN.1 } else { (most / needed.max(&1)).min(WEIGHT_MAX) }
    };
    chunks.iter().zip(&needs).map(weight).collect()
}

/// Merges the cheapest pair of packs until no merge is worthwhile.
pub(crate) fn merge(mut pending: Vec<Pack>, chunks: &[String]) -> Vec<Pack> {
    share_freely(&mut pending, chunks);
    let weights = weights(&pending, chunks);
    let lessons = chunk_set(chunks, |name| KEPT_APART.0.contains(&name));
    let apart = chunk_set(chunks, |name| KEPT_APART.1.contains(&name));
    let would_leak =
        |from: &Pack, to: &Pack| from.chunks & apart != 0 && from.chunks & lessons == 0 && to.chunks & lessons != 0;
    let mut packs: BTreeMap<usize, Pack> = BTreeMap::new();
    let mut candidates = BTreeSet::new();
    for id in 0.. {
        if let Some(pack) = pending.pop() {
            candidates.extend(
                packs
                    .iter()
                    .filter(|(_, other)| !would_leak(&pack, other) && !would_leak(other, &pack))
                    .filter_map(|(&other_id, other)| Some((pack.merge_cost(other, &weights)?, other_id, id))),
            );
            packs.insert(id, pack);
            continue;
        }
        let Some((cost, left, right)) = candidates.pop_first() else { break };
        let (Some(first), Some(second)) = (packs.get(&left), packs.get(&right)) else { continue };
        let has_too_many = |chunk| packs.values().filter(|pack| pack.is_for(chunk)).count() > MAX_PACKS_PER_CHUNK;
        let mut shared = (0..chunks.len()).filter(|&chunk| first.is_for(chunk) && second.is_for(chunk));
        if (cost <= REQUEST_COST_BYTES || shared.any(has_too_many))
            && let Some(right) = packs.remove(&right)
            && let Some(mut left) = packs.remove(&left)
        {
            left.chunks |= right.chunks;
            left.size_bytes += right.size_bytes;
            left.modules.extend(right.modules);
            pending.push(left);
        }
    }
    packs.into_values().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Takes and returns each pack's chunks and size.
    fn merged(modules: &[(&str, usize)]) -> Vec<String> {
        let names: BTreeSet<_> = modules.iter().flat_map(|(users, _)| users.split(' ').map(str::to_owned)).collect();
        let names = Vec::from_iter(names);
        let pack = |&(users, size_bytes): &(&str, usize)| Pack {
            chunks: chunk_set(&names, |name| users.split(' ').any(|user| user == name)),
            modules: vec![vec![0; size_bytes]],
            size_bytes,
        };
        let describe = |pack: Pack| {
            let users = (0..names.len()).filter(|&chunk| pack.is_for(chunk)).map(|chunk| names[chunk].as_str());
            format!("{} {}", Vec::from_iter(users).join(" "), pack.modules.concat().len())
        };
        let mut packs: Vec<_> = merge(modules.iter().map(pack).collect(), &names).into_iter().map(describe).collect();
        packs.sort();
        packs
    }

    #[test]
    fn small_shared_modules_merge_and_large_private_ones_stay_apart() {
        let packs = merged(&[("a", 900_000), ("b", 800_000), ("a b", 10), ("a c", 20), ("a b c", 30), ("d", 1)]);
        assert_eq!(packs, ["a 900000", "a b c 60", "b 800000", "d 1"]);
    }

    #[test]
    fn a_first_screen_tolerates_less_unneeded_code() {
        assert_eq!(merged(&[("a b", 10), ("a", 10_000), ("b", 90_000)]), ["a b 10010", "b 90000"]);
        let packs = merged(&[("a front", 10), ("a", 10_000), ("front", 90_000)]);
        assert_eq!(packs, ["a 10000", "a front 10", "front 90000"]);
    }

    #[test]
    fn a_chunk_that_loads_after_a_lesson_does_not_divide_its_packs() {
        let packs = merged(&[("lesson", 500), ("ideas lesson", 300), ("ideas", 200)]);
        assert_eq!(packs, ["ideas 200", "ideas lesson 800"]);
    }

    #[test]
    fn a_small_chunk_tolerates_less_unneeded_code() {
        assert_eq!(merged(&[("a search", 10), ("a", 10_000)]), ["a 10000", "a search 10"]);
    }

    #[test]
    fn a_lesson_gets_none_of_the_handlers_that_other_chunks_share() {
        let packs = merged(&[("external", 500), ("external shell", 300), ("lesson shell", 200)]);
        assert_eq!(packs, ["external shell 800", "lesson shell 200"]);
    }

    #[test]
    fn a_lesson_never_gets_an_embeds_code() {
        assert_eq!(merged(&[("embed panels", 10), ("embed", 20)]), ["embed 20", "embed panels 10"]);
    }

    #[test]
    fn a_chunk_never_needs_more_than_the_maximum() {
        let users: Vec<_> = (0..20).map(|other| format!("a b{other}")).collect();
        let modules: Vec<_> = users.iter().map(|chunks| (chunks.as_str(), 100_000)).collect();
        assert_eq!(merged(&modules).len(), MAX_PACKS_PER_CHUNK);
    }
}
