"""kcat and confluent-kafka against `kafka-lab serve`. KAFKA_LAB names the program."""

import json
import os
import subprocess
import time
import unittest
import urllib.request

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

TIMEOUT_S = 90
CODECS = ["none", "gzip", "snappy", "lz4", "zstd"]


def numbered(start, end):
    return [b"%d" % number for number in range(start, end)]


def values(messages):
    return [message.value() for message in messages]


class ServedTest(unittest.TestCase):
    """Each test has its own cluster, in which broker 1 leads `orders`."""

    script = ()

    def setUp(self):
        lab = self.start(os.environ["KAFKA_LAB"], "serve", "--port", "0", *self.script)
        self.bootstrap, self.http = (lab.stdout.readline().decode().strip().split("=")[1] for _ in range(2))
        self.config = {"bootstrap.servers": self.bootstrap, "log_level": 0}
        admin = AdminClient(self.config)
        topic = NewTopic("orders", 1, replica_assignment=[[1, 2, 3]], config={"min.insync.replicas": "2"})
        admin.create_topics([topic])["orders"].result(TIMEOUT_S)

    def start(self, *command):
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process

    def command(self, lines):
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        direct.open(f"{self.http}/v1/commands", lines.encode()).close()


class Kcat(ServedTest):
    def test_a_producer_and_a_group_survive_the_leaders_crash(self):
        kcat = ["kcat", "-b", self.bootstrap, "-q", "-E", "-X", "log_level=0"]
        producer = self.start(*kcat, "-P", "-t", "orders", "-z", "lz4", "-X", "enable.idempotence=true")
        consumer = self.start(*kcat, "-u", "-c", "4000", "-X", "auto.offset.reset=earliest", "-G", "billing", "orders")
        producer.stdin.write(b"\n".join(numbered(0, 2000)) + b"\n")
        producer.stdin.flush()
        first = consumer.stdout.readline()
        self.command("crash 1")
        producer.communicate(b"\n".join(numbered(2000, 4000)) + b"\n", TIMEOUT_S)
        self.assertEqual((producer.returncode, consumer.wait(TIMEOUT_S)), (0, 0))
        self.assertEqual((first + consumer.stdout.read()).split(), numbered(0, 4000))


class Zones(ServedTest):
    script = (os.path.join(os.path.dirname(__file__), "zones.lab"),)

    def test_kcat_reads_from_the_broker_in_its_rack(self):
        kcat = ["kcat", "-b", self.bootstrap, "-q", "-t", "orders"]
        self.start(*kcat, "-P").communicate(b"near\n", TIMEOUT_S)
        output, _ = self.start(*kcat, "-C", "-J", "-c", "1", "-X", "client.rack=c").communicate(timeout=TIMEOUT_S)
        record = json.loads(output)
        self.assertEqual((record["payload"], record["broker"]), ("near", 3))


class ConfluentKafka(ServedTest):
    def consumer(self, group, config=None, topic="orders"):
        own = {"group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False, "check.crcs": True}
        consumer = Consumer(self.config | own | (config or {}))
        self.addCleanup(consumer.close)
        consumer.subscribe([topic])
        return consumer

    def read(self, consumer, count):
        messages, deadline = [], time.monotonic() + TIMEOUT_S
        while len(messages) < count:
            self.assertLess(time.monotonic(), deadline, f"only {len(messages)} of {count} records arrived")
            messages += consumer.consume(count - len(messages), 0.1)
        self.assertEqual([message.error() for message in messages if message.error()], [])
        return messages

    def send(self, producer, payloads, **options):
        errors = []
        for payload in payloads:
            producer.produce("orders", payload, on_delivery=lambda error, _: errors.append(error), **options)
        producer.flush(TIMEOUT_S)
        self.assertEqual(errors, [None] * len(payloads))

    def test_both_group_protocols_survive_the_leaders_crash(self):
        producer = Producer(self.config | {"enable.idempotence": True})
        consumers = [self.consumer("classic"), self.consumer("new", {"group.protocol": "consumer"}, "^ord.*")]
        for start in 0, 500:
            if start:
                self.command("crash 1")
            self.send(producer, numbered(start, start + 500))
            for consumer in consumers:
                self.assertEqual(values(self.read(consumer, 500)), numbered(start, start + 500))
                consumer.commit(asynchronous=False)
                self.assertEqual(consumer.committed([TopicPartition("orders", 0)], TIMEOUT_S)[0].offset, start + 500)

    def test_every_codec_keeps_headers_and_timestamps(self):
        headers, timestamp = [("trace", b"a"), ("trace", b"b"), ("empty", None)], int(time.time() * 1000) - 1234
        for codec in CODECS:
            producer = Producer(self.config | {"compression.type": codec})
            self.send(producer, [codec.encode() * 500], key=b"\xff", headers=headers, timestamp=timestamp)
        self.assertEqual(
            [(it.key(), it.value(), it.headers(), it.timestamp()[1]) for it in self.read(self.consumer("g"), 5)],
            [(b"\xff", codec.encode() * 500, headers, timestamp) for codec in CODECS],
        )

    def test_a_new_producer_aborts_and_fences_the_old_one(self):
        consumer = self.consumer("billing", {"isolation.level": "read_committed"})
        old, new = (Producer(self.config | {"transactional.id": "pay"}) for _ in range(2))
        for producer, value in (old, b"aborted"), (new, b"committed"):
            producer.init_transactions(TIMEOUT_S)
            producer.begin_transaction()
            self.send(producer, [value])
        new.commit_transaction(TIMEOUT_S)
        with self.assertRaises(KafkaException) as refused:
            old.commit_transaction(TIMEOUT_S)
        self.assertEqual(refused.exception.args[0].code(), KafkaError._FENCED)
        self.assertEqual(values(self.read(consumer, 1)), [b"committed"])

        new.begin_transaction()
        new.send_offsets_to_transaction([TopicPartition("orders", 0, 3)], consumer.consumer_group_metadata(), TIMEOUT_S)
        new.commit_transaction(TIMEOUT_S)
        self.assertEqual(consumer.committed([TopicPartition("orders", 0)], TIMEOUT_S)[0].offset, 3)


if __name__ == "__main__":
    unittest.main(verbosity=2)
