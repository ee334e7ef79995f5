fn handle_write(acks, appended, last_offset,
    high_watermark, copies, isr_size, min_isr) {
  if acks == 1 { return "ack"; }
  if high_watermark > last_offset { return "ack"; }
  "wait"
}
