fn apply_record(balance, amount) {
  // The last line is the result: the new balance.
  amount
}
