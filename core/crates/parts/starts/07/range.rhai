fn assign_partitions(members, partitions) {
  let lists = members.map(|m| []);
  let share = partitions / members.len();
  let extra = partitions % members.len();
  let next = 0;
  for i in 0..members.len() {
    let size = share + if i < extra { 1 } else { 0 };
    for p in next..next + size { lists[i].push(p); }
    next += size;
  }
  lists
}
