use super::comparison::first_divergence;
use super::*;
use expect_test::expect_file;

#[test]
fn the_lab_agrees_with_every_recorded_script() -> Outcome<()> {
    let results = compare(&saved()?).unwrap_or_else(|report| panic!("{report}"));
    expect_file![recorded::path(RESULTS)].assert_eq(&recorded::results_text(&results)?);
    Ok(())
}

#[test]
fn a_lab_that_behaves_differently_is_caught() -> Outcome<()> {
    let recordings = saved()?;
    for (right, wrong) in [
        ("read_committed", "read_uncommitted"),
        ("reset=latest", "reset=earliest"),
        ("transaction.version=2", "transaction.version=1"),
        (" abort\n", " commit\n"),
        ("\ncommit ", "\n# commit "),
        ("\nadd-offsets ", "\n# add-offsets "),
        ("record_limit", "batch_optimized"),
        ("count.limit=3", "count.limit=4"),
        ("c1 reject", "c1 accept"),
    ] {
        let is_caught = |recording: &Recording| {
            let text = script(recording.seed);
            let differs = |text: &str| first_divergence(text, &recording.marks).expect("a valid script").is_some();
            text.contains(right) && differs(&text.replace(right, wrong)) && !differs(&text)
        };
        assert!(recordings.iter().any(is_caught), "nothing notices {wrong:?} in place of {right:?}");
    }
    Ok(())
}

#[test]
fn a_recording_of_another_script_is_rejected() -> Outcome<()> {
    let mut recording = saved()?.remove(0);
    recording.seed += 1;
    assert!(compare(&[recording]).is_err_and(|error| error.to_string().contains("out of date")));
    Ok(())
}

#[test]
fn the_scripts_of_a_batch_share_their_broker_commands() {
    let broker_commands = |seed: u64| -> Vec<String> {
        let names_broker =
            |line: &&str| matches!(line.split_once(' '), Some(("crash" | "stop" | "start", "1" | "2" | "3")));
        script(seed).lines().filter(names_broker).map(str::to_owned).collect()
    };
    for seed in 0..12 * BATCH_SIZE {
        let commands = broker_commands(seed);
        assert_eq!(commands.len(), 2, "seed {seed}");
        assert_eq!(commands, broker_commands(seed - seed % BATCH_SIZE), "seed {seed}");
    }
}
