//! Saved parts keep their code, in files and in links.

use kafka_lab::parts::{Code, Part, split};

use super::{linked, sample};

#[test]
fn parts_keep_their_code_and_compile() {
    let file = sample("parts/my-kafka.rhai");
    assert_eq!(linked("parts", "parts"), file);
    assert_eq!(Code::compile(&file).unwrap().parts(), [Part::ApplyRecord, Part::PartitionForKey]);
    let parts = split(&file).unwrap();
    let code = file.lines().filter(|line| !line.is_empty() && !line.starts_with("// kafka-lab"));
    assert!(parts.iter().flat_map(|(_, source)| source.trim().lines()).eq(code), "{parts:?}");
}

#[test]
fn a_link_to_opening_day_has_the_parts_that_survived_it() {
    let file = linked("survived day", "parts");
    let parts = [Part::ApplyRecord, Part::ChooseLeader, Part::KeepRecord];
    assert_eq!(Code::compile(&file).unwrap().parts(), parts);
    for (part, source) in split(&file).unwrap() {
        assert!(source.contains("edited on opening day"), "{part:?}: {source}");
    }
}
