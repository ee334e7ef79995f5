fn partition_for_key(hash, partitions) {
  // & keeps the bits that both numbers have.
  hash & (partitions - 1)
}
