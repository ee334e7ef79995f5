//! One attempt at one record: the call to a service, the operator, and what follows a failure.

use crate::application::{
    Call, Context, Effects, Exception, Failure, Handler, HandlerEvent, OnError, Outcome, Output, RetryWait, Row,
    StoreFull, Task,
};
use crate::ids::{ConsumerIndex, RecordId, TopicName};
use crate::state::{Consumer, Destination, PauseReason, Producer};
use crate::world::Acting;

impl Acting<'_> {
    /// Ends the attempt at the handler's current task.
    pub(super) fn attempt_task(&mut self, id: ConsumerIndex, handler: &Handler) {
        let Some((task, _)) = handler.current_task() else { return };
        self.on(task.partition, |acting| {
            if handler.settings.fails_on(&task.row) {
                return acting.fail_task(id, handler, Failure::BadRecord);
            }
            let call = handler.settings.service.map(|service| {
                let world = &acting.world;
                service.call(&world.services()[&service.name], world.seed, task.row.origin, world.tick)
            });
            if let Some(call @ Call { service, error: Some(error), .. }) = call {
                acting.emit_handler(id, HandlerEvent::CallFailed { offset: task.offset, call });
                return acting.fail_task(id, handler, Failure::Call(service, error));
            }
            acting.complete_task(id, handler, task, call);
        });
    }

    fn complete_task(&mut self, id: ConsumerIndex, handler: &Handler, task: &Task, call: Option<Call>) {
        let (settings, offset) = (&handler.settings, task.offset);
        let next_record = self.world.handler_producer(id).map(Producer::current_record);
        let Ok(source) = self.world.consumer(id).map(Consumer::topic) else { return };
        let context = Context {
            source,
            output: settings.output.filter(|_| next_record.is_some()),
            rekey: settings.rekey,
            keeps_timestamp: settings.keeps_timestamp,
            next_record,
            store: handler.stores.get(&task.partition),
            other_store: settings.operator.copartition(task.partition, source).and_then(|id| handler.stores.get(&id)),
        };
        let Effects { outcome, mut outputs, changes } = match settings.operator.apply(task, context) {
            Ok(effects) => effects,
            Err(StoreFull) => return self.throw(id, Exception::StoreFull(offset)),
        };
        let is_stale = self.stored_offset(id, handler, task.partition).is_some_and(|stored| offset < stored);
        let row = settings.database.filter(|_| outcome == Outcome::Forwarded).and_then(|(name, mode)| {
            Some((name, self.world.databases().get(&name)?.write_outcome(mode, task.row.origin, is_stale)))
        });
        let results = outputs.split_off(outputs.len().min(1));
        let first = next_record.zip(outputs.pop());
        let output = first.as_ref().map(|(record, output)| (*record, output.topic));
        let size_bytes = task.row.size_bytes();
        let event = HandlerEvent::Processed { offset, outcome, output, results, changes, row, size_bytes, call };
        self.emit_handler(id, event);
        if let Some((record, output)) = first {
            self.send_output(record, output);
        }
    }

    pub(super) fn send_result(&mut self, id: ConsumerIndex, handler: &Handler) {
        let record = self.world.handler_producer(id).map(Producer::current_record);
        let Some((record, result)) = record.zip(handler.results.peek()) else { return };
        self.emit_handler(id, HandlerEvent::ResultSent { record, result: result.clone() });
        self.send_output(record, result.clone());
    }

    fn fail_task(&mut self, id: ConsumerIndex, handler: &Handler, failure: Failure) {
        let Some((task, failed_before)) = handler.current_task() else { return };
        let (settings, offset) = (&handler.settings, task.offset);
        let next_record = self.world.handler_producer(id).map(Producer::current_record);
        let attempt = 1 + self.world.stores.deferrals.get(&task.record).copied().unwrap_or(0);
        let retry_topic = settings.retry_topic.filter(|it| attempt <= it.attempts).map(|it| it.topic);
        match (settings.on_error, next_record) {
            _ if failed_before < settings.retries => {
                let failed_attempts = failed_before + 1;
                let backoff_ms = settings.backoff_ms(failed_attempts);
                self.emit_handler(id, HandlerEvent::WillRetry { offset, failure, failed_attempts, backoff_ms });
                if settings.retry_wait == RetryWait::Pause {
                    self.pause_for_retry(id, task, backoff_ms);
                }
            }
            _ if let Some(output) = next_record.zip(retry_topic) => {
                self.emit_handler(id, HandlerEvent::Deferred { offset, failure, output, attempt });
                self.set_aside(output, task.row.clone());
            }
            (OnError::Release, _) => self.release_task(id),
            (OnError::Skip, _) => self.emit_handler(id, HandlerEvent::Skipped { offset, failure }),
            (OnError::DeadLetter(topic), Some(record)) => {
                self.emit_handler(id, HandlerEvent::DeadLettered { offset, failure, output: (record, topic) });
                self.set_aside((record, topic), task.row.clone());
            }
            (OnError::Crash | OnError::DeadLetter(_), _) => self.throw(id, Exception::WorkFailed(offset, failure)),
        }
    }

    fn pause_for_retry(&mut self, id: ConsumerIndex, task: &Task, backoff_ms: u32) {
        let Some(place) = self.view().place(id).filter(|place| place.assigned) else { return };
        if place.paused.is_none() {
            let until = self.world.tick.plus_ms(backoff_ms.into());
            self.set_paused(id, Some(PauseReason::Backoff { until }));
        }
        self.emit_handler(id, HandlerEvent::Rewound { to: task.offset });
    }

    fn set_aside(&mut self, (record, topic): (RecordId, TopicName), row: Row) {
        self.send_output(record, Output { topic, partition: None, row, timestamp: None });
    }

    fn send_output(&mut self, record: RecordId, Output { topic, partition, row, timestamp }: Output) {
        self.send_row(record.producer, Destination { topic, partition }, row, timestamp);
    }
}
