fn high_watermark(current, leader_end, followers,
    isr_size, min_isr) {
  // Committed as soon as the leader has it.
  leader_end
}
