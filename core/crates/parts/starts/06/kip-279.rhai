fn truncate_to(log_end, high_watermark, epochs, reply) {
  if reply == () { return log_end; }
  let end = min(log_end, reply.end_offset);
  for e in epochs {
    if e.epoch > reply.epoch {
      end = min(end, e.start_offset);
    }
  }
  end
}
