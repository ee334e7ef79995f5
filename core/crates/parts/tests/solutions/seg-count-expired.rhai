fn segments_to_delete(segments, retention_ms, retention_bytes, high_watermark) {
  let left = segments.map(|s| s.bytes).sum();
  let n = 0;
  for s in segments {
    left -= s.bytes;
    let old = retention_ms >= 0 && s.newest_age_ms > retention_ms;
    let excess = retention_bytes >= 0 && left >= retention_bytes;
    if s.end_offset <= high_watermark && (old || excess) { n += 1; }
  }
  n
}
