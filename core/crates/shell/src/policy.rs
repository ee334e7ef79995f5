//! Lets a drill forbid some of the lab's own commands.

use kafka_lab_sim::command::Command;
use kafka_lab_sim::world::World;
use std::sync::Arc;

/// Says why a command isn't allowed, if it isn't. It doesn't see the requests of Kafka's tools.
pub type Policy = Arc<dyn Fn(&World, &Command) -> Option<&'static str> + Send + Sync>;
