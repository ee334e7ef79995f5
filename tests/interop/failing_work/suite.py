"""Tests the two billing programs that learners download, and shows that the judge fails them without each safeguard.

Arguments select the cases whose names have all of those words, such as `java kafka` or `without-key`.
"""

import shlex
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import page
from clusters import CLUSTERS
from judge import all_faults, judge, wait_for_commits, working_folder
from trial import CLIENTS, DEAD_LETTERS, Failed, Program, Trial

FILES = {"Python": "billing.py", "Java": "Billing.java"}


@dataclass(frozen=True)
class Mutation:
    name: str
    # Part of the judge's complaint, so that a mutant can't fail for another reason.
    complaint: str
    # For each language, some text and its replacement.
    edits: dict[str, tuple[str, str]]
    clusters: tuple[str, ...] = tuple(CLUSTERS)


SLEEP_IN_PYTHON = """while True:
                time.sleep(next_backoff(record.partition()))
                try:
                    charge(record)
                    break
                except Unavailable:
                    pass"""
SLEEP_IN_JAVA = """while (true) {
            Thread.sleep(1000L * nextBackoff(partitionOf(record)));
            try { charge(record); break; } catch (Unavailable _) {}
          }"""
RETRY_IN_PYTHON = "pause_and_rewind(record, error)\n            continue"
RETRY_IN_JAVA = "pauseAndRewind(record, error);\n          continue;"

MUTATIONS = [
    Mutation("dead-letters", "'?!' was committed, but isn't in the dead letters", {
        "Python": ("send_to_dead_letters(record, error)", "pass"),
        "Java": ("sendToDeadLetters(record, error);", ""),
    }),
    Mutation("retry", "was committed, but never charged", {
        "Python": (RETRY_IN_PYTHON, "pass"),
        "Java": (RETRY_IN_JAVA, ""),
    }),
    Mutation("pause", "dropped out of its group", {
        "Python": (RETRY_IN_PYTHON, SLEEP_IN_PYTHON),
        "Java": (RETRY_IN_JAVA, SLEEP_IN_JAVA),
    }),
    Mutation("key", "'order-5 eve 30' was charged twice", {
        "Python": ('{"Idempotency-Key": order[1]}', "{}"),
        "Java": ('request.header("Idempotency-Key", order.group(1));', ""),
    }),
    Mutation("backoff", "doesn't back off", {
        "Python": ("consumer.pause([here])", ""),
        "Java": ("consumer.pause(List.of(partition));", ""),
    }, ("lab",)),
    Mutation("rewind", "was committed, but never charged", {
        "Python": ("consumer.seek(here)", ""),
        "Java": ("consumer.seek(partition, record.offset());", ""),
    }, ("lab",)),
    Mutation("confirmation", "'?!' was committed, but isn't in the dead letters", {
        "Python": ("producer.flush()", "errors.append(None)"),
        "Java": ("producer.send(letter).get();", "producer.send(letter);"),
    }, ("lab",)),
]


def refused_requests(trial: Trial) -> Iterator[str]:
    trial.cluster.run("fault commit fail api=OffsetCommit error=REBALANCE_IN_PROGRESS")
    trial.send(0, b"order-1 ada 50")
    trial.send(0, b"order-2 bo 20")
    first = trial.start()
    wait_for_commits(trial)
    if "not committed" not in (trial.logs / "consumer-1.log").read_text():
        raise Failed("no commit failed")
    yield "it carried on after a failed commit"

    trial.cluster.run(f"fault letter fail api=Produce topic={DEAD_LETTERS} error=MESSAGE_TOO_LARGE")
    trial.running.remove(first)
    trial.send(0, b"?!", is_good=False)
    trial.send(0, b"order-3 cy 70")
    trial.wait("it exits with an error", first.poll)
    if len(trial.uncommitted()) != 2:
        raise Failed("it committed after its dead letter was refused")
    trial.start()
    wait_for_commits(trial)
    yield "it exited without committing when a dead letter was refused, and wrote that after a restart"


def source(language: str) -> str:
    return (CLIENTS / language.lower() / FILES[language]).read_text()


def program(language: str, folder: Path, text: str, protocol: str = "classic") -> Program:
    """The page's command, without its settings."""
    (folder / FILES[language]).write_text(text)
    commands = [step["run"][language] for step in page.STEPS if "run" in step]
    [command] = [command for command in commands if FILES[language] in command]
    return Program([word for word in shlex.split(command) if "=" not in word], folder, protocol)


def passes(cluster: str, protocol: str, faults: Callable, language: str, folder: Path, logs: Path) -> None:
    judge(program(language, folder, source(language), protocol), cluster, logs, faults)


def fails(cluster: str, mutation: Mutation, language: str, folder: Path, logs: Path) -> None:
    old, new = mutation.edits[language]
    if source(language).count(old) != 1:
        raise Failed(f"{FILES[language]} should have {old!r} exactly once")
    try:
        judge(program(language, folder, source(language).replace(old, new)), cluster, logs)
    except Failed as failure:
        if mutation.complaint not in str(failure):
            raise
        print(f"  fails, as it should: {failure}", flush=True)
    else:
        raise Failed("the judge passed it")


def cases() -> Iterator[tuple[str, Callable[[str, Path, Path], None]]]:
    yield "lab page", page.follow
    yield "lab refusals", partial(passes, "lab", "classic", refused_requests)
    for cluster in CLUSTERS:
        for protocol in ["classic", "consumer"]:
            yield f"{cluster} {protocol}", partial(passes, cluster, protocol, all_faults)
    for mutation in MUTATIONS:
        for cluster in mutation.clusters:
            yield f"{cluster} without-{mutation.name}", partial(fails, cluster, mutation)


def main(words: list[str]) -> None:
    every = [(f"{language.lower()} {name}", language, case) for language in FILES for name, case in cases()]
    chosen = [it for it in every if set(words) <= set(it[0].split())]
    if not chosen:
        sys.exit("No case has those words. The cases are:\n" + "\n".join(name for name, _, _ in every))
    with working_folder() as work:
        for name, language, case in chosen:
            print(name, flush=True)
            folder, logs = work / language, work / name.replace(" ", "-")
            if not folder.exists():
                page.install(language, folder)
            logs.mkdir()
            case(language, folder, logs)
    print(f"{len(chosen)} cases passed")


if __name__ == "__main__":
    main(sys.argv[1:])
