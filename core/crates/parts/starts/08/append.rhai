fn check_batch(batch, producer) {
  // The first batch from this producer.
  if producer == () { return "append"; }
  // Or "duplicate", "out of order" or "fence".
  "append"
}
