//! What `web/site` generates for figures: the gallery's entries, and the still pictures of a page's figures.

#[path = "../content/gallery.rs"]
mod words;

use kafka_lab_content::figure::Staging;
use leptos::prelude::Owner;

use web_drawing::paint::svg_text::escape;
use web_platform::content::Content;
use web_platform::course::SceneId;
use web_platform::route::EmbedTarget;
use web_widgets::figure::{FigureCode, FigureOptions, FigureSource};

/// The gallery's script replaces this with the site's address.
const ROOT: &str = "https://LAB/";

/// Generated HTML, and the SVG files beside it, by name.
#[derive(Clone, Debug, Default)]
pub struct Illustrated {
    pub html: String,
    pub stills: Vec<(String, String)>,
}

#[derive(Clone, Debug, Default)]
pub struct Gallery {
    pub entries: Illustrated,
    /// Links to its sections.
    pub contents: String,
    /// Each figure's size. The site's pages have no style attributes.
    pub css: String,
}

/// # Errors
/// A listed step is no longer there.
pub fn gallery() -> Result<Gallery, String> {
    let mut gallery = Gallery::default();
    for (slug, steps) in words::FIGURES {
        let title = escape(scene_named(slug)?.entry().title);
        gallery.contents += &format!("<li><a href=\"#scene-{slug}\">{title}</a></li>\n");
        gallery.entries.html += &format!("<section id=\"scene-{slug}\">\n<h2>{title}</h2>\n");
        for step in steps {
            let (id, code) = (format!("figure-{slug}-{step}"), code(&step_source(slug, step)?, Staging::default())?);
            let file = format!("{slug}-{step}.svg");
            gallery.entries.html += &entry(&id, &code, &file);
            gallery.css += &format!("#{id} kafka-lab{{{}}}\n", code.style);
            gallery.entries.stills.push((file, code.still.svg));
        }
        gallery.entries.html += "</section>\n";
    }
    Ok(gallery)
}

fn entry(id: &str, code: &FigureCode, file: &str) -> String {
    let (title, html) = (escape(&code.title), escape(&code.html(ROOT, &format!("{ROOT}figures/{file}"))));
    let [copy, show, label] = [words::COPY, words::SHOW, words::HTML];
    format!(
        "<article id=\"{id}\">\n<header><h3>{title}</h3><button class=\"button\" type=\"button\" hidden \
         aria-label=\"{copy}: {title}\">{copy}</button></header>\n{}\n<details><summary>{show}</summary>\
         <textarea readonly rows=\"8\" aria-label=\"{label}: {title}\">{html}</textarea></details>\n</article>\n",
        code.element("../", file),
    )
}

/// Puts a still in place of the text of each figure's link. It reads only the plain HTML of our own pages. `read`
/// returns a script file beside the page.
///
/// # Errors
/// The first figure that has a mistake.
pub fn with_stills(page: &str, read: &dyn Fn(&str) -> Option<String>) -> Result<Illustrated, String> {
    let mut illustrated = Illustrated::default();
    for piece in page.split_inclusive("</kafka-lab>") {
        let element = piece.rfind("<kafka-lab").map_or("", |start| &piece[start..]);
        let tag = element.split('>').next().unwrap_or_default();
        if !tag.split_whitespace().any(|word| word == "figure") {
            illustrated.html += piece;
            continue;
        }
        let attribute = |name: &str| {
            let value = [' ', '\n'].iter().find_map(|space| between(tag, &format!("{space}{name}=\""), "\""));
            value.unwrap_or_default().to_owned()
        };
        let source = match (between(element, "<script type=\"text/plain\">", "</script>"), attribute("script")) {
            (Some(script), _) => FigureSource::Script(script.to_owned()),
            (None, file) if file.is_empty() => step_source(&attribute("scene"), &attribute("beat"))?,
            (None, file) => FigureSource::Script(read(&file).ok_or_else(|| format!("there is no script {file}"))?),
        };
        let [view, partition, hide, names, from, to] =
            ["view", "partition", "hide", "names", "from", "to"].map(attribute);
        let still = code(&source, Staging { view, partition, hide, names, from, to })?.still;
        let file = format!("still-{}.svg", illustrated.stills.len() + 1);
        let link = piece.rfind("<a ").filter(|start| *start > piece.len() - element.len());
        let text = link.and_then(|start| Some((start + piece[start..].find('>')? + 1, piece.rfind("</a>")?)));
        let (start, end) = text.ok_or_else(|| format!("{tag}> needs a link inside"))?;
        illustrated.html.extend([&piece[..start], &still.image(&file), &piece[end..]]);
        illustrated.stills.push((file, still.svg));
    }
    Ok(illustrated)
}

fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

fn scene_named(slug: &str) -> Result<SceneId, String> {
    match EmbedTarget::parse(slug) {
        Some(EmbedTarget::Scene(scene)) => Ok(scene),
        _ => Err(format!("a figure names the scene `{slug}`, which isn't there")),
    }
}

fn step_source(slug: &str, step: &str) -> Result<FigureSource, String> {
    let scene = scene_named(slug)?;
    let text = Owner::new().with(|| Content::default().scene(scene)).and_then(Result::ok);
    Ok(FigureSource::Step { scene, text: text.ok_or_else(|| format!("{slug} has no text"))?, step: step.to_owned() })
}

fn code(source: &FigureSource, staging: Staging) -> Result<FigureCode, String> {
    let code = FigureCode::new(source, &FigureOptions { staging, ..FigureOptions::default() });
    code.map_err(|error| format!("a figure's `{}`: {}", error.attribute, error.message))
}
