//! Debezium's images, which have their own variables and start from Kafka's sample files.

use crate::Version;
use crate::facts::{Fact, Hazard};
use crate::input::Reader;
use crate::input::properties::{Property, get, take};
use crate::note::Place;
use crate::site::Site;

/// The Kafka release in `debezium/kafka`, whose tag is Debezium's version.
pub(super) fn kafka_version(tag: Version) -> Option<Version> {
    Some(match tag {
        Version(2, 4) => Version(3, 5),
        Version(2, 5) => Version(3, 6),
        Version(2, 6 | 7) => Version(3, 7),
        Version(3, 0 | 1) => Version(3, 9),
        Version(3, 2) => Version(4, 0),
        Version(3, 3 | 4) => Version(4, 1),
        Version(3, 5) => Version(4, 2),
        Version(3, 6 | 7) => Version(4, 3),
        _ => return None,
    })
}

/// Gives the broker's variables the names that they have in other images.
pub(super) fn rename_broker_variables(variables: &mut Vec<Property>) {
    // The image overwrites this one.
    take(variables, "KAFKA_LOG_DIRS");
    for (name, _) in variables {
        match name.as_str() {
            "NODE_ID" | "BROKER_ID" | "ZOOKEEPER_CONNECT" | "CREATE_TOPICS" => name.insert_str(0, "KAFKA_"),
            "NODE_ROLE" => "KAFKA_PROCESS_ROLES".clone_into(name),
            _ => {}
        }
    }
}

impl Reader<'_> {
    /// Adds the defaults of `debezium/connect`. Another image with its variables is assumed to be built on it.
    pub(super) fn debezium_worker(
        &mut self,
        variables: &mut Vec<Property>,
        image: &str,
        section: Option<&Site>,
        place: Place,
    ) {
        if get(variables, "CONFIG_STORAGE_TOPIC").is_none() {
            return;
        }
        let is_certain = image.contains("debezium/");
        for store in ["CONFIG", "OFFSET", "STATUS"] {
            let bare = format!("{store}_STORAGE_REPLICATION_FACTOR");
            let name = format!("CONNECT_{bare}");
            if is_certain && let Some(fact) = take(variables, &bare) {
                let advice = "In Debezium's image, a worker setting's variable starts with CONNECT_.";
                self.facts.hazards.insert(Hazard::ignored(&bare, fact.place, "Debezium's image", advice));
            }
            // It goes last, so that a fix spells further settings like this one.
            let fact = take(variables, &name).or_else(|| take(variables, &bare)).unwrap_or_else(|| {
                let default = Fact::default_of("the default of Debezium's image", "1", place);
                let default = default.with_site(section.map(|site| site.with_key(&name)));
                if is_certain { default } else { default.assumed() }
            });
            variables.push((name.clone(), fact.named(&name)));
        }
    }
}
