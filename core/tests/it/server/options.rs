//! `--parts` and `--max-memory`.

use super::*;

const HANDLE_WRITE: &str = "fn handle_write(acks, appended, last_offset, high_watermark, copies, isr_size, min_isr)";

/// Saves it as Notepad might.
fn parts_file(name: &str, source: &str) -> io::Result<String> {
    let path = format!("{}/serve-{name}.rhai", env!("CARGO_TARGET_TMPDIR"));
    let text = format!("\u{feff}{source}").replace('\n', "\r\n");
    std::fs::write(&path, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>()).map(|()| path)
}

fn write(server: &Server, value: &[u8]) -> io::Result<i16> {
    let response = server.connect(1)?.call(&produce(vec![batch(value, Compression::None)]), 9)?;
    Ok(response.responses[0].partition_responses[0].error_code)
}

#[test]
fn the_brokers_run_on_the_parts_until_one_fails() -> io::Result<()> {
    let source =
        format!("fn partition_for_key(hash, partitions) {{ 0 }}\n{HANDLE_WRITE} {{\n[\"ack\"][last_offset] }}");
    let mut server = Server::start(ONE_BROKER, &["--parts", &parts_file("failing", &source)?])?;
    assert!(server.warning()?.ends_with("the cluster runs on your handle_write\n"));
    assert!(server.warning()?.ends_with("real clients bring their own partition_for_key\n"));
    assert_eq!(write(&server, b"first")?, 0);
    assert!(write(&server, b"second").is_err());
    assert!(server.warning()?.contains("`handle_write` failed: line 3, column"));
    assert_eq!(server.process.wait()?.code(), Some(1));
    Ok(())
}

#[test]
fn parts_that_cannot_be_loaded_are_reported_before_any_port_opens() -> io::Result<()> {
    let broken = parts_file("broken", &format!("{HANDLE_WRITE} {{\n1 + }}"))?;
    for (path, code, message) in [(broken.as_str(), 1, ".rhai: line 2, column"), ("missing.rhai", 2, "missing.rhai: ")]
    {
        let output = serve_command(&["--port", "0", "--parts", path]).output()?;
        assert_eq!((output.status.code(), output.stdout), (Some(code), Vec::new()));
        assert!(String::from_utf8_lossy(&output.stderr).contains(message));
    }
    Ok(())
}

#[test]
fn a_full_cluster_says_so() -> io::Result<()> {
    let mut server = Server::start(ONE_BROKER, &["--max-memory", "16"])?;
    let codes = (0..17).map(|_| write(&server, &vec![0; 1_000_000])).collect::<io::Result<Vec<_>>>()?;
    assert_eq!(codes, [vec![0; 15], vec![ErrorCode::PolicyViolation.code(); 2]].concat());
    assert!(server.warning()?.contains("--max-memory"));
    Ok(())
}
