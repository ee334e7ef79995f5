fn apply_record(balance, amount) {
  if amount == () { return (); }
  let sum = (balance ?? 0) + amount;
  if sum == 0 { () } else { sum }
}
