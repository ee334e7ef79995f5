//! `df`, with a row for each broker's disk.

use crate::process::Process;
use kafka_lab_picture::cluster::log_size_bytes;
use kafka_lab_sim::client::admin::LOG_DIR;

/// A disk without a capacity has dashes, as a file system without a size does.
pub(super) fn df(process: &Process, is_human: bool) {
    let gateway = process.host.gateway.borrow();
    let size = |bytes: u64| if is_human { human(bytes) } else { bytes.div_ceil(1 << 10).to_string() };
    let row = |[name, total, used, free, percent, mount]: [&str; 6]| {
        outln!(process, "{name:<10} {total:>9} {used:>7} {free:>7} {percent:>4} {mount}");
    };
    row(["Filesystem", if is_human { "Size" } else { "1K-blocks" }, "Used", "Avail", "Use%", "Mounted on"]);
    for id in gateway.world().brokers.keys() {
        let replicas = gateway.world().partition_views().filter_map(|view| view.broker(*id));
        let used_bytes = replicas.map(|replica| log_size_bytes(&replica.log)).sum();
        let [total, free, percent] = gateway.world().disk_usage(*id).map_or(["-"; 3].map(String::from), |it| {
            [size(it.capacity_bytes), size(it.capacity_bytes.saturating_sub(used_bytes)), format!("{}%", it.percent())]
        });
        row([&format!("broker-{}", id.0), &total, &size(used_bytes), &free, &percent, LOG_DIR]);
    }
}

/// Rounded up, in powers of 1,024.
pub(super) fn human(bytes: u64) -> String {
    let power = (bytes.max(1).ilog2() / 10).min(4);
    let (unit, suffix) = (1 << (10 * power), ["", "K", "M", "G", "T"][power as usize]);
    match bytes.saturating_mul(10).div_ceil(unit) {
        tenths @ ..100 if power > 0 => format!("{}.{}{suffix}", tenths / 10, tenths % 10),
        _ => format!("{}{suffix}", bytes.div_ceil(unit)),
    }
}
