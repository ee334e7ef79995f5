fn segments_to_delete(segments, retention_ms,
    retention_bytes, high_watermark) {
  // Delete nothing.
  0
}
