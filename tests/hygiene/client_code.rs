//! The client code that scenes show parses. `./lab interop programs` runs it, and compiles the Java files, which need
//! Kafka's jars.

use std::path::Path;
use std::process::Command;

use super::text::regex;

/// What is wrong with a file of a scene's `code/`, as its language's own tool says it.
pub(super) fn complaint(root: &Path, path: &str) -> Option<String> {
    let (_, file) = path.strip_prefix("web/content/")?.split_once("/code/")?;
    let (program, words): (&str, &[&str]) = match file.rsplit_once('.')?.1 {
        "rs" => ("rustfmt", &["--check", "--edition", "2024"]),
        "sh" => ("bash", &["-n"]),
        "py" => ("python3", &["-c", "import ast, sys; ast.parse(open(sys.argv[1]).read())"]),
        _ => return None,
    };
    match Command::new(program).args(words).arg(root.join(path)).output() {
        Ok(ran) if ran.status.success() => None,
        Ok(ran) => Some(format!("{path}: {}{}", text(&ran.stdout), text(&ran.stderr))),
        Err(problem) => Some(format!("{path}: {program}: {problem}")),
    }
}

/// Java's `close()` commits a whole poll after an exception, and librdkafka commits a record while it is being handled.
pub(super) fn automatic_commits(path: &str, source: &str) -> Vec<String> {
    let is_sample = path.starts_with("web/content/clients/") || path.starts_with("web/content/01a/code/");
    let is_off = regex(r#"(?i)"enable\.auto\.(commit|offset\.store)"[,:] "?false"#);
    if is_sample && source.contains(".subscribe(") && !is_off.is_match(source) {
        return vec![path.to_owned()];
    }
    Vec::new()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}
