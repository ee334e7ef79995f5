//! Where `open` and `serve` get the lab's built site. A release's archive has it in `site/`, beside the program.

use std::path::{Path, PathBuf};

fn is_site(folder: &Path) -> bool {
    folder.join("index.html").is_file()
}

/// Follows symbolic links, so that a link on the `PATH` can point into the unpacked archive.
fn beside_program() -> Option<PathBuf> {
    Some(std::env::current_exe().ok()?.canonicalize().ok()?.with_file_name("site"))
}

pub(super) fn find() -> Option<PathBuf> {
    beside_program().filter(|folder| is_site(folder))
}

/// The value of `--site`.
pub(super) fn parse(text: &str) -> Result<PathBuf, &'static str> {
    let folder = Some(PathBuf::from(text)).filter(|it| is_site(it));
    folder.ok_or("it has no index.html; name a release's unzipped site, or the dist folder of ./lab build")
}

pub(super) fn how_to_get() -> String {
    let folder = beside_program().map_or("a folder 'site' beside it".into(), |it| it.display().to_string());
    format!(
        "This program has no site beside it; Cargo doesn't install one. Do one of these (docs/installing.md):
  - Run the program from a release's archive, which includes the site.
  - Unzip a release's kafka-lab-site-{}.zip into {folder}
  - Run ./lab build in a clone, and name its dist folder with --site.",
        env!("CARGO_PKG_VERSION")
    )
}
