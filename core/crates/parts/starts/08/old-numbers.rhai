fn check_batch(batch, producer) {
  if producer == () { return "append"; }
  if batch.epoch < producer.epoch { return "fence"; }
  // A new epoch starts again at 0.
  if batch.epoch > producer.epoch { return "append"; }
  if batch.first_sequence <= producer.last_sequence {
    return "duplicate";
  }
  "append"
}
