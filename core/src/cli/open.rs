//! `kafka-lab open`: the lab in a browser, without a cluster for real clients.

use super::{Exit, Streams, site};
use clap::Args;
use kafka_lab_server::SiteServer;
use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// The system's program that opens an address in the default browser.
const OPENER: &str = cfg_select! {
    target_os = "macos" => "open",
    windows => "explorer",
    _ => "xdg-open",
};

/// Runs until it is interrupted. It is described in docs/installing.md.
#[derive(Debug, Args)]
pub(super) struct OpenArgs {
    /// The loopback port. 0 picks a free one. A browser keeps your progress for each port separately.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Only prints the address.
    #[arg(long)]
    no_browser: bool,
    /// Shows this build of the lab's site instead of the one beside the program.
    #[arg(long, value_name = "FOLDER", value_parser = site::parse)]
    site: Option<PathBuf>,
}

pub(super) fn run(args: &OpenArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let Some(site) = args.site.clone().or_else(site::find) else {
        return streams.fail(Exit::Usage, format!("there is nothing to open. {}", site::how_to_get()));
    };
    let server = match SiteServer::bind(site, args.port) {
        Ok(server) => server,
        Err(error) => return streams.fail(Exit::Problems, error),
    };
    let address = format!("http://{}/", server.address);
    writeln!(streams.out, "The lab is at {address}     (Ctrl-C ends it)")?;
    streams.out.flush()?;
    if !args.no_browser
        && let Err(error) = open_browser(&address)
    {
        writeln!(streams.err, "kafka-lab: can't run {OPENER}: {error}. Open the address in your browser")?;
    }
    server.run();
    Ok(Exit::Fine)
}

/// Doesn't wait, because the opener may run for as long as the browser does.
fn open_browser(address: &str) -> io::Result<()> {
    let mut opener = Command::new(OPENER);
    opener.arg(address).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    // Otherwise Ctrl-C would close the browser too.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut opener, 0);
    opener.spawn().map(drop)
}
