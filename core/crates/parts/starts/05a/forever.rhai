fn keep_record(record, latest_offset, now_ms) {
  true
}
