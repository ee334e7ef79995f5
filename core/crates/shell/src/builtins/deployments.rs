//! `settings`, `redeploy` and `scale`, which stand for whatever deploys an application.

use super::lab::check_policy;
use crate::failure::{Failure, Outcome};
use crate::process::Process;
use kafka_lab_analysis::queries::is_removed;
use kafka_lab_analysis::words::{count, duration, refused};
use kafka_lab_model::ids::Endpoint;
use kafka_lab_play::actions::menu::{add_member, settings};
use kafka_lab_sim::gateway::ExecuteError;
use kafka_lab_sim::world::{self, Consumer, World};
use std::cell::Ref;

/// How long a client may take to stop before it is killed, as in Kubernetes.
const GRACE_PERIOD_MS: i64 = 30_000;
const POLL_MS: i64 = 10;
const MEMBERS_MAX: usize = 12;

/// What follows a command's synopsis.
pub(super) fn help(command: &str) -> &'static str {
    match command {
        "settings" => "\nShows the main settings of a producer, a consumer or a group's members.",
        "redeploy" => {
            "\nStops a client, or all of a group's members, and starts it with these settings changed. An empty \
             value restores the default. A client that hasn't finished its work after 30 s is killed."
        }
        "scale" => "\nStops, starts or adds members until the group has this many. With 0, it stops them all.",
        _ => "",
    }
}

fn world(process: &Process) -> Ref<'_, World> {
    Ref::map(process.host.gateway.borrow(), |gateway| gateway.world())
}

fn clients(world: &World) -> impl Iterator<Item = Endpoint> {
    let producers = world.producers.keys().filter(|id| world.handler_with(**id).is_none());
    producers.map(|id| (*id).into()).chain(world.consumers.keys().map(|id| (*id).into()))
}

fn group_name(world: &World, consumer: &Consumer) -> String {
    world.share_consumer(consumer.id).map_or_else(|| world.names().resolve(consumer.group()), |it| it.group.to_string())
}

pub(crate) fn names(world: &World) -> Vec<String> {
    let groups = world.consumers.values().map(|it| group_name(world, it));
    let mut names: Vec<_> = clients(world).map(|id| world.names().resolve(id)).chain(groups).collect();
    names.sort();
    names.dedup();
    names
}

pub(crate) fn setting_names(world: &World, target: &str) -> Vec<String> {
    let all = find(world, target).unwrap_or_default().into_iter().flat_map(|id| settings::current(world, id));
    all.map(|setting| format!("{}=", setting.name)).collect()
}

fn members<'a>(world: &'a World, group: &str) -> Vec<&'a Consumer> {
    world.consumers.values().filter(|it| group_name(world, it) == group).collect()
}

/// One client, or a group's members. Those that were stopped only count if all of them were.
fn find(world: &World, target: &str) -> Outcome<Vec<Endpoint>> {
    let mut members = members(world, target);
    if !members.iter().all(|it| is_removed(it)) {
        members.retain(|it| !is_removed(it));
    }
    match clients(world).find(|id| world.names().resolve(id) == target) {
        _ if !members.is_empty() => Ok(members.iter().map(|it| it.id.into()).collect()),
        Some(client) => Ok(vec![client]),
        None if clients(world).next().is_none() => Err(Failure::Lab("This cluster has no applications.".into())),
        None => Err(Failure::Lab(format!("There is no client or group `{target}`. Try {}.", names(world).join(", ")))),
    }
}

fn describe(world: &World, client: Endpoint) -> String {
    let (mut text, mut is_application) = (String::new(), false);
    for setting in settings::current(world, client) {
        if setting.is_application && !std::mem::replace(&mut is_application, true) {
            text += "# The application's own settings, for a record that fails:\n";
        }
        text += &format!("{}={}\n", setting.name, setting.value);
    }
    if let Endpoint::Consumer(id) = client
        && let Some(ms @ 1..) = world.consumers.get(&id).map(|it| it.settings.work_ms)
    {
        text += &format!("# It takes {} to process a record.\n", duration(ms.into()));
    }
    if let Endpoint::Producer(id) = client
        && let Some(traffic) = world.producers.get(&id).and_then(|it| it.traffic())
    {
        let line = format!("traffic {id} rate={}{} topic={}", traffic.rate, traffic.records, traffic.to.topic);
        text += &world.names().resolve(format!("# What it sends: {line}\n"));
    }
    text
}

pub(super) fn print_settings(process: &Process, target: &str) -> Outcome {
    let world = world(process);
    let described: Vec<_> = find(&world, target)?.into_iter().map(|id| (id, describe(&world, id))).collect();
    for same in described.chunk_by(|a, b| a.1 == b.1) {
        let names: Vec<_> = same.iter().map(|(id, _)| world.names().resolve(id)).collect();
        process.print(&format!("# {}\n{}", names.join(", "), same[0].1));
    }
    Ok(())
}

fn validate(process: &Process, lines: &str) -> Outcome {
    let parsed = process.host.gateway.borrow().parse(lines);
    if let Some(problem) = parsed.problems.first().map(ToString::to_string) {
        // Its line and column aren't those of what was typed.
        let reason = problem.split_once(": ").map_or(&*problem, |(_, reason)| reason);
        return Err(Failure::Lab(format!("Nothing was changed: {reason}")));
    }
    check_policy(process, &parsed.script)
}

fn execute(process: &Process, lines: &str) -> Outcome {
    let lines = world(process).names().resolve(lines);
    let result = process.host.gateway.borrow_mut().execute(&lines);
    result.map_err(|error| match error {
        ExecuteError::Refused(refusal) => Failure::Lab(world(process).names().resolve(refused(refusal))),
        _ => Failure::Lab(format!("This cluster can't run `{lines}`.")),
    })
}

fn is_working(world: &World, client: Endpoint) -> bool {
    match client {
        Endpoint::Producer(id) => world.producers.get(&id).is_some_and(|it| it.buffered().any(|(_, len, _)| len > 0)),
        _ => !matches!(world.process(client), world::Process::Down { .. }),
    }
}

/// A client that is already down refuses these commands, which does no harm.
async fn stop(process: &Process, clients: &[Endpoint]) {
    let (host, began) = (&process.host, process.host.now());
    // `remove-producer` would end a producer's traffic for good, so it is flushed instead.
    for client in clients {
        _ = execute(
            process,
            &format!("{} {client}", if let Endpoint::Producer(_) = client { "flush" } else { "close" }),
        );
    }
    while host.now() < began.plus_ms(GRACE_PERIOD_MS) && clients.iter().any(|id| is_working(&world(process), *id)) {
        if host.now() == began.plus_ms(1_000) {
            outln!(process, "Waiting up to 30 s for work in progress...");
        }
        host.sleep(POLL_MS).await;
    }
    for client in clients {
        let is_killed = is_working(&world(process), *client);
        if is_killed {
            outln!(process, "Killed {}, which still had work to finish.", world(process).names().resolve(client));
        }
        if is_killed || matches!(client, Endpoint::Producer(_)) {
            _ = execute(process, &format!("crash {client}"));
        }
        if world(process).process(*client) == (world::Process::Down { clean: false }) {
            _ = execute(process, &format!("close {client}"));
        }
    }
}

pub(super) async fn redeploy(process: &Process, target: &str, changes: &[&str]) -> Outcome {
    let pairs = changes.iter().map(|pair| pair.split_once('=').filter(|_| !pair.contains(char::is_whitespace)));
    let changes = pairs.collect::<Option<Vec<_>>>().ok_or_else(|| super::misuse("redeploy"))?;
    let clients = find(&world(process), target)?;
    let starts: Vec<_> = clients.iter().map(|id| settings::start_with(&world(process), *id, &changes)).collect();
    starts.iter().try_for_each(|lines| validate(process, lines))?;
    stop(process, &clients).await;
    for (client, lines) in clients.iter().zip(&starts) {
        execute(process, lines)?;
        outln!(process, "Restarted {}.", world(process).names().resolve(client));
    }
    Ok(())
}

pub(super) async fn scale(process: &Process, group: &str, wanted: usize) -> Outcome {
    let ids = |is_stopped| -> Vec<Endpoint> {
        let world = world(process);
        let members = members(&world, group)
            .into_iter()
            .filter(|it| it.settings.member.is_some() || world.share_consumer(it.id).is_some());
        members.filter(|it| is_removed(it) == is_stopped).map(|it| it.id.into()).collect()
    };
    let (deployed, stopped) = (ids(false), ids(true));
    let Some(&Endpoint::Consumer(model)) = deployed.first().or(stopped.first()) else {
        return Err(Failure::Lab(format!(
            "No application is in a group `{group}`. See kafka-consumer-groups.sh --list."
        )));
    };
    if wanted > MEMBERS_MAX {
        return Err(Failure::Lab(format!("`scale` goes up to {MEMBERS_MAX} members.")));
    }
    stop(process, deployed.get(wanted..).unwrap_or_default()).await;
    for index in 0..wanted.saturating_sub(deployed.len()) {
        let lines = stopped.get(index).map(|id| format!("start {id}")).unwrap_or_else(|| {
            let world = world(process);
            add_member(&world, &world.consumers[&model])
        });
        execute(process, &lines)?;
    }
    outln!(process, "{group} now has {}.", count(wanted, "instance"));
    Ok(())
}
