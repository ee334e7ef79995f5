fn assign_partitions(members, partitions) {
  let lists = members.map(|m| m.owned);
  for p in 0..partitions {
    if lists.some(|list| p in list) { continue; }
    lists[p % members.len()].push(p);
  }
  lists
}
