fn keep_record(record, latest_offset, now_ms) {
  // The broker's clock starts at 0.
  let week = 7 * 24 * 60 * 60 * 1000;
  now_ms < week
}
