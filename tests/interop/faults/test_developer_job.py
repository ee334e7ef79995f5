"""What a developer checks about a shop and its billing job, and what the summary says about each outcome."""

import pytest
from billing import Billing
from clients import producer, send

CRASH_LEADER = "crash leader(orders-0); fence leader(orders-0)"


@pytest.fixture(autouse=True)
def orders(lab):
    lab.run("topic orders")
    lab.settle()


def test_commit_first_skips_an_order_and_the_summary_looks_healthy(lab, tmp_path):
    shop, billing = producer(lab), Billing(lab.bootstrap_servers, tmp_path, "commit-first")
    send(shop, "a", "b")
    lab.run("fault committed hold api=OffsetCommit group=billing nth=2 on=response")
    with billing.running():
        lab.wait_for("committed")
    send(shop, "c")
    with billing.running() as processed:
        assert next(processed) == "c"
    summary = lab.summary()
    assert billing.paid() == ["a", "c"]
    assert (summary["acknowledged"], summary["lost"]) == (3, 0)


def test_plain_insert_pays_twice(lab, tmp_path):
    billing = Billing(lab.bootstrap_servers, tmp_path, "plain-insert")
    send(producer(lab), "a", "b")
    lab.run("fault commit hold api=OffsetCommit group=billing nth=2")
    with billing.running():
        lab.wait_for("commit")
    with billing.running() as processed:
        assert next(processed) == "b"
    assert billing.paid() == ["a", "b", "b"]
    [refetched] = lab.summary()["groups"][0]["refetched"]
    assert refetched["offsets"] == [{"first": 1, "last": 1}]


@pytest.mark.parametrize("is_idempotent, copies", [(False, 3), (True, 2)])
def test_crash_between_append_and_answer(lab, is_idempotent, copies):
    shop = producer(lab, "shop", {"enable.idempotence": is_idempotent})
    send(shop, "a")
    lab.run(f'fault crash run api=Produce on=response commands="{CRASH_LEADER}"')
    send(shop, "b")
    summary = lab.summary()
    assert (summary["acknowledged"], summary["partitions"][0]["high_watermark"]) == (2, copies)


def test_acks_1_loses_a_record(lab):
    [partition] = lab.summary()["partitions"]
    lab.run(*(f"cut leader(orders-0)-{follower}" for follower in set(partition["replicas"]) - {partition["leader"]}))
    send(producer(lab, "shop", {"acks": 1}), "a")
    lab.run(*CRASH_LEADER.split(";"))
    lab.settle()
    assert [loss["cause"] for loss in lab.summary()["losses"]] == ["not_replicated"]
