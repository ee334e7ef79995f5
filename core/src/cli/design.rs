//! `kafka-lab design`: the canvas's verdicts for a design's text or link.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kafka_lab_design::brief::Brief;
use kafka_lab_design::course;
use kafka_lab_design::design::{Outcome, Promise, Verdict};
use kafka_lab_design::topology::{Attack, AttackCache, Project, System, Topology};
use kafka_lab_play::link::read_document;
use serde_json::json;

use super::file_kind::FileKind;
use super::{ERRORS_MAX, Exit, Streams};

const BYTES_MAX: u64 = 1_000_000;
/// In a link, before the brief's slug.
const ROUTE: &str = "#/09";
const OWN: &str = "own";
const EXIT_CODES: &str = "\
Exit codes:
  0  Every promise is kept.
  1  A promise is broken.
  2  The input can't be read, or a promise couldn't be checked.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXIT_CODES)]
pub(super) struct DesignArgs {
    /// A file with a design's text, its link or its decision record; or the link itself. `-` is standard input.
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// A brief's TOML file, or the name of one of the course's. Overrides a link's brief. [default: own]
    #[arg(long, value_name = "FILE")]
    brief: Option<PathBuf>,
    /// Prints the verdicts as JSON.
    #[arg(long)]
    json: bool,
    /// Also writes a Maven project that runs the design, to this new or empty folder.
    #[arg(long, value_name = "FOLDER")]
    export: Option<PathBuf>,
}

struct Submission {
    brief: Brief,
    system: Arc<System>,
    is_surprised: bool,
    /// What had to change in the design as it was read.
    notes: Vec<String>,
}

pub(super) fn run(args: &DesignArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let submission = match Submission::read(args) {
        Ok(submission) => submission,
        Err(why) => return streams.fail(Exit::Usage, why),
    };
    submission.notes.iter().for_each(|note| _ = writeln!(streams.err, "kafka-lab: {note}"));
    let verdicts = submission.judge();
    if let Some(folder) = &args.export {
        match submission.export(folder, &verdicts) {
            Ok(()) => {
                _ = writeln!(
                    streams.err,
                    "kafka-lab: wrote the project. Start with {}.",
                    folder.join("README.md").display()
                )
            }
            Err(error) => return streams.fail(Exit::Usage, format!("{}: {error}", folder.display())),
        }
    }
    let exits = verdicts.iter().map(|(_, verdict)| match verdict.outcome {
        Outcome::Kept => Exit::Fine,
        Outcome::Broken(..) => Exit::Problems,
        Outcome::Unknown => Exit::Usage,
    });
    match submission.print(&verdicts, args.json, streams.out) {
        // A closed pipe must not pass a broken design.
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error),
        _ => Ok(exits.max().unwrap_or(Exit::Usage)),
    }
}

fn load(path: &Path) -> Result<String, String> {
    let read = || {
        let input: Box<dyn Read> =
            if path == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
        let mut bytes = Vec::new();
        if input.take(BYTES_MAX + 1).read_to_end(&mut bytes)? as u64 > BYTES_MAX {
            return Err(io::Error::other("it is larger than 1 MB, so it can't be a design or a brief"));
        }
        let text = crate::text::decode(&bytes).map_err(io::Error::other)?.text.into_owned();
        if text.trim().is_empty() { Err(io::Error::other("it is empty")) } else { Ok(text) }
    };
    read().map_err(|error| format!("{}: {error}", path.display()))
}

fn course_brief(slug: &str) -> Result<String, String> {
    let all = || course::BRIEFS.iter().chain(&[(OWN, Brief::OWN)]);
    all().find(|(name, _)| *name == slug).map(|it| it.1.to_owned()).ok_or_else(|| {
        format!("there is no brief called {slug}. The course has {}", Vec::from_iter(all().map(|it| it.0)).join(", "))
    })
}

/// Each link's slug and query. A comment in a design's text doesn't count.
fn links(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = text.lines().map(str::trim).filter(|line| !line.starts_with('#') || line.starts_with(ROUTE));
    lines.flat_map(|line| line.split(ROUTE).skip(1)).filter_map(|rest| {
        let link = rest.split([' ', '\t', '>', ')', '"']).next()?.trim_start_matches('/');
        let (slug, query) = link.split_once('?').unwrap_or((link, ""));
        Some((if slug.is_empty() { course::RELEASED_DEFAULT } else { slug }, query))
    })
}

impl Submission {
    fn read(args: &DesignArgs) -> Result<Submission, String> {
        let given = args.file.to_string_lossy();
        let (name, text) =
            if given.contains(ROUTE) { ("the link", given.to_string()) } else { (&*given, load(&args.file)?) };
        let (link, None) = (links(&text).next(), links(&text).nth(1)) else {
            return Err(format!("{name}: it has several links. Check them one at a time"));
        };
        let (slug, query) = link.unwrap_or((OWN, ""));
        let option = |key: &str| query.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='));
        let document = |key| option(key).map(read_document).transpose().map_err(|why| format!("{name}: {key}: {why}"));
        let source = match &args.brief {
            Some(path) if path.is_file() || path.extension().is_some() || path == Path::new("-") => load(path)?,
            Some(slug) => course_brief(&slug.to_string_lossy())?,
            None => {
                document("brief")?.map_or_else(|| course_brief(slug).map_err(|why| format!("{name}: {why}")), Ok)?
            }
        };
        let brief = Brief::parse(&source).map_err(|why| format!("the brief: {why}"))?;
        let design = document("design")?.or_else(|| link.is_none().then(|| text.clone()));
        let design =
            design.ok_or_else(|| format!("{name}: it has no design. Press Share on the canvas for a link that has"))?;
        let topology = Topology::parse(&design, &brief.context(false)).map_err(|problems| {
            let each = problems.iter().take(ERRORS_MAX).map(|problem| format!("{name}: {problem}"));
            FileKind::Design.redirect(&design, name).unwrap_or_else(|| Vec::from_iter(each).join("\n"))
        })?;
        let is_surprised = option("surprise") == Some("1");
        let notes = Topology::notes_on(&design, &brief.context(false));
        Ok(Submission {
            system: Arc::new(System::new(topology, brief.context(is_surprised))),
            brief,
            is_surprised,
            notes,
        })
    }

    fn judge(&self) -> Vec<(Promise, Verdict)> {
        let launched =
            self.is_surprised.then(|| Arc::new(System::new(self.system.topology.clone(), self.brief.context(false))));
        let mut cache = AttackCache::default();
        let judge = |promise: Promise| {
            let mut attack = Attack::new(Arc::clone(&self.system), &promise.check, launched.clone());
            loop {
                if let Some(finding) = attack.work(&mut cache) {
                    return (promise, finding.verdict);
                }
            }
        };
        self.system.promises(&self.brief.promises(self.is_surprised)).into_iter().map(judge).collect()
    }

    fn export(&self, folder: &Path, verdicts: &[(Promise, Verdict)]) -> io::Result<()> {
        fs::create_dir_all(folder)?;
        if fs::read_dir(folder)?.next().is_some() {
            return Err(io::Error::other("it isn't empty. Name a new folder for the export"));
        }
        for file in (Project { title: &self.brief.title, lead: "", system: &self.system, verdicts }).files() {
            let path = folder.join(&file.name);
            fs::create_dir_all(path.parent().unwrap_or(folder))?;
            fs::write(&path, &file.text)?;
            #[cfg(unix)]
            if file.text.starts_with("#!") {
                fs::set_permissions(&path, std::os::unix::fs::PermissionsExt::from_mode(0o755))?;
            }
        }
        Ok(())
    }

    fn print(&self, verdicts: &[(Promise, Verdict)], as_json: bool, out: &mut dyn Write) -> io::Result<()> {
        let (title, round) = (&self.brief.title, if self.is_surprised { "after" } else { "before" });
        let round = self.brief.surprise.as_ref().map(|_| round);
        let word = |verdict: &Verdict| match verdict.outcome {
            Outcome::Kept => "kept",
            Outcome::Broken(..) => "broken",
            Outcome::Unknown => "unknown",
        };
        if as_json {
            let promises = Vec::from_iter(verdicts.iter().map(|(Promise { id, says, weight, .. }, it)| {
                json!({ "id": id, "says": says, "weight": weight, "outcome": word(it), "reason": it.says })
            }));
            let report = json!({ "version": 1, "brief": title, "surprise": round, "promises": promises });
            return writeln!(out, "{report:#}");
        }
        let kept = verdicts.iter().filter(|(_, verdict)| verdict.is_kept()).count();
        let round = round.map(|round| format!(", {round} its surprise")).unwrap_or_default();
        writeln!(out, "{title}{round}: {kept} of {} kept.", verdicts.len())?;
        verdicts.iter().try_for_each(|(promise, it)| writeln!(out, "\n{}: {}\n  {}", word(it), promise.says, it.says))
    }
}
