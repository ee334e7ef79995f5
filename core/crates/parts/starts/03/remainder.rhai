fn partition_for_key(hash, partitions) {
  // % gives the remainder of a division.
  hash % partitions
}
