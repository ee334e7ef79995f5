//! Commands that only say where or as whom another command runs, such as `docker exec` and `sudo`.

const CONTAINER_TOOLS: [&str; 8] =
    ["docker", "docker-compose", "podman", "podman-compose", "nerdctl", "kubectl", "oc", "docker.exe"];
/// The flags of `exec` and `sudo` whose value is the next word.
const VALUE_FLAGS: &str = "-e --env --env-file -u --user -g --group -w --workdir --index --detach-keys \
    -n --namespace -c --container --context --kubeconfig --pod-running-timeout";

/// The command inside any wrappers. A wrapper without one is returned as it is.
pub(crate) fn unwrap(mut words: &[String]) -> &[String] {
    while let Some(inner) = inner_command(words).filter(|inner| !inner.is_empty()) {
        words = inner;
    }
    words
}

fn inner_command(words: &[String]) -> Option<&[String]> {
    let (program, args) = words.split_first()?;
    // No tool here reads its environment, such as `KAFKA_HEAP_OPTS`.
    if is_assignment(program) {
        return Some(skip_assignments(args));
    }
    match program.rsplit('/').next()? {
        "sudo" | "winpty" | "time" | "exec" | "nohup" | "nice" | "ionice" | "stdbuf" | "unbuffer" | "setsid"
        | "command" | "doas" => Some(skip_flags(args)),
        // Kafka's tools are shell scripts.
        "bash" | "sh" => {
            let (flags, command) = args.split_at(args.iter().take_while(|word| word.starts_with('-')).count());
            let is_tool = base_name(command.first()?.trim_matches(['"', '\''])).starts_with("kafka-");
            (is_tool && !flags.iter().any(|flag| flag.ends_with('c'))).then_some(command)
        }
        "env" => Some(skip_assignments(skip_flags(args))),
        name if CONTAINER_TOOLS.contains(&name) => {
            let verb = args.iter().position(|word| word == "exec" || word == "run")?;
            let rest = &args[verb + 1..];
            if args[verb] == "run" {
                // `run` has too many flags to list, and most images start a server.
                let is_tool = |word: &str| word.rsplit('/').next().is_some_and(|it| it.starts_with("kafka-"));
                let follows_image = |word: &str| word == "--" || !word.starts_with('-');
                let starts = |it: &[String]| follows_image(&it[0]) && is_tool(&it[1]) && it[2].starts_with("--");
                return rest.windows(3).position(starts).map(|image| &rest[image + 1..]);
            }
            let (_container, rest) = skip_flags(rest).split_first()?;
            Some(skip_flags(rest))
        }
        _ => None,
    }
}

/// A program's name, without its folder and a script's extension.
pub(crate) fn base_name(path: &str) -> &str {
    let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
    file.strip_suffix(".sh").or(file.strip_suffix(".bat")).unwrap_or(file)
}

fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| super::is_name(name))
}

fn skip_assignments(words: &[String]) -> &[String] {
    &words[words.iter().take_while(|word| is_assignment(word)).count()..]
}

fn skip_flags(mut words: &[String]) -> &[String] {
    while let Some(flag) = words.first().filter(|word| word.starts_with('-')) {
        let has_value = VALUE_FLAGS.split_whitespace().any(|it| it == flag);
        words = words.get(1 + usize::from(has_value)..).unwrap_or_default();
    }
    words
}
