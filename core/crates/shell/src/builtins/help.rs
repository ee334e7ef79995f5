//! `help`, by itself and for one command.

use super::{BUILTINS, deployments, lab, options, synopsis};
use crate::failure::{Failure, Outcome};
use crate::process::Process;
use crate::tools;
use kafka_lab_sim::command::HELP;
use kafka_lab_sim::command::reference::CommandDoc;
use kafka_lab_sim::examples::example;

const ON_CALL: [(&str, &str); 6] = [
    ("settings CLIENT|GROUP", "Shows an application's settings."),
    ("redeploy CLIENT|GROUP NAME=VALUE", "Restarts it with a setting changed."),
    ("scale GROUP COUNT", "Changes the number of consumers."),
    ("stop BROKER, start BROKER", "Shuts a broker down cleanly, or starts it."),
    ("df -h", "Shows how full each broker's disk is."),
    ("wait 30s", "Lets time pass."),
];

pub(super) fn overview(process: &Process) {
    let is_on_call = process.host.policy.borrow().is_some();
    if is_on_call {
        outln!(process, "On call:");
        ON_CALL.iter().for_each(|(usage, summary)| outln!(process, "  {usage:<33}{summary}"));
        process.print("\n");
    }
    outln!(process, "Kafka's tools, with --bootstrap-server localhost:9092:");
    tools::TOOLS.iter().for_each(|tool| outln!(process, "  {:<33}{}", format!("{}.sh", tool.name), tool.summary));
    let gateway = process.host.gateway.borrow();
    let allowed = HELP.iter().filter(|it| {
        !is_on_call || lab::check_policy(process, &gateway.parse(&example(it, gateway.world())).script).is_ok()
    });
    let lab: Vec<_> = allowed.map(|it| it.word).filter(|word| !lab::UNAVAILABLE.contains(word)).collect();
    for (title, names) in
        [("Shell commands", &BUILTINS.map(|(name, _)| name)[..]), ("The lab's commands, such as `stop 2`", &lab)]
    {
        outln!(process, "\n{title}:");
        names.chunks(9).for_each(|row| outln!(process, "  {}", row.join(" ")));
    }
    outln!(process, "\nFor details, type `help COMMAND`.");
}

pub(super) fn explain(process: &Process, command: &str, subject: Option<&str>) -> Outcome {
    if let Some(text) = tools::find(command).map(tools::Tool::help).or_else(|| synopsis(command)) {
        outln!(process, "{text}{}", deployments::help(command));
        return Ok(());
    }
    let doc = CommandDoc::find(command).ok_or_else(|| Failure::Lab(format!("There is no command `{command}`.")))?;
    let text = options::help(&process.host.gateway.borrow(), doc, subject).map_err(Failure::Lab)?;
    process.print(&text);
    Ok(())
}
