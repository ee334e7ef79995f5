fn segments_to_delete(segments, retention_ms,
    retention_bytes, high_watermark) {
  let count = 0;
  for s in segments {
    let too_old = s.newest_age_ms > retention_ms;
    if !too_old { break; }
    count += 1;
  }
  count
}
