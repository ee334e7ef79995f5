//! Every input that the fuzz targets keep, which `./lab fuzz` starts from: those that once failed are among them.

use std::collections::BTreeSet;
use std::path::Path;

use kafka_lab_fuzz::TARGETS;

#[test]
fn every_kept_input_is_read() {
    let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("../fuzz/corpus");
    let listed = |folder: &Path| -> BTreeSet<_> {
        std::fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path()).collect()
    };
    let names: BTreeSet<_> = TARGETS.iter().map(|(name, _)| corpus.join(name)).collect();
    assert_eq!(listed(&corpus), names, "each target has a corpus, and each corpus a target");
    for (name, read) in TARGETS {
        for input in listed(&corpus.join(name)) {
            // Shown if it fails.
            println!("{}", input.display());
            read(&std::fs::read(&input).expect("a file"));
        }
    }
}
