//! `kafka-groups.sh`.

use super::type_name;
use crate::failure::{Exception, Failure, Outcome, usage};
use crate::process::Process;
use crate::tools::{Args, Tool, connect, message_and_trace};

pub(in crate::tools) const TOOL: Tool = Tool {
    name: "kafka-groups",
    summary: "Lists groups of every type.",
    commands: &[],
    flags: "
        list: The only action, and required.
        group-type classic|consumer|share|streams: Only groups of this type.
        protocol NAME: Only groups with this protocol type.
        consumer: Only consumer groups, with either protocol.
        share: Only share groups.
        streams: Only streams groups, which the lab doesn't have.",
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |process, _, exception| {
        outln!(process, "Error while executing groups command : {}", exception.unwrapped().message);
        process.log("ERROR", "tools.GroupsCommand", &(exception.unwrapped().trace() + "\n"));
        Failure::Exit(1)
    },
};

async fn run(process: &Process, args: &Args) -> Outcome {
    if !args.has("bootstrap-server") {
        return usage("Missing required option(s) [bootstrap-server]");
    }
    if !args.has("list") {
        return usage("Command must include exactly one action: --list.");
    }
    let (group_type, protocol) = (args.value("group-type")?.map(str::to_lowercase), args.value("protocol")?);
    if group_type.as_deref().is_some_and(|it| !["classic", "consumer", "share", "streams"].contains(&it)) {
        let message = "--group-type must be a valid group type.";
        return Err(message_and_trace(&Exception::new("java.lang.IllegalArgumentException", message)));
    }
    for flag in ["consumer", "share", "streams"] {
        args.forbid(flag, &["group-type", "protocol", "share", "streams"])?;
    }
    let group_type = group_type.as_deref().or(args.among(&["share", "streams"]).pop());
    let mut groups = connect(process, args)?.groups().await?;
    groups.retain(|group| {
        group_type.is_none_or(|it| it == group.group_type())
            && protocol.is_none_or(|it| it == group.protocol_type)
            && (!args.has("consumer") || super::is_consumer_group(group))
    });
    let cells = groups.iter().flat_map(|it| [&it.group_id, &it.protocol_type]);
    let width = cells.map(|cell| cell.chars().count()).fold(20, usize::max);
    outln!(process, "{:width$} {:width$} {:width$}", "GROUP", "TYPE", "PROTOCOL");
    for group in &groups {
        outln!(process, "{:width$} {:width$} {:width$} ", group.group_id, type_name(group), group.protocol_type);
    }
    Ok(())
}
