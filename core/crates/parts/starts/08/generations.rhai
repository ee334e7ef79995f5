fn check_batch(batch, producer) {
  // A batch has no generation. The group's
  // coordinator checks it when offsets are committed.
  "append"
}
