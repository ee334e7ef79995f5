"""Charges each order once. Arguments are consumer settings, such as group.protocol=consumer."""

import os
import re
import signal
import sys
import threading
import time
from contextlib import closing
from http.client import HTTPConnection, HTTPException

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

SERVERS = os.getenv("KAFKA_SERVERS", "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094")
CARD_API = os.getenv("API_ADDRESS", "127.0.0.1:8099")
TOPIC = "payments"
ORDER = re.compile(rb"([\w-]{1,64}) \w+ \d+")  # order-1 ada 50


class BadOrder(Exception):
    """Trying again won't help."""


class Unavailable(Exception):
    """A later attempt may work."""


def charge(record):
    order = ORDER.fullmatch(record.value() or b"")
    if not order:
        raise BadOrder("not an order")
    # Every attempt sends the order's own id.
    headers = {"Idempotency-Key": order[1]}
    status = post(record.value(), headers)
    if status in (400, 402, 422):
        raise BadOrder(f"status {status}")
    if not 200 <= status < 300:
        raise Unavailable(f"status {status}")
    print("charged", order[1].decode())


def post(body, headers):
    try:
        with closing(HTTPConnection(CARD_API, timeout=2)) as api:
            api.request("POST", "/charges", body, headers)
            return api.getresponse().status
    except (OSError, HTTPException) as error:
        raise Unavailable("no reply") from error


def send_to_dead_letters(record, reason):
    errors = []
    producer.produce(
        "dead-letters",
        key=record.key(),
        value=record.value(),
        headers={"reason": str(reason)},
        on_delivery=lambda error, _: errors.append(error),
    )
    # Wait for Kafka to have it, or don't commit.
    producer.flush()
    if errors != [None]:
        raise KafkaException(*errors)
    print("set aside:", reason)


def next_backoff(partition):
    last = backoffs.get(partition, 0.5)
    backoffs[partition] = min(last * 2, 30)
    return backoffs[partition]


def pause_and_rewind(record, reason):
    partition = record.partition()
    here = TopicPartition(TOPIC, partition, record.offset())
    consumer.pause([here])
    consumer.seek(here)
    wait = next_backoff(partition)
    due[partition] = time.monotonic() + wait
    print(f"{reason}: next try in {wait:g} s")


def resume_due_partitions():
    for partition, at in list(due.items()):
        if at <= time.monotonic():
            consumer.resume([TopicPartition(TOPIC, partition)])
            del due[partition]


def on_revoke(consumer, revoked):
    # The next owner starts at the committed offset.
    # Unpause them, or they would come back paused.
    consumer.resume(revoked)
    for lost in revoked:
        due.pop(lost.partition, None)
        backoffs.pop(lost.partition, None)


def commit(record):
    backoffs.pop(record.partition(), None)
    try:
        consumer.commit(record, asynchronous=False)
    except KafkaException as error:
        # The key makes a repeat harmless.
        print("not committed:", error)


def report(error):
    if error.fatal():
        raise KafkaException(error)
    print(error.str())


consumer = Consumer({
    "bootstrap.servers": SERVERS,
    "client.id": "billing",
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "isolation.level": "read_committed",
    **dict(setting.split("=", 1) for setting in sys.argv[1:]),
    "enable.auto.commit": False,
})
producer = Producer({"bootstrap.servers": SERVERS, "enable.idempotence": True})
backoffs = {}  # each failing partition's last wait, in seconds
due = {}  # when to resume each paused partition

# Ctrl-C lets the loop finish its record.
stopping = threading.Event()
for stop in (signal.SIGINT, signal.SIGTERM):
    signal.signal(stop, lambda *_: stopping.set())

# Closing leaves the group at once.
with closing(consumer):
    consumer.subscribe([TOPIC], on_revoke=on_revoke)
    while not stopping.is_set():
        resume_due_partitions()
        record = consumer.poll(0.2)
        if record is None:
            continue
        if record.error():
            report(record.error())
            continue
        try:
            charge(record)
        except BadOrder as error:
            send_to_dead_letters(record, error)
        except Unavailable as error:
            pause_and_rewind(record, error)
            continue
        commit(record)
