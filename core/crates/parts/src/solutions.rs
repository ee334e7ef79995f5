//! Attacks the solutions in `tests/solutions`, whose faults only show in rare situations or with unusual values.

use crate::attack::testing::{EXHAUSTIVE, assert_passes, assert_refuted, refutation};
use crate::{Code, Part, describe};

/// Each file comes with the index of the promise that it breaks.
macro_rules! refuted {
    ($($test:ident: $file:literal, $promise:literal;)*) => {$(
        #[test]
        fn $test() {
            let source = include_str!(concat!("../tests/solutions/", $file, ".rhai"));
            assert_refuted(Code::compile(source).unwrap().parts()[0], source, $promise);
        }
    )*};
}

refuted! {
    assign_taken_owned: "assign-taken-owned", 0;
    batch_next_epoch_only: "batch-next-epoch-only", 1;
    batch_old_is_duplicate: "batch-old-is-duplicate", 1;
    hw_alone_shortcut: "hw-alone-shortcut", 0;
    hw_sentinel: "hw-sentinel", 2;
    key_times_17: "key-times-17", 0;
    lead_ids_from_count: "lead-ids-from-count", 1;
    lead_last_blocks_unclean: "lead-last-blocks-unclean", 2;
    seg_count_expired: "seg-count-expired", 0;
    seg_hw_first_only: "seg-hw-first-only", 2;
    seg_whole_hours: "seg-whole-hours", 0;
    trunc_sum_lengths: "trunc-sum-lengths", 1;
    write_copies_equal: "write-copies-equal", 2;
}

fn source(part: Part, line: &str) -> String {
    let Some((old, new)) = line.split_once(" ⇒ ") else {
        return format!("fn {}({}) {{ {line} }}", part.name(), part.parameters().join(", "));
    };
    assert!(describe(part).reference.contains(old), "{line}");
    describe(part).reference.replacen(old, new, 1)
}

#[test]
fn variants_get_their_verdicts() {
    let mut misjudged = Vec::new();
    let blocks = include_str!("../tests/solutions/variants.txt").split("\n\n").skip(1);
    for block in blocks.filter(|block| EXHAUSTIVE || block.starts_with("wrong")) {
        let (label, name) = block.lines().next().unwrap().split_once(' ').unwrap();
        let part = Part::named(name).unwrap();
        let check = |line| match label {
            "right" => drop(assert_passes(part, &source(part, line))),
            _ => drop(refutation(part, &source(part, line))),
        };
        let lines = block.lines().skip(1).take(if EXHAUSTIVE { usize::MAX } else { 1 });
        misjudged.extend(lines.filter(|line| std::panic::catch_unwind(|| check(line)).is_err()));
    }
    assert!(misjudged.is_empty(), "{misjudged:#?}");
}
