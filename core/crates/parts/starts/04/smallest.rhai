fn high_watermark(current, leader_end, followers,
    isr_size, min_isr) {
  let end = leader_end;
  for f in followers {
    if f.in_sync { end = min(end, f.log_end); }
  }
  end
}
