use rdkafka::consumer::{BaseConsumer, CommitMode, Consumer};
use rdkafka::{ClientConfig, Message};
use std::time::Duration;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut settings = ClientConfig::new();
    settings.set("bootstrap.servers", "localhost:9092");
    settings.set("group.id", "packing");
    settings.set("enable.auto.commit", "false");
    // step: subscribes crashed
    let consumer: BaseConsumer = settings.create()?;
    consumer.subscribe(&["orders"])?;
    // step: poll polled again
    loop {
        let polled = consumer.poll(Duration::from_secs(1));
        let Some(order) = polled else { continue };
        // step: print printed repeated
        let order = order?;
        let value = order.payload().unwrap_or_default();
        println!("{}", String::from_utf8_lossy(value));
        // step: commit
        consumer.commit_message(&order, CommitMode::Sync)?;
    }
    // end
}
