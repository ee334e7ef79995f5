from confluent_kafka import Consumer

settings = {
    "bootstrap.servers": "localhost:9092",
    "group.id": "packing",
    "enable.auto.commit": False,
}

# step: subscribes crashed
consumer = Consumer(settings)
consumer.subscribe(["orders"])
# step: poll polled again
while True:
    order = consumer.poll(timeout=1)
    # step: print printed repeated
    if order and not order.error():
        print(order.value().decode())
        # step: commit
        consumer.commit(asynchronous=False)
# end
