"""A real producer writes through a failover, and the summary is compared with what it saw."""

import itertools
import json
import os
import subprocess
import time
import unittest
import urllib.request
from pathlib import Path

from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition

TIMEOUT_S = 120
SCRIPT = """version 4
cluster brokers=3
topic orders partitions=1 replication.factor=3 min.insync.replicas=2
"""
EAGER_HIGH_WATERMARK = Path(__file__).parents[3] / "core/crates/parts/starts/04/leader.rhai"


class Failover(unittest.TestCase):
    def start(self, flags):
        command = [os.environ["KAFKA_LAB"], "serve", "/dev/stdin", "--port", "0", *flags]
        self.lab = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(self.lab.__exit__, None, None, None)
        self.addCleanup(self.lab.kill)
        with self.lab.stdin as stdin:
            stdin.write(SCRIPT)
        bootstrap, self.http = (self.lab.stdout.readline().strip().split("=")[1] for _ in range(2))
        self.config = {"bootstrap.servers": bootstrap, "log_level": 0}

    def request(self, path, body=None):
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.http + path, body) as response:
            return json.load(response)

    def leader(self):
        return self.request("/v1/summary")["partitions"][0]["leader"]

    def produce_through_failover(self, acks):
        """Returns the offsets and values that were acknowledged."""
        producer = Producer(self.config | {"client.id": "checkout", "acks": acks})
        acknowledged, numbers, deadline = set(), itertools.count(), time.monotonic() + TIMEOUT_S

        def on_delivery(error, message):
            self.assertIsNone(error)
            acknowledged.add((message.offset(), message.value().decode()))

        def produce_until(is_done):
            while not is_done():
                self.assertLess(time.monotonic(), deadline)
                producer.produce("orders", f"order {next(numbers)}", on_delivery=on_delivery)
                producer.poll(0.02)

        produce_until(lambda: len(acknowledged) >= 20)
        old = self.leader()
        cuts = "".join(f"cut {old}-{follower}\n" for follower in {1, 2, 3} - {old})
        self.request("/v1/commands", f"{cuts}wait 5s\ncrash {old}".encode())
        produce_until(lambda: self.leader() not in (old, None))
        self.assertEqual(producer.flush(TIMEOUT_S), 0)
        last = max(acknowledged, key=lambda record: int(record[1].split()[1]))
        while self.request("/v1/summary")["partitions"][0]["high_watermark"] <= last[0]:
            self.assertLess(time.monotonic(), deadline)
        return acknowledged

    def read_all(self):
        consumer = Consumer(self.config | {"group.id": "-", "enable.auto.commit": False, "enable.partition.eof": True})
        consumer.assign([TopicPartition("orders", 0, 0)])
        stored = set()
        while not (message := consumer.poll(TIMEOUT_S)).error():
            stored.add((message.offset(), message.value().decode()))
        self.assertEqual(message.error().code(), KafkaError._PARTITION_EOF)
        consumer.close()
        return stored

    def check(self, acks, *flags):
        """Returns the summary's losses, and the summary that is printed on exit."""
        self.start(flags)
        acknowledged = self.produce_through_failover(acks)
        stored, summary = self.read_all(), self.request("/v1/summary")
        listed = {(record["offset"], record["value"]) for loss in summary["losses"] for record in loss["records"]}
        # The crash can also swallow an answer that the broker had already sent.
        self.assertEqual(listed & acknowledged, acknowledged - stored)
        self.assertEqual(bool(listed), bool(acknowledged - stored))
        self.assertEqual(summary["lost"], len(listed))
        self.lab.terminate()
        return summary["losses"], self.lab.stdout.read()

    def test_acks_1_loses_records_and_the_summary_lists_each(self):
        [loss], printed = self.check("1")
        self.assertEqual([loss["client_id"], loss["cause"]], ["checkout", "not_replicated"])
        self.assertEqual(loss["settings"], {"acks": "1"})
        self.assertIn(loss["explanation"], printed)
        self.assertIn("Offsets: {first} to {last}\n".format(**loss["offsets"][0]), printed)

    def test_acks_all_loses_none(self):
        losses, printed = self.check("all")
        self.assertEqual(losses, [])
        self.assertIn("No acknowledged record was lost.", printed)

    def test_a_wrong_high_watermark_loses_records_despite_acks_all(self):
        [loss], printed = self.check("all", "--parts", EAGER_HIGH_WATERMARK)
        self.assertEqual([loss["acks"], loss["cause"]], ["all", "custom_rule"])
        self.assertIn("the custom code for high_watermark", printed)
