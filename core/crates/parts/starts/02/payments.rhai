fn apply_record(balance, amount) {
  if amount == () { return (); }
  // ?? gives 0 if there is no row yet.
  let before = balance ?? 0;
  if amount > 0 { before + amount } else { before }
}
