fn truncate_to(log_end, high_watermark, epochs, reply) {
  log_end
}
