//! Reads the client programs, their commands and their output.

use std::collections::BTreeMap;
use std::path::Path;

use kafka_lab_content::clients::{SourceFile, Tutorial, TutorialStep};
use serde::Deserialize;

use crate::disk::{read_text, read_toml};

pub(crate) const FOLDER: &str = "clients";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Page {
    start: TutorialStep,
    language: Vec<Language>,
    program: Vec<TutorialStep>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Language {
    name: String,
    manifest: Option<String>,
    install: TutorialStep,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Billing {
    step: Vec<BillingStep>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct BillingStep {
    title: String,
    text: String,
    /// A path, by language.
    file: Option<BTreeMap<String, String>>,
    #[serde(default)]
    commands: Vec<String>,
    /// A last command that keeps running, by language.
    run: Option<BTreeMap<String, String>>,
    output: Option<String>,
}

pub(crate) fn read(content: &Path) -> Result<Vec<Tutorial>, String> {
    let root = content.join(FOLDER);
    let page: Page = read_toml(&root.join("page.toml"))?;
    page.language.iter().map(|language| tutorial(&root, &page, language)).collect()
}

fn tutorial(root: &Path, page: &Page, language: &Language) -> Result<Tutorial, String> {
    let folder = root.join(language.name.to_lowercase());
    let file = |name: &str| read_text(&folder.join(name)).map(|source| SourceFile { name: name.to_owned(), source });
    let lines = |name| file(name).map(|file| file.source.lines().map(str::to_owned).collect::<Vec<_>>());
    let (manifest, runs) = (language.manifest.as_deref().map(file).transpose()?, lines("run.sh")?);
    if runs.len() != page.program.len() {
        return Err(format!("{}: run.sh needs one line for each program in page.toml", folder.display()));
    }
    let install = TutorialStep { file: manifest, commands: lines("install.sh")?, ..language.install.clone() };
    let mut steps = vec![page.start.clone(), install];
    for (step, command) in page.program.iter().zip(runs) {
        let program = file(command.rsplit(' ').next().unwrap_or_default())?;
        let output = read_text(&root.join(program.name.to_lowercase()).with_extension("txt"))?;
        steps.push(TutorialStep { file: Some(program), commands: vec![command], output: Some(output), ..step.clone() });
    }
    let billing: Billing = read_toml(&root.join("billing.toml"))?;
    let billing = billing.step.into_iter().map(|step| billing_step(root, step, &language.name));
    Ok(Tutorial { language: language.name.clone(), steps, billing: billing.collect::<Result<_, _>>()? })
}

fn billing_step(root: &Path, step: BillingStep, language: &str) -> Result<TutorialStep, String> {
    let BillingStep { title, text, file, mut commands, run, output } = step;
    let choose = |mut entries: BTreeMap<String, String>| {
        entries.remove(language).ok_or_else(|| format!("billing.toml: '{title}' has no entry for {language}"))
    };
    commands.extend(run.map(choose).transpose()?);
    let file = match file.map(choose).transpose()? {
        Some(path) => {
            let name = path.rsplit('/').next().unwrap_or_default().to_owned();
            Some(SourceFile { name, source: read_text(&root.join(&path))? })
        }
        None => None,
    };
    Ok(TutorialStep { title, text, file, commands, output })
}
