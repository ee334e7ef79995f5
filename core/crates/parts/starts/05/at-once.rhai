fn handle_write(acks, appended, last_offset,
    high_watermark, copies, isr_size, min_isr) {
  // Accept every write, and reply straight away.
  "ack"
}
