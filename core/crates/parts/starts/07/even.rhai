fn assign_partitions(members, partitions) {
  let share = partitions / members.len();
  let lists = members.map(|m| m.owned);
  for i in 0..lists.len() { lists[i].truncate(share); }
  for p in 0..partitions {
    if lists.some(|list| p in list) { continue; }
    let i = lists.index_of(|list| list.len < share);
    lists[i].push(p);
  }
  lists
}
