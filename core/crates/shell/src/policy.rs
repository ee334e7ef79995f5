//! Lets a drill forbid some of the lab's own commands.

use kafka_lab_sim::scenario::Statement;
use kafka_lab_sim::world::World;
use std::sync::Arc;

/// Says why a statement isn't allowed, if it isn't. It doesn't see the requests of Kafka's tools.
pub type Policy = Arc<dyn Fn(&World, &Statement) -> Option<&'static str> + Send + Sync>;
