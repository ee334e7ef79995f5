//! Joins the style sheets: one for the first picture, with hashed fonts, and the others for what is loaded late.

use std::path::{Path, PathBuf};

use crate::Problem;
use crate::files::{self, Site};
use crate::minify::{Language, minified};

/// Folders in `web/style`: what all late parts share, and what only the design canvas needs.
const LATE: [&str; 2] = ["late", "canvas"];

/// One sheet for each of those folders, and its name.
pub(crate) fn gather_late(web: &Path) -> Result<Vec<(String, Vec<u8>)>, Problem> {
    let sheet = |folder: &str| joined(&files::tree(&web.join("style").join(folder))?);
    LATE.into_iter().map(|folder| Ok((format!("{folder}.css"), sheet(folder)?.into_bytes()))).collect()
}

fn joined(paths: &[PathBuf]) -> Result<String, Problem> {
    let texts = paths.iter().filter(|path| path.extension().is_some_and(|ending| ending == "css"));
    let texts: Vec<String> = texts.map(|path| files::text(path)).collect::<Result<_, _>>()?;
    minified(&texts.concat(), Language::Css)
}

/// Joins the other style sheets under `web/style`; gives it and its fonts: hashed name, then name.
pub(crate) fn gather(site: &mut Site, web: &Path) -> Result<(String, Vec<(String, String)>), Problem> {
    let mut sheets = files::tree(&web.join("style"))?;
    sheets.retain(|path| !LATE.iter().any(|folder| path.starts_with(web.join("style").join(folder))));
    let mut sheet = joined(&sheets)?;
    let mut fonts = Vec::new();
    for path in files::tree(&web.join("assets/fonts"))? {
        let name = files::file_name(&path);
        let mention = format!("url(fonts/{name})");
        if sheet.contains(&mention) {
            let hashed = site.add(&name, &files::bytes(&path)?)?;
            sheet = sheet.replace(&mention, &format!("url({hashed})"));
            fonts.push((hashed, name));
        }
    }
    match sheet.split("url(fonts/").nth(1).and_then(|rest| rest.split(')').next()) {
        Some(missing) => Err(Problem::MissingAsset(web.join("assets/fonts").join(missing))),
        None => Ok((sheet, fonts)),
    }
}
