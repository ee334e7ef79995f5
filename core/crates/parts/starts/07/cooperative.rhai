fn assign_partitions(members, partitions) {
  let n = members.len();
  let lists = members.map(|m| m.owned);
  // Only hand out what nobody owns any more.
  let free = [];
  for p in 0..partitions {
    if !lists.some(|list| p in list) { free.push(p); }
  }
  for i in 0..n {
    let share = (partitions + n - 1 - i) / n;
    lists[i].truncate(share);
    while lists[i].len < share && free.len > 0 {
      lists[i].push(free.shift());
    }
  }
  lists
}
