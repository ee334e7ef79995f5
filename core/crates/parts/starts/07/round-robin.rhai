fn assign_partitions(members, partitions) {
  let lists = members.map(|m| []);
  for p in 0..partitions {
    lists[p % members.len()].push(p);
  }
  lists
}
