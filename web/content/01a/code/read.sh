#!/usr/bin/env bash
# step: subscribes poll print commit polled printed crashed again repeated
kafka-console-consumer.sh \
  --bootstrap-server localhost:9092 \
  --topic orders \
  --group packing
# end
