//! The words around a consumer's chart. Those in it are the core's, because the command line prints them too.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_picture::consumer_chart::ConsumerChart;

pub(super) const LENGTH: &str = "Time shown";

pub(super) fn title(chart: &ConsumerChart) -> String {
    if chart.is_group { sentence_case(chart.subject.clone()) } else { format!("Consumer {}", chart.subject) }
}

pub(super) fn last(ms: i64) -> String {
    if ms < 60_000 { format!("Last {} s", ms / 1_000) } else { format!("Last {} min", ms / 60_000) }
}
