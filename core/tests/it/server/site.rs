//! `open` and `serve` with the site beside the program, as in a release's archive.

use super::*;
use kafka_lab_play::served::recording::Recording;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};

/// A new folder with the program in it, and nothing else.
fn install(name: &str) -> io::Result<PathBuf> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("installed").join(name);
    _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    fs::hard_link(PROGRAM, folder.join("kafka-lab"))?;
    Ok(folder)
}

/// The same with a site, and with a link to the program in `bin/`.
fn unpack(name: &str) -> io::Result<PathBuf> {
    let folder = install(name)?;
    for site in ["site", "other"] {
        fs::create_dir(folder.join(site))?;
        fs::write(folder.join(site).join("index.html"), site)?;
    }
    fs::create_dir(folder.join("bin"))?;
    symlink("../kafka-lab", folder.join("bin/kafka-lab"))?;
    Ok(folder)
}

/// Its `PATH` is only that folder, so it can't start a real browser.
fn open_command(folder: &Path, program: &str) -> Command {
    let mut command = Command::new(folder.join(program));
    command.arg("open").env("PATH", folder).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Starts the program, and takes the HTTP address from the line of its output that starts with `label`.
fn start(command: &mut Command, label: &str) -> io::Result<Server> {
    let mut server = Server { process: command.spawn()?, addresses: Vec::new(), http: String::new() };
    let lines = BufReader::new(server.process.stdout.as_mut().expect("a pipe")).lines();
    let line = lines.take(3).map_while(Result::ok).find(|line| line.starts_with(label));
    server.http = line.expect("a line with the address").split('/').nth(2).expect("an address").to_owned();
    Ok(server)
}

fn open(folder: &Path, program: &str, flags: &[&str]) -> io::Result<Server> {
    start(open_command(folder, program).args(["--port", "0"]).args(flags), "The lab is at http://127.0.0.1:")
}

fn serve(folder: &Path) -> io::Result<Server> {
    let mut command = Command::new(folder.join("bin/kafka-lab"));
    start(command.args(["serve", "--port", "0"]).stdout(Stdio::piped()), "sandbox=http://127.0.0.1:")
}

#[test]
fn open_shows_the_site_beside_the_program_or_the_one_that_is_named() -> io::Result<()> {
    let folder = unpack("open")?;
    let other = folder.join("other").display().to_string();
    for (program, flags, page) in [
        ("kafka-lab", vec!["--no-browser"], "site"),
        ("bin/kafka-lab", vec!["--no-browser"], "site"),
        ("kafka-lab", vec!["--no-browser", "--site", &other], "other"),
    ] {
        let mut server = open(&folder, program, &flags)?;
        assert_eq!(server.http("GET /", "", b"")?.2, page.as_bytes());
        server.process.kill()?;
        assert_eq!(server.warning()?, "", "it didn't look for a browser");
    }
    Ok(())
}

#[test]
fn open_has_no_cluster_and_serves_only_the_site_to_this_machine() -> io::Result<()> {
    let server = open(&unpack("guards")?, "kafka-lab", &["--no-browser"])?;
    for target in ["GET /v1/summary", "GET /page/bootstrap", "GET /../other/index.html"] {
        assert_eq!(server.http(target, "", b"")?.0, 404, "{target}");
    }
    assert_eq!(server.http("GET /", "Host: rebound.example\r\n", b"")?.0, 403);
    Ok(())
}

#[test]
fn open_gives_the_address_to_the_browser() -> io::Result<()> {
    let folder = unpack("browser")?;
    let (opener, opened) =
        (folder.join(if cfg!(target_os = "macos") { "open" } else { "xdg-open" }), folder.join("opened"));
    fs::write(&opener, "#!/bin/sh\necho \"$1\" >\"$PATH/opened\"\n")?;
    fs::set_permissions(&opener, fs::Permissions::from_mode(0o755))?;
    let server = open(&folder, "kafka-lab", &[])?;
    let address = (0..12_000).find_map(|_| {
        std::thread::sleep(Duration::from_millis(10));
        fs::read_to_string(&opened).ok().filter(|it| it.ends_with('\n'))
    });
    assert_eq!(address, Some(format!("http://{}/\n", server.http)));
    Ok(())
}

#[test]
fn open_keeps_serving_if_there_is_no_browser() -> io::Result<()> {
    let mut server = open(&unpack("no-browser")?, "kafka-lab", &[])?;
    assert!(server.warning()?.ends_with("Open the address in your browser\n"));
    assert_eq!(server.http("GET /", "", b"")?.0, 200);
    Ok(())
}

#[test]
fn open_says_what_to_do_about_a_missing_site_and_a_taken_port() -> io::Result<()> {
    let taken = std::net::TcpListener::bind("127.0.0.1:0")?;
    let port = taken.local_addr()?.port().to_string();
    for (folder, code, advice) in [(install("bare")?, 2, "bare/site\n"), (unpack("taken")?, 1, "another with --port")] {
        let output = open_command(&folder, "kafka-lab").args(["--port", &port]).output()?;
        let message = String::from_utf8_lossy(&output.stderr);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(code), 0), "{message}");
        assert!(message.contains(advice), "{message}");
    }
    Ok(())
}

#[test]
fn serve_finds_the_site_and_records_once_its_page_asks() -> io::Result<()> {
    let server = serve(&unpack("serve")?)?;
    assert_eq!(server.http("GET /", "", b"")?.2, b"site");
    assert_eq!(server.http("GET /v1/recording?after=0", "Origin: https://other.example\r\n", b"")?.0, 403);
    assert_eq!(server.http("GET /v1/recording", "", b"")?.0, 404);
    for target in ["GET /v1/recording?after=0", "GET /v1/recording"] {
        let recording = Recording::decode(&server.http(target, "", b"")?.2).expect("a recording");
        assert!(recording.samples().next().and_then(|it| it.unpack()).is_some(), "{target}");
    }
    Ok(())
}

#[test]
fn without_a_site_only_the_flag_starts_a_recording() -> io::Result<()> {
    assert_eq!(Server::start(ONE_BROKER, &[])?.http("GET /v1/recording?after=0", "", b"")?.0, 404);
    Ok(())
}
