fn partition_for_key(hash, partitions) {
  hash.abs() % partitions
}
