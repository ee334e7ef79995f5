//! Lets `broker.log` stand for `broker.replica.log`, and likewise for clients.

use crate::state::{Broker, Consumer, Place, Producer, Queue, Replica};
use std::ops::Deref;

impl Deref for Broker {
    type Target = Replica;

    fn deref(&self) -> &Replica {
        &self.replica
    }
}

impl Deref for Producer {
    type Target = Queue;

    fn deref(&self) -> &Queue {
        &self.queue
    }
}

impl Deref for Consumer {
    type Target = Place;

    fn deref(&self) -> &Place {
        &self.place
    }
}
