"""A consumer that pays each order into a database. The tests run it as a process, so that they can kill it."""

import contextlib
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from confluent_kafka import Consumer


def main(bootstrap_servers: str, database: str, variant: str) -> None:
    db = sqlite3.connect(database, isolation_level=None)
    db.execute("pragma synchronous = off")
    db.execute("create table if not exists paid (id)")
    consumer = Consumer({
        "bootstrap.servers": bootstrap_servers, "group.id": "billing", "client.id": "billing", "log_level": 0,
        "auto.offset.reset": "earliest", "enable.auto.commit": False,
        "session.timeout.ms": 800, "heartbeat.interval.ms": 100,
    })
    consumer.subscribe(["orders"])
    while record := consumer.poll(60):
        if record.error():
            continue
        order = record.value().decode()
        if variant == "commit-first":
            consumer.commit(record, asynchronous=False)
        if variant != "idempotent" or not db.execute("select * from paid where id = ?", [order]).fetchall():
            db.execute("insert into paid values (?)", [order])
        print(order, flush=True)
        if variant != "commit-first":
            consumer.commit(record, asynchronous=False)


class Billing:
    """`variant` is `commit-first`, `plain-insert` or `idempotent`."""

    def __init__(self, bootstrap_servers: str, folder: Path, variant: str):
        self.database = folder / "billing.db"
        self.command = [sys.executable, __file__, bootstrap_servers, self.database, variant]

    @contextlib.contextmanager
    def running(self) -> Iterator[Iterator[str]]:
        """Yields the orders as they are processed, and kills the process afterwards."""
        with subprocess.Popen(self.command, stdout=subprocess.PIPE, text=True) as process:
            try:
                yield (line.strip() for line in process.stdout)
            finally:
                process.kill()

    def paid(self) -> list[str]:
        with contextlib.closing(sqlite3.connect(self.database)) as db:
            return [order for (order,) in db.execute("select id from paid")]


if __name__ == "__main__":
    main(*sys.argv[1:])
