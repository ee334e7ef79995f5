from confluent_kafka import Consumer

SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094"

consumer = Consumer({
    "bootstrap.servers": SERVERS,
    "client.id": "packer",
    "group.id": "parcels",
    "auto.offset.reset": "earliest",
    "isolation.level": "read_committed",
    # Commits only the offsets that we store, after handling their records.
    "enable.auto.offset.store": False,
})
consumer.subscribe(["orders"])
try:
    while True:
        record = consumer.poll(timeout=1)
        if record is None:
            continue
        if record.error():
            print(record.error().str())
            continue
        key, value = (record.key() or b"").decode(), (record.value() or b"").decode()
        print(f"partition {record.partition()}, offset {record.offset()}: {key} {value}")
        consumer.store_offsets(record)
except KeyboardInterrupt:
    pass
finally:
    # Commits, and leaves the group without waiting for a timeout.
    consumer.close()
