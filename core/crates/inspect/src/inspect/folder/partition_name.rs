//! What a partition's folder says by its name.

/// What a broker has put aside, and will do with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Aside {
    /// It is being deleted.
    Delete,
    /// It is being copied from another data folder of the broker.
    Future,
    /// The cluster's metadata did not know it.
    Stray,
}

/// Topic and partition of a folder, as `broker-1/orders-0` (Kafka: `LocalLog.parseTopicPartitionName`).
pub fn partition_in(folder: &str) -> Option<(&str, i32)> {
    let name = folder.rsplit('/').next()?;
    let name = if aside_in(folder).is_some() { name.rsplit_once('.')?.0 } else { name };
    let (topic, partition) = name.rsplit_once('-').filter(|(topic, _)| !topic.is_empty())?;
    Some((topic, partition.parse().ok()?))
}

/// Of a folder as `orders-0.0a1b-delete`.
pub(crate) fn aside_in(folder: &str) -> Option<Aside> {
    let (name, unique) = folder.rsplit('/').next()?.rsplit_once('.')?;
    let (unique, aside) = unique.rsplit_once('-').filter(|_| name.contains('-'))?;
    let aside = match aside {
        "delete" => Aside::Delete,
        "future" => Aside::Future,
        "stray" => Aside::Stray,
        _ => return None,
    };
    (!unique.is_empty()).then_some(aside)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folders_say_their_partition_and_what_becomes_of_them() {
        for (folder, partition, aside) in [
            ("run/orders-0", Some(("orders", 0)), None),
            ("a.b-c-12", Some(("a.b-c", 12)), None),
            ("orders-0.0a1b-delete", Some(("orders", 0)), Some(Aside::Delete)),
            ("or.ders-7.0a1b-stray", Some(("or.ders", 7)), Some(Aside::Stray)),
            ("lost+found", None, None),
            ("-0", None, None),
            ("orders-x", None, None),
        ] {
            assert_eq!((partition_in(folder), aside_in(folder)), (partition, aside), "{folder}");
        }
    }
}
