//! Compiles the incidents, in the order of their file names, and the common errors.

use std::path::{Path, PathBuf};

use kafka_lab_content::Scene;
use kafka_lab_content::incidents::{CommonError, ErrorsFile, Incident, IncidentFile};

use crate::disk;

pub(crate) const FOLDER: &str = "incidents";

pub(crate) fn read(content: &Path, scenes: &[Scene]) -> Result<Vec<Incident>, String> {
    let compile = |path: PathBuf| {
        let name = path.file_stem().and_then(|stem| stem.to_str()?.split_once('-'));
        let (_, slug) = name.ok_or_else(|| format!("{}: expected a name such as 01-disk-full.toml", path.display()))?;
        let file: IncidentFile = disk::read_toml(&path)?;
        file.compile(slug, scenes).map_err(|error| format!("{}: {error}", path.display()))
    };
    disk::list(&content.join(FOLDER), 1)?.into_iter().map(compile).collect()
}

pub(crate) fn read_errors(content: &Path) -> Result<Vec<CommonError>, String> {
    let path = content.join("errors.toml");
    let file: ErrorsFile = disk::read_toml(&path)?;
    file.compile().map_err(|error| format!("{}: {error}", path.display()))
}
