//! The one loop that owns the cluster. Everything else reaches it through an [`EngineHandle`].

mod connection;
mod listener;

use self::connection::RequestPermit;
use self::listener::Listeners;
use crate::Config;
use crate::clock::Clock;
use crate::codec::Context;
use kafka_lab_analysis::words::refused;
use kafka_lab_model::ids::BrokerId;
use kafka_lab_play::served::recording::Recorder;
use kafka_lab_play::served::{Observer, Report, warnings};
use kafka_lab_sim::client::{ConnectionError, ConnectionId, Request, RequestHeader, Response};
use kafka_lab_sim::gateway::{Gateway, Output};
use std::collections::{BTreeMap, VecDeque};
use std::io::{self, Write};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

/// How many jobs run between two looks at the clock.
const JOBS_PER_TURN: usize = 64;
/// After a laptop's sleep, hours have to be played without piling up their events or ignoring Ctrl-C.
const CATCH_UP_MS_PER_TURN: i64 = 2_000;
/// Clients retry forever, and a full pipe would block the process.
const WARNINGS_MAX: usize = 100;

type Job = Box<dyn FnOnce(&mut Engine) + Send>;
/// A connection's responses, in order. It ends when the broker closes the connection.
pub(crate) type Responses = mpsc::UnboundedReceiver<(Arc<Response>, Context)>;

#[derive(Clone)]
pub(crate) struct EngineHandle(mpsc::UnboundedSender<Job>);

impl EngineHandle {
    /// Runs a job after the cluster's clock has advanced. `None` if the server has stopped.
    pub(crate) async fn call<T: Send + 'static>(
        &self,
        job: impl FnOnce(&mut Engine) -> T + Send + 'static,
    ) -> Option<T> {
        let (sender, result) = oneshot::channel();
        self.submit(move |engine| _ = sender.send(job(engine)));
        result.await.ok()
    }

    /// Doesn't wait, so the caller has to limit how many jobs it queues.
    pub(crate) fn submit(&self, job: impl FnOnce(&mut Engine) + Send + 'static) {
        _ = self.0.send(Box::new(job));
    }

    pub(crate) fn warn(&self, warning: String) {
        self.submit(|engine| engine.warn(warning));
    }
}

/// The engine's end of a client's socket.
struct Session {
    responses: mpsc::UnboundedSender<(Arc<Response>, Context)>,
    /// One for each request that the broker hasn't completed.
    permits: VecDeque<RequestPermit>,
}

pub(crate) struct Engine {
    pub gateway: Gateway,
    pub handle: EngineHandle,
    pub listeners: Listeners,
    pub recorder: Option<Recorder>,
    observer: Observer,
    jobs: mpsc::UnboundedReceiver<Job>,
    sessions: BTreeMap<ConnectionId, Session>,
    warnings: Vec<String>,
}

impl Engine {
    pub(crate) fn new(gateway: Gateway, config: &Config) -> io::Result<Self> {
        let (sender, jobs) = mpsc::unbounded_channel();
        let (handle, mut listeners) = (EngineHandle(sender), Listeners::new(config));
        listeners.update(&gateway, &handle)?;
        let observer = Observer::new(gateway.now());
        let recorder = config.http.records.then(|| Recorder::new(&observer, gateway.world()));
        Ok(Engine {
            gateway,
            handle,
            listeners,
            recorder,
            observer,
            jobs,
            sessions: BTreeMap::new(),
            warnings: Vec::new(),
        })
    }

    /// Returns if the run stops.
    pub(crate) async fn run(&mut self, warnings: &mut dyn Write) {
        let (mut clock, mut jobs, mut printed) = (Clock::start(), Vec::new(), 0);
        while let Some(next) = self.gateway.next_activity() {
            let next = self.recorder.as_ref().map_or(next, |it| it.next_sample().min(next));
            let idle = clock.until(next).min(Duration::from_secs(1));
            _ = tokio::time::timeout(idle, self.jobs.recv_many(&mut jobs, JOBS_PER_TURN)).await;
            self.gateway.advance_to(clock.now().min(self.gateway.now().plus_ms(CATCH_UP_MS_PER_TURN)));
            if let Some(refusal) = self.gateway.take_refusal() {
                let reason = self.gateway.world().names().resolve(refused(refusal));
                self.warn(format!("a command of the script or of a fault rule was refused: {reason}"));
            }
            jobs.drain(..).for_each(|job| job(self));
            self.flush();
            for warning in &self.warnings[printed..] {
                _ = writeln!(warnings, "kafka-lab: {warning}");
            }
            printed = self.warnings.len();
            // The sockets get a turn even if the cluster is never idle.
            tokio::task::yield_now().await;
        }
    }

    /// Passes what has happened in the cluster on to the sockets.
    fn flush(&mut self) {
        self.observe();
        if let Err(error) = self.listeners.update(&self.gateway, &self.handle) {
            self.warn(error.to_string());
        }
        if self.gateway.is_memory_full() {
            self.warn("writes are refused while the memory is full; delete records, or raise --max-memory".into());
        }
        for output in self.gateway.take_outputs() {
            match output {
                Output::Response(id, envelope) => {
                    let context = Context {
                        endpoints: self.listeners.endpoints(),
                        now: self.gateway.now(),
                        record_errors: envelope.record_errors,
                    };
                    if let Some(session) = self.sessions.get(&id) {
                        _ = session.responses.send((envelope.response, context));
                    }
                }
                Output::Closed(id, _) => _ = self.sessions.remove(&id),
            }
        }
        for (id, Session { permits, .. }) in self.sessions.iter_mut().filter(|(_, it)| !it.permits.is_empty()) {
            permits.drain(..permits.len().saturating_sub(self.gateway.world().pending_requests(*id)));
        }
    }

    fn observe(&mut self) {
        let events = self.gateway.take_events();
        events.iter().for_each(|event| self.observer.push(event));
        events.iter().flat_map(|event| warnings(event)).for_each(|warning| self.warn(warning));
        if let Some(recorder) = &mut self.recorder {
            events.iter().for_each(|event| recorder.push(event));
            recorder.poll(&mut self.observer, self.gateway.world(), self.gateway.now());
        }
    }

    /// Does nothing if it is recording already.
    pub(crate) fn start_recording(&mut self) {
        if self.recorder.is_none() {
            self.observe();
            self.recorder = Some(Recorder::new(&self.observer, self.gateway.world()));
            // Takes the first sample.
            self.observe();
        }
    }

    pub(crate) fn report(&mut self) -> Report {
        self.observe();
        self.observer.report(self.gateway.world(), self.gateway.now())
    }

    pub(crate) fn unsettled(&mut self) -> Vec<String> {
        self.observe();
        self.observer.unsettled(self.gateway.world())
    }

    /// Each warning is printed once.
    pub(crate) fn warn(&mut self, warning: String) {
        if self.warnings.len() < WARNINGS_MAX && !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }

    pub(crate) fn connect(
        &mut self,
        client_id: &str,
        broker: BrokerId,
    ) -> Result<(ConnectionId, Responses), ConnectionError> {
        let (_, node) = self.gateway.nodes().find(|(id, _)| *id == broker).ok_or(ConnectionError::Closed)?;
        let id = self.gateway.connect(client_id, node)?;
        let (responses, receiver) = mpsc::unbounded_channel();
        self.sessions.insert(id, Session { responses, permits: VecDeque::new() });
        Ok((id, receiver))
    }

    pub(crate) fn send(&mut self, id: ConnectionId, header: RequestHeader, request: Request, permit: RequestPermit) {
        match (self.gateway.send(id, header, request), self.sessions.get_mut(&id)) {
            (Ok(()), Some(session)) => session.permits.push_back(permit),
            _ => _ = self.gateway.close(id),
        }
    }
}
