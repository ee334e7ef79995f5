fn segments_to_delete(segments, retention_ms,
    retention_bytes, high_watermark) {
  let count = 0;
  for segment in segments {
    if segment.oldest_age_ms < retention_ms { break; }
    count += 1;
  }
  count
}
