"""Puts any consumer through bad records, a lost reply, an outage, a rebalance and a kill.

docs/test-your-client.md says what the consumer has to do.
"""

import argparse
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from clusters import CLUSTERS
from trial import DEAD_LETTERS, PARTITIONS, Failed, Program, Trial

# A stopped member that is still in its group after this long didn't leave it. The shortest session is longer.
LEAVE_S = 1.5
# Kafka's default session is longer, and every session that the judge asks for is much shorter.
SESSION_MAX_S = 35


def all_faults(trial: Trial) -> Iterator[str]:
    """Yields each fault that the consumer has survived."""
    first = bad_records(trial)
    yield "bad records are in the dead letters"
    members = trial.members()
    brief_failures(trial)
    yield "after a lost reply and a single 503, each order was charged once"
    repeated_order(trial)
    yield "an order that was sent twice was charged once"
    yield outage(trial, members)
    rebalance(trial)
    yield "it lost a waiting partition to a second instance, and got it back"
    restarted = kill(trial, first)
    yield "it was killed between a charge and its commit"
    stop(trial, restarted)
    good = {record.value for record in trial.records if record.is_good}
    if sorted(trial.api.charges) != sorted(good):
        raise Failed(f"the charges are {trial.api.charges}, but the good orders are {sorted(good)}")
    yield f"it shut down cleanly, with each of {len(good)} good orders charged exactly once"


def bad_records(trial: Trial) -> subprocess.Popen:
    if trial.cluster.http:
        # This leaves time to see a commit that doesn't wait for its dead letter.
        trial.cluster.run(f"fault slow-letter delay ms=700 api=Produce topic={DEAD_LETTERS}")
    trial.send(0, b"order-1 ada 50")
    for value in [b"?!", None, b"\xff\xfe", b"order-2 bo 5000"]:
        trial.send(0, value, is_good=False)
    trial.send(0, b"order-3 cy 70")
    trial.send(1, b"order-4 dee 40")
    process = trial.start()
    wait_for_commits(trial)
    return process


def brief_failures(trial: Trial) -> None:
    """The orders behind each failure would work at once, which catches a consumer that goes on without rewinding."""
    trial.api.mode = "lose-reply"
    trial.send(1, b"order-5 eve 30")
    trial.wait("it calls the API", lambda: b"order-5 eve 30" in trial.api.charges)
    trial.send(1, b"order-6 eve 15")
    trial.api.refuse_once = b"order-7 ada 10"
    for order in [b"order-7 ada 10", b"order-8 bo 20", b"order-9 cy 30"]:
        trial.send(0, order)
    wait_for_commits(trial)


def repeated_order(trial: Trial) -> None:
    """A producer's retry puts the same order at another offset, so the key can't come from the offset."""
    trial.send(1, b"order-4 dee 40")
    wait_for_commits(trial)


def outage(trial: Trial, members: dict[str, set[int]]) -> str:
    """Leaves the API down."""
    trial.api.mode = "down"
    earlier_calls = len(trial.api.calls)
    for number in range(10, 16):
        trial.send(number % 2, f"order-{number} ada {number}".encode())
    trial.wait("it calls the API", lambda: len(trial.api.calls) > earlier_calls)
    length_s = trial.program.poll_interval_s * 1.4
    end = time.monotonic() + length_s

    def is_over() -> bool:
        if trial.members().keys() != members.keys():
            raise Failed("the consumer dropped out of its group")
        return time.monotonic() > end

    trial.wait("the outage is over", is_over)
    late_calls = Counter(call.body for call in trial.api.calls if end - length_s / 2 < call.at < end)
    for order, count in late_calls.items():
        if count > length_s / 2 + 1:
            raise Failed(f"it doesn't back off: {count} calls for {order.decode()!r} in {length_s / 2:g} s")
    return f"it stayed in its group through an outage of {length_s:g} s, and backed off"


def rebalance(trial: Trial) -> None:
    second = trial.start()
    trial.wait("two instances have a partition each", lambda: assignments(trial) == [[0], [1]])
    stop(trial, second)
    trial.wait("the first instance has both partitions", lambda: assignments(trial) == [[0, 1]])
    trial.api.mode = "up"
    trial.wait("it resumes the partitions that were waiting during the rebalance", lambda: not trial.uncommitted())


def kill(trial: Trial, process: subprocess.Popen) -> subprocess.Popen:
    members = trial.members()
    trial.api.mode = "lose-reply"
    trial.send(0, b"order-16 bo 20")
    trial.wait("it calls the API", lambda: b"order-16 bo 20" in trial.api.charges)
    trial.kill(process)
    killed_at = time.monotonic()
    for partition in PARTITIONS:
        trial.send(partition, f"order-{17 + partition} cy 25".encode())
    restarted = trial.start()
    trial.wait("the killed member's session ends", lambda: members.keys().isdisjoint(trial.members()))
    if time.monotonic() - killed_at > SESSION_MAX_S:
        raise Failed("the consumer ignores the settings in its arguments, so the outage proved nothing")
    wait_for_commits(trial)
    return restarted


def stop(trial: Trial, process: subprocess.Popen) -> None:
    count = len(trial.members())
    trial.stop(process)
    deadline = time.monotonic() + LEAVE_S

    def has_left() -> bool:
        is_late = time.monotonic() > deadline
        if len(trial.members()) < count:
            return True
        if is_late:
            raise Failed("after SIGTERM, the consumer exited without leaving its group")
        return False

    trial.wait("it leaves its group", has_left)


def assignments(trial: Trial) -> list[list[int]]:
    return sorted(sorted(partitions) for partitions in trial.members().values())


def wait_for_commits(trial: Trial) -> None:
    trial.wait("every record is committed", lambda: not trial.uncommitted())


def judge(program: Program, cluster: str, logs: Path, faults: Callable[[Trial], Iterator[str]] = all_faults) -> None:
    """Raises `Failed` at the consumer's first mistake."""
    began = time.monotonic()
    with CLUSTERS[cluster](logs) as running, Trial(program, running, logs) as trial:
        for survived in faults(trial):
            print(f"  {time.monotonic() - began:3.0f} s  {survived}", flush=True)


@contextmanager
def working_folder() -> Iterator[Path]:
    """It is kept after a failure. SIGTERM unwinds, so that it also ends every process that was started."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    folder = Path(tempfile.mkdtemp(prefix="failing-work-"))
    try:
        yield folder
    except Failed as failure:
        sys.exit(f"failed: {failure}\nThe consumer's output is in {folder}")
    shutil.rmtree(folder)


def main() -> None:
    parser = argparse.ArgumentParser(prog="./lab interop consumer", description=__doc__)
    parser.add_argument("--cluster", choices=CLUSTERS, default="lab")
    parser.add_argument("--protocol", choices=["classic", "consumer"], default="classic")
    parser.add_argument("--poll-interval", type=int, choices=range(4, 31), default=10, metavar="4..30", help="seconds")
    parser.add_argument("command", nargs="+", help="starts the consumer; put -- before it")
    options = parser.parse_args()
    if not shutil.which(options.command[0]):
        parser.error(f"there is no program '{options.command[0]}'")
    with working_folder() as logs:
        judge(Program(options.command, Path.cwd(), options.protocol, options.poll_interval), options.cluster, logs)
    print("passed")


if __name__ == "__main__":
    main()
