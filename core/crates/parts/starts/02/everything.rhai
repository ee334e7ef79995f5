fn apply_record(balance, amount) {
  // ?? gives 0 if there is no value.
  (balance ?? 0) + (amount ?? 0)
}
