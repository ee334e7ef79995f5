//! Seeded choices for generating cases.

use crate::tokens::literals;
use kafka_lab_model::random::{Purpose, draw};

pub(crate) struct Random {
    seed: u64,
    draws: u64,
    /// Values to favour, like a fuzzer's dictionary.
    literals: Vec<i64>,
}

impl Random {
    pub(crate) fn new(seed: u64) -> Self {
        Random { seed, draws: 0, literals: Vec::new() }
    }

    /// Also draws numbers around the literals in some code. The smallest numbers are common anyway.
    pub(crate) fn for_source(source: &str) -> Self {
        Random { literals: literals(source).into_iter().filter(|value| *value > 4).collect(), ..Random::new(0) }
    }

    pub(crate) fn one_in(&mut self, times: usize) -> bool {
        self.below(times) == 0
    }

    pub(crate) fn between(&mut self, min: i64, max: i64) -> i64 {
        self.draws += 1;
        min + draw(self.seed, 0, Purpose::Script, self.draws, max.abs_diff(min) + 1).cast_signed()
    }

    /// Favours small numbers, powers of 2 and 10, literals and their neighbours. Any number in the range can occur.
    pub(crate) fn number(&mut self, min: i64, max: i64) -> i64 {
        let power: i64 = 1 << self.below(max.max(1).ilog2() as usize + 1);
        let literals = self.literals.partition_point(|value| *value <= max);
        let number = match self.below(8) {
            0..=2 => min + self.between(0, 3),
            3 => power + self.between(-1, 1),
            4 => 10_i64.pow(power.ilog10()) + self.between(-1, 1),
            5 if literals > 0 => {
                let index = self.below(literals);
                self.literals[index] + self.between(-1, 1)
            }
            _ => self.between(power, 2 * power),
        };
        if (min..=max).contains(&number) { number } else { self.between(min, max) }
    }

    /// A number of earlier records. Some are too many to play.
    pub(crate) fn offset(&mut self) -> i64 {
        let max = self.pick(&[0, 3, 100, 2_000, 20_000, 120_000, 1 << 36]);
        self.number(0, max)
    }

    pub(crate) fn list<T>(&mut self, min: i64, max: i64, mut item: impl FnMut(&mut Self) -> T) -> Vec<T> {
        (0..self.number(min, max)).map(|_| item(self)).collect()
    }

    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.draws += 1;
        draw(self.seed, 0, Purpose::Script, self.draws, bound as u64) as usize
    }

    pub(crate) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.below(last + 1));
        }
    }

    pub(crate) fn shuffled<T, const N: usize>(&mut self, mut items: [T; N]) -> [T; N] {
        self.shuffle(&mut items);
        items
    }

    /// `items` must not be empty.
    pub(crate) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }
}
