fn assign_partitions(members, partitions) {
  let n = members.len();
  let lists = members.map(|m| m.owned);
  let shares = [];
  for i in 0..n {
    shares.push((partitions + n - 1 - i) / n);
    lists[i].truncate(shares[i]);
  }
  let next = 0;
  for p in 0..partitions {
    if lists.some(|list| p in list) { continue; }
    while lists[next].len == shares[next] { next += 1; }
    lists[next].push(p);
  }
  lists
}
