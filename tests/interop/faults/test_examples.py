"""The examples of docs/faults.md. Each runs a naive program, which gets the wrong result, and then a correct one."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from billing import Billing
from clients import TIMEOUT_S, committed_values, consumer, producer, receive, send
from confluent_kafka import KafkaException


@pytest.fixture(autouse=True)
def orders(lab):
    lab.run("topic orders")
    lab.settle()


@pytest.mark.parametrize("is_idempotent, stored", [(False, ["a", "a"]), (True, ["a"])])
def test_lost_acknowledgement(lab, is_idempotent, stored):
    lab.run("fault lost-ack disconnect api=Produce client.id=shop on=response")
    send(producer(lab, "shop", {"enable.idempotence": is_idempotent}), "a")
    assert lab.wait_for("lost-ack")["fired"] == 1
    assert committed_values(lab) == stored


@pytest.mark.parametrize("variant, paid", [("plain-insert", ["a", "a"]), ("idempotent", ["a"])])
def test_crash_between_work_and_commit(lab, tmp_path, variant, paid):
    billing = Billing(lab.bootstrap_servers, tmp_path, variant)
    send(producer(lab), "a")
    lab.run("fault commit hold api=OffsetCommit group=billing")
    with billing.running():
        lab.wait_for("commit")  # Leaving this block kills the process, and its commit is lost.
    with billing.running() as processed:
        assert next(processed) == "a"
    assert billing.paid() == paid


@pytest.mark.parametrize("checks_offset, status", [(False, b"ordered"), (True, b"shipped")])
def test_rebalance_during_work(lab, checks_offset, status):
    row = {"offset": -1}

    def save(record):
        if record.offset() > row["offset"] or not checks_offset:
            row.update(offset=record.offset(), status=record.value())

    send(producer(lab), "ordered", "shipped")
    first, second = consumer(lab, "first"), consumer(lab, "second")
    first.subscribe(["orders"])
    in_progress = receive(first)
    lab.run("fault stall hold client.id=first group=billing nth=all")
    second.subscribe(["orders"])  # It gets the partition when the first one's session expires.
    save(receive(second))
    save(receive(second))
    save(in_progress)
    lab.run("clear-fault stall")
    first.close()
    second.close()
    assert row["status"] == status


@pytest.mark.parametrize("new_id, stored", [("shop-2", ["a", "a"]), ("shop", ["a"])])
def test_fenced_transaction(lab, new_id, stored):
    def publish(client_id, transactional_id):
        sender = producer(lab, client_id, {"transactional.id": transactional_id})
        sender.init_transactions(TIMEOUT_S)
        sender.begin_transaction()
        send(sender, "a")
        sender.commit_transaction(TIMEOUT_S)

    lab.run("fault stall hold api=EndTxn client.id=old")
    with ThreadPoolExecutor() as pool:
        zombie = pool.submit(publish, "old", "shop")
        lab.wait_for("stall")
        publish("new", new_id)  # Its replacement only fences it if they have the same transactional id.
        lab.run("release-fault stall")
    assert isinstance(zombie.exception(), KafkaException) == (new_id == "shop")
    assert committed_values(lab) == stored
