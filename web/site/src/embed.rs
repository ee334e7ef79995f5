//! What other people's pages link to, under names that stay: the example course page, and the gallery of figures.

use std::path::Path;

use kafka_lab_web::gallery::{Illustrated, gallery, with_stills};

use crate::Problem;
use crate::files::{self, Site};
use crate::minify::{Language, minified};

/// Writes its files as they are, but for the comments in style sheets and the figures' stills, which are added.
pub(crate) fn write_example(site: &Site, web: &Path) -> Result<(), Problem> {
    let folder = web.join("embed/example-course");
    for path in files::tree(&folder)?.into_iter().chain([web.join("style/tokens.css"), web.join("assets/icon.svg")]) {
        let name = format!("example-course/{}", files::file_name(&path));
        if name.ends_with(".css") {
            site.write(&name, minified(&files::text(&path)?, Language::Css)?.as_bytes())?;
        } else if name.ends_with("/index.html") {
            let page = with_stills(&files::text(&path)?, &|script| files::text(&folder.join(script)).ok());
            write_page(site, "example-course", &page.map_err(Problem::Content)?)?;
        } else {
            site.write(&name, &files::bytes(&path)?)?;
        }
    }
    Ok(())
}

/// `shared` has the hashed names of the site's files that the page uses, by their placeholders.
pub(crate) fn write_gallery(site: &Site, web: &Path, shared: &[(&str, &str)]) -> Result<(), Problem> {
    let (gallery, source) =
        (gallery().map_err(Problem::Content)?, |name| files::text(&web.join("site/gallery").join(name)));
    let parts = [("{contents}", gallery.contents.as_str()), ("{entries}", &gallery.entries.html)];
    let html = shared.iter().chain(&parts).fold(source("index.html")?, |page, (name, value)| page.replace(name, value));
    write_page(site, "figures", &Illustrated { html, stills: gallery.entries.stills })?;
    site.write("figures/gallery.css", minified(&(source("gallery.css")? + &gallery.css), Language::Css)?.as_bytes())?;
    site.write("figures/gallery.js", source("gallery.js")?.as_bytes())
}

fn write_page(site: &Site, folder: &str, page: &Illustrated) -> Result<(), Problem> {
    site.write(&format!("{folder}/index.html"), page.html.as_bytes())?;
    page.stills.iter().try_for_each(|(name, svg)| site.write(&format!("{folder}/{name}"), svg.as_bytes()))
}
