"""A consumer's surroundings: its topics, its group and the card API. They are checked whenever a test waits."""

import os
import signal
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass
from pathlib import Path

from clusters import Cluster
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

CLIENTS = Path(__file__).parents[3] / "web/content/clients"
sys.path.append(str(CLIENTS))
from card_api import CardApi, Handler  # noqa: E402

TOPIC, DEAD_LETTERS, GROUP = "payments", "dead-letters", "billing"
PARTITIONS = (0, 1)
PATIENCE_S = 90


class Failed(Exception):
    """The consumer did something wrong."""


@dataclass(frozen=True)
class Program:
    command: list[str]
    folder: Path
    protocol: str = "classic"
    poll_interval_s: float = 10

    def settings(self) -> list[str]:
        settings = [f"max.poll.interval.ms={self.poll_interval_s * 1000:.0f}"]
        if self.protocol == "consumer":
            return [*settings, "group.protocol=consumer"]
        session_ms = min(self.poll_interval_s * 600, 6000)
        return [*settings, f"session.timeout.ms={session_ms:.0f}", "heartbeat.interval.ms=200"]


@dataclass(frozen=True)
class Record:
    partition: int
    offset: int
    value: bytes | None
    is_good: bool


@dataclass(frozen=True)
class Call:
    at: float
    body: bytes


class QuietHandler(Handler):
    def log_message(self, *_) -> None:
        pass


class WatchedApi(CardApi):
    def __init__(self):
        super().__init__(0)
        self.RequestHandlerClass = QuietHandler
        self.calls: list[Call] = []
        self.refuse_once: bytes | None = None

    def charge(self, body: bytes, key: str | None) -> int | None:
        self.calls.append(Call(time.monotonic(), body))
        if body == self.refuse_once:
            self.refuse_once = None
            return 503
        return super().charge(body, key)


class Trial(ExitStack):
    def __init__(self, program: Program, cluster: Cluster, logs: Path):
        super().__init__()
        self.program, self.cluster, self.logs = program, cluster, logs
        self.records: list[Record] = []
        self.dead_letters: list[bytes | None] = []
        self.running: list[subprocess.Popen] = []
        self.started = 0

        self.api = self.enter_context(WatchedApi())
        threading.Thread(target=self.api.serve_forever, args=[0.05], daemon=True).start()
        self.callback(self.api.shutdown)

        client = {"bootstrap.servers": cluster.servers, "client.id": "judge", "log_level": 2}
        self.admin = AdminClient(client)
        topics = [NewTopic(TOPIC, len(PARTITIONS)), NewTopic(DEAD_LETTERS, 1)]
        for created in self.admin.create_topics(topics).values():
            created.result()
        self.producer = Producer(client | {"enable.idempotence": True, "linger.ms": 0})
        # It never subscribes, so it can read the group's offsets without being a member.
        reading = {"group.id": GROUP, "enable.auto.commit": False, "fetch.wait.max.ms": 50}
        self.reader = self.enter_context(closing(Consumer(client | reading)))

    def send(self, partition: int, value: bytes | None, is_good: bool = True) -> None:
        reports = []
        self.producer.produce(
            TOPIC, value, f"customer-{partition}", partition, on_delivery=lambda *report: reports.append(report)
        )
        self.producer.flush()
        [(error, stored)] = reports
        if error:
            raise RuntimeError(f"the judge couldn't send a record: {error}")
        self.records.append(Record(partition, stored.offset(), value, is_good))

    def start(self) -> subprocess.Popen:
        self.started += 1
        addresses = {"KAFKA_SERVERS": self.cluster.servers, "API_ADDRESS": f"127.0.0.1:{self.api.server_port}"}
        with (self.logs / f"consumer-{self.started}.log").open("w") as log:
            process = subprocess.Popen(
                self.program.command + self.program.settings(),
                cwd=self.program.folder,
                env=os.environ | addresses | {"PYTHONUNBUFFERED": "1", "no_proxy": "127.0.0.1"},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                process_group=0,
            )
        self.running.append(process)
        self.callback(kill, process)
        return process

    def kill(self, process: subprocess.Popen) -> None:
        self.running.remove(process)
        kill(process)

    def stop(self, process: subprocess.Popen) -> None:
        self.running.remove(process)
        os.killpg(process.pid, signal.SIGTERM)
        self.wait("it exits after SIGTERM", lambda: process.poll() is not None)

    def members(self) -> dict[str, set[int]]:
        """Each member's partitions, by its id."""
        group = self.admin.describe_consumer_groups([GROUP], request_timeout=PATIENCE_S)[GROUP].result()
        return {it.member_id: {owned.partition for owned in it.assignment.topic_partitions} for it in group.members}

    def uncommitted(self) -> list[Record]:
        committed = self.reader.committed([TopicPartition(TOPIC, partition) for partition in PARTITIONS], PATIENCE_S)
        offsets = {it.partition: it.offset for it in committed}
        return [record for record in self.records if record.offset >= offsets[record.partition]]

    def wait(self, what: str, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + PATIENCE_S
        while not condition():
            self.check()
            if time.monotonic() > deadline:
                raise Failed(f"waited {PATIENCE_S} s until {what}")
            time.sleep(0.05)
        self.check()

    def check(self) -> None:
        """What has to be true at every moment. Offsets are read first, because the work has to come before them."""
        uncommitted = self.uncommitted()
        self.read_dead_letters()
        charges = Counter(list(self.api.charges))
        for record in self.records:
            name = "a tombstone" if record.value is None else repr(record.value)[1:]
            if charges[record.value] > 1:
                raise Failed(f"{name} was charged twice")
            if record.is_good and record.value in self.dead_letters:
                raise Failed(f"{name} is a good order, but it is in the dead letters")
            if record in uncommitted:
                continue
            if record.is_good and not charges[record.value]:
                raise Failed(f"{name} was committed, but never charged")
            if not record.is_good and record.value not in self.dead_letters:
                raise Failed(f"{name} was committed, but isn't in the dead letters")
        for process in self.running:
            if process.poll() is not None:
                raise Failed(f"the consumer exited with {process.returncode}")

    def read_dead_letters(self) -> None:
        _, end = self.reader.get_watermark_offsets(TopicPartition(DEAD_LETTERS, 0), PATIENCE_S)
        if end > 0 and not self.reader.assignment():
            self.reader.assign([TopicPartition(DEAD_LETTERS, 0, 0)])
        while len(self.dead_letters) < end:
            letter = self.reader.poll(PATIENCE_S)
            if letter is None or letter.error():
                raise RuntimeError(f"the judge couldn't read the dead letters: {letter and letter.error()}")
            self.dead_letters.append(letter.value())


def kill(process: subprocess.Popen) -> None:
    if process.poll() is None:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()
