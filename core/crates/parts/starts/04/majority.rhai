fn high_watermark(current, leader_end, followers,
    isr_size, min_isr) {
  if isr_size < min_isr { return current; }
  let ends = followers.map(|f| f.log_end);
  ends.push(leader_end);
  ends.sort();
  // More than half of the replicas are this far.
  max(current, ends[(ends.len() - 1) / 2])
}
