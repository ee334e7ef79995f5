from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094"


def report(error, record):
    order = f"{record.key().decode()} {record.value().decode()}"
    if error:
        print(f"{order} failed: {error.str()}")
    else:
        print(f"{order} is in partition {record.partition()} at offset {record.offset()}")


admin = AdminClient({"bootstrap.servers": SERVERS})
if "orders" not in admin.list_topics(timeout=30).topics:
    config = {"min.insync.replicas": "2"}
    topic = NewTopic("orders", num_partitions=2, replication_factor=3, config=config)
    admin.create_topics([topic])["orders"].result()

producer = Producer({
    "bootstrap.servers": SERVERS,
    "client.id": "shop",
    "acks": "all",
    "enable.idempotence": True,
    # Sends each key to the same partition as the Java client does.
    "partitioner": "murmur2_random",
})
for key, value in [("tom", "+50"), ("fay", "+20"), ("tom", "+30")]:
    producer.produce("orders", key=key, value=value, on_delivery=report)
producer.flush()
