fn truncate_to(log_end, high_watermark, epochs, reply) {
  if reply == () { return log_end; }
  min(log_end, reply.end_offset)
}
