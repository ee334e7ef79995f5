fn keep_record(record, latest_offset, now_ms) {
  let latest = record.offset == latest_offset;
  let horizon = record.delete_horizon_ms;
  let expired = record.is_tombstone
    && horizon != () && now_ms >= horizon;
  latest && !expired
}
