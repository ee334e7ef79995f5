fn keep_record(record, latest_offset, now_ms) {
  if record.is_tombstone { return false; }
  record.offset == latest_offset
}
