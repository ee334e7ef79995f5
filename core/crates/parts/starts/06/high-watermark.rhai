fn truncate_to(log_end, high_watermark, epochs, reply) {
  // Keep only what is known to be committed.
  high_watermark
}
