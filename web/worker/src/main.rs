//! The worker's entry point.

fn main() {
    kafka_lab_worker::start();
}
