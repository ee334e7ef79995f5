//! Prints and counts a console consumer's records, and decides when it stops.

use super::formatter::Formatter;
use crate::failure::{Exception, Outcome};
use crate::host::{Task, race};
use crate::process::Process;
use crate::terminal::SessionMode;
use crate::tools::Args;
use kafka_lab_model::bytes::Record;
use kafka_lab_model::ids::Tick;
use kafka_lab_sim::client::ErrorCode;
use std::cell::Cell;

/// In a batch session: how long to read on after catching up, and how long to wait for a record at most.
const FOLLOW_MS: i64 = 5_000;
const IDLE_MS_MAX: i64 = 60_000;

pub(super) struct Printer<'a> {
    process: &'a Process,
    formatter: Formatter,
    limit: Option<i64>,
    timeout_ms: Option<i64>,
    count: Cell<i64>,
    last_record: Cell<Tick>,
}

impl<'a> Printer<'a> {
    pub(super) fn new(process: &'a Process, args: &Args, formatter: Formatter) -> Outcome<Self> {
        let limit = args.number::<i32>("max-messages")?.filter(|limit| *limit != -1).map(i64::from);
        let timeout_ms = args.number::<i64>("timeout-ms")?.filter(|ms| *ms >= 0);
        let (count, last_record) = (Cell::new(0), Cell::new(process.host.now()));
        Ok(Printer { process, formatter, limit, timeout_ms, count, last_record })
    }

    fn is_done(&self) -> bool {
        self.limit.is_some_and(|limit| self.count.get() >= limit)
            || self.process.is_interrupted()
            || self.process.is_stdout_closed()
    }

    /// Returns whether it wants another record.
    pub(super) fn print(&self, partition: i32, record: &Record, delivery_count: Option<i16>) -> bool {
        self.process.print(&self.formatter.format(partition, record, delivery_count));
        self.count.update(|count| count + 1);
        self.last_record.set(self.process.host.now());
        !self.is_done()
    }

    pub(super) async fn run(
        &self,
        logger: &str,
        read: Task<'_, Result<(), Exception>>,
        is_caught_up: &dyn Fn() -> bool,
    ) {
        let (Printer { process, limit, timeout_ms, last_record, .. }, host) = (self, &self.process.host);
        process.traps_interrupt.set(true);
        let is_idle_for = |ms| host.has_reached(Tick(last_record.get().0.saturating_add(ms)));
        let give_up = async {
            if timeout_ms.is_some() || process.terminal.mode == SessionMode::Live || process.job.is_background {
                host.wait_until(|| timeout_ms.is_some_and(is_idle_for)).await;
                return Err(Exception::with_message(ErrorCode::RequestTimedOut, ""));
            }
            let caught_up = async {
                host.wait_until(|| limit.is_none() && is_caught_up()).await;
                host.sleep(FOLLOW_MS).await;
            };
            let why = host
                .unless(|| is_idle_for(IDLE_MS_MAX), caught_up)
                .await
                .map_or("has had no record for a minute", |()| "has caught up");
            process.note(&format!("The consumer {why}, so it stops here. To keep it running, end the command with &."));
            Ok(())
        };
        if let Some(Err(exception)) = host.unless(|| self.is_done(), race(read, give_up)).await {
            process.log("ERROR", logger, "Error processing message, terminating consumer process: ");
            errln!(process, "{exception}");
        }
    }

    pub(super) fn print_total(&self) {
        errln!(self.process, "Processed a total of {} messages", self.count.get());
    }
}
