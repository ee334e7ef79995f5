fn handle_write(acks, appended, last_offset,
    high_watermark, copies, isr_size, min_isr) {
  if acks == 1 { return "ack"; }
  if !appended && isr_size < min_isr {
    return "reject";
  }
  if copies >= min_isr { "ack" } else { "wait" }
}
