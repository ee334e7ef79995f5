fn partition_for_key(hash, partitions) {
  (hash & 0x7fffffff) % partitions
}
