//! Compiles each scene's folder, in the order of the course.

use std::path::Path;

use kafka_lab::frame::Terms;
use kafka_lab_content::{Scene, compile};

use crate::{Cache, canvas, clients, disk, incidents};

/// A scene of the course builds on the terms of those before it. Any other scene, such as the tracer, starts with none.
pub(crate) fn read(content: &Path, starts: &Path, cache: &Cache) -> Result<Vec<Scene>, String> {
    let mut course_terms = Terms::NONE;
    let mut scenes = Vec::new();
    let others = [canvas::FOLDER, clients::FOLDER, incidents::FOLDER];
    let is_scene = |path: &Path| path.is_dir() && !others.iter().any(|folder| path.ends_with(folder));
    for folder in disk::list(content, 1)?.iter().filter(|path| is_scene(path)) {
        let slug = folder.file_name().unwrap_or_default().to_string_lossy();
        let is_in_course = is_in_course(&slug);
        let terms = if is_in_course { course_terms } else { Terms::NONE };
        let mut sources = disk::read_folder(folder)?;
        let starts = starts.join(&*slug);
        if starts.is_dir() {
            sources.mount("starts", disk::read_folder(&starts)?);
        }
        let scene = cache
            .get_or_compute(&format!("scene-{slug}"), &(&sources, terms), || compile(&slug, &sources, terms))
            .map_err(|error| format!("{}: {error}", folder.display()))?;
        if is_in_course {
            course_terms = scene.explained.after_scene();
        }
        scenes.push(scene);
    }
    Ok(scenes)
}

pub(crate) fn is_in_course(slug: &str) -> bool {
    slug.starts_with(|first: char| first.is_ascii_digit())
}
