fn choose_leader(replicas, isr, elr, live,
    last_leader, allow_unclean) {
  for id in isr + elr {
    if id in live { return id; }
  }
  // The last resorts may lose records.
  if elr.is_empty() && last_leader in live {
    return last_leader;
  }
  if allow_unclean && !live.is_empty() {
    return live[0];
  }
  ()
}
