fn check_batch(batch, producer) {
  if producer == () { return "append"; }
  if batch.epoch < producer.epoch { return "fence"; }
  let next = producer.last_sequence + 1;
  // A new epoch starts again at 0.
  if batch.epoch > producer.epoch { next = 0; }
  if batch.first_sequence < next {
    "duplicate"
  } else if batch.first_sequence > next {
    "out of order"
  } else {
    "append"
  }
}
