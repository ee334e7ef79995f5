fn choose_leader(replicas, isr, elr, live,
    last_leader, allow_unclean) {
  for id in isr {
    if id in live { return id; }
  }
  ()
}
