fn apply_record(balance, amount) {
  if amount == () {
    ()
  } else if balance == () {
    amount
  } else {
    balance + amount
  }
}
