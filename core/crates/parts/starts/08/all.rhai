fn check_batch(batch, producer) {
  if producer == () { return "append"; }
  if batch.epoch < producer.epoch { return "fence"; }
  let first = batch.first_sequence;
  // A new epoch starts again at 0.
  let next = 0;
  if batch.epoch == producer.epoch {
    for b in producer.recent {
      if b.first_sequence == first { return "duplicate"; }
    }
    next = producer.last_sequence + 1;
  }
  if first == next { "append" } else { "out of order" }
}
