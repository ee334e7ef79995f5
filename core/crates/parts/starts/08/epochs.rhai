fn check_batch(batch, producer) {
  if producer == () { return "append"; }
  if batch.epoch < producer.epoch { return "fence"; }
  "append"
}
