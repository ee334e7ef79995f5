fn segments_to_delete(segments, retention_ms,
    retention_bytes, high_watermark) {
  let rest = 0;
  for s in segments { rest += s.bytes; }
  let count = 0;
  for s in segments {
    rest -= s.bytes;
    let too_old = retention_ms != -1
      && s.newest_age_ms > retention_ms;
    let too_big = retention_bytes != -1
      && rest >= retention_bytes;
    if s.end_offset > high_watermark { break; }
    if !(too_old || too_big) { break; }
    count += 1;
  }
  count
}
