fn choose_leader(replicas, isr, elr, live,
    last_leader, allow_unclean) {
  for id in replicas {
    if id in live { return id; }
  }
  // No leader for now.
  ()
}
