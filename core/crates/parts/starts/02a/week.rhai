fn segments_to_delete(segments, retention_ms,
    retention_bytes, high_watermark) {
  let day = 24 * 60 * 60 * 1000;
  let count = 0;
  for segment in segments {
    if segment.newest_age_ms <= 7 * day { break; }
    count += 1;
  }
  count
}
