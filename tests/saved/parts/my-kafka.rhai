// kafka-lab part v1: apply_record
fn apply_record(balance, amount) {
    amount // unfinished
}

// kafka-lab part v1: partition_for_key
fn partition_for_key(hash, partitions) {
    (hash & 0x7fffffff) % partitions // Zoë's
}
