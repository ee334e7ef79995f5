fn partition_for_key(hash, partitions) {
  max(hash, 0) % partitions
}
