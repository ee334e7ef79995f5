from confluent_kafka import Producer

SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094"

producer = Producer({
    "bootstrap.servers": SERVERS,
    "client.id": "bank",
    "transactional.id": "transfers",
    "partitioner": "murmur2_random",
})
# Fences any earlier run, and aborts what it left open.
producer.init_transactions()

for amount in [500, 10]:
    producer.begin_transaction()
    producer.produce("orders", key="tom", value=f"-{amount}")
    producer.produce("orders", key="fay", value=f"+{amount}")
    # Both records are now in the log, whatever happens next.
    producer.flush()
    if amount > 100:
        producer.abort_transaction()
        print(f"aborted a transfer of {amount}")
    else:
        producer.commit_transaction()
        print(f"committed a transfer of {amount}")
