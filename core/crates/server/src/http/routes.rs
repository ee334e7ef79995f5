//! What each path does.

use super::controls::{self, Condition, Progress};
use super::{REQUEST_BYTES_MAX, guard, summary};
use crate::engine::{Engine, EngineHandle};
use bytes::Bytes;
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::StatusCode;
use hyper::body::Incoming;
use hyper::header::{ALLOW, CONTENT_TYPE, HeaderValue};
use kafka_lab_analysis::words::refused;
use kafka_lab_model::ids::Tick;
use kafka_lab_model::text;
use kafka_lab_play::actions::menu::possible_menu;
use kafka_lab_sim::command::{Command, Expected, Problem};
use kafka_lab_sim::gateway::ExecuteError;
use serde::Serialize;
use serde_json::json;
use std::fmt::Display;
use std::io;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use tokio::task::spawn_blocking;
use tower_http::services::ServeDir;

type Request = hyper::Request<Incoming>;
type Response = hyper::Response<UnsyncBoxBody<Bytes, io::Error>>;

#[derive(Clone, Copy)]
enum Route {
    Commands,
    Summary,
    Recording,
    Faults,
    WaitForFault,
    WaitUntilSettled,
    Menu,
    Bootstrap,
}

const ROUTES: &[(&str, &str, Route)] = &[
    ("POST", "/v1/commands", Route::Commands),
    ("GET", "/v1/summary", Route::Summary),
    ("GET", "/v1/recording", Route::Recording),
    ("GET", "/v1/faults", Route::Faults),
    ("GET", "/v1/wait/fault", Route::WaitForFault),
    ("GET", "/v1/wait/settled", Route::WaitUntilSettled),
    // Only the attached page uses these, so they can change with it.
    ("POST", "/page/menu", Route::Menu),
    ("GET", "/page/bootstrap", Route::Bootstrap),
];

const POLL_INTERVAL: Duration = Duration::from_millis(5);

struct Error(StatusCode, String);

fn bad_request(message: impl Display) -> Error {
    Error(StatusCode::BAD_REQUEST, message.to_string())
}

#[derive(Clone)]
pub(super) struct Routes {
    /// Without one, there are only the site's files.
    pub engine: Option<EngineHandle>,
    pub site: Option<PathBuf>,
}

impl Routes {
    pub(super) async fn respond(&self, request: Request) -> Response {
        let route = ROUTES.iter().find(|(_, path, _)| self.engine.is_some() && *path == request.uri().path());
        let forbid = |message: &str| Err(Error(StatusCode::FORBIDDEN, message.into()));
        let result = match route {
            _ if !guard::is_for_loopback(request.headers()) => forbid("the host must be 127.0.0.1 or localhost"),
            None => self.file(request).await,
            _ if guard::is_cross_origin(request.headers()) => forbid("other websites can't use this cluster"),
            Some(&(method, _, route)) if request.method() == method => self.handle(route, request).await,
            Some((method, ..)) => Err(Error(StatusCode::METHOD_NOT_ALLOWED, format!("use {method}"))),
        };
        let mut response =
            result.unwrap_or_else(|Error(status, message)| failure(status, &json!({ "error": message })));
        response.headers_mut().extend(route.map(|(method, ..)| (ALLOW, HeaderValue::from_static(method))));
        for (name, value) in guard::RESPONSE_HEADERS {
            response.headers_mut().insert(name, HeaderValue::from_static(value));
        }
        response
    }

    async fn handle(&self, route: Route, request: Request) -> Result<Response, Error> {
        match route {
            Route::Commands => {
                let lines = text::decode(&read_body(request).await?).map_err(bad_request)?.text.into_owned();
                let warnings = self.call(move |engine| execute(engine, &lines)).await??;
                let body = if warnings.is_empty() {
                    json!({ "ok": true })
                } else {
                    json!({ "ok": true, "warnings": warnings })
                };
                Ok(json_response(&body))
            }
            Route::Faults => Ok(json_response(&self.call(|it| controls::list_rules(it.gateway.world())).await?)),
            Route::WaitForFault | Route::WaitUntilSettled => {
                let (is_for_rule, query) = (matches!(route, Route::WaitForFault), request.uri().query().unwrap_or(""));
                let (condition, timeout) = Condition::parse(is_for_rule, query).map_err(bad_request)?;
                self.wait(condition, timeout).await
            }
            Route::Summary => {
                let report = self.call(Engine::report).await?;
                // A long list of losses mustn't hold up the brokers.
                spawn_blocking(move || json_response(&summary::to_json(&report))).await.map_err(|_| stopped())
            }
            Route::Recording => {
                let after = request.uri().query().map_or(Some(0), |it| it.strip_prefix("after=")?.parse().ok());
                let after = Tick(after.ok_or_else(|| bad_request("the only parameter is after=UNIX_MILLISECONDS"))?);
                // The page always sends `after`. A test that forgot --record is told so, and gets no empty file.
                if self.site.is_some() && request.uri().query().is_some() {
                    self.call(Engine::start_recording).await?;
                }
                let file = self.call(move |engine| Some(engine.recorder.as_ref()?.recording.encode(after))).await?;
                let missing = || Error(StatusCode::NOT_FOUND, "there is no recording without --record".into());
                Ok(response("application/octet-stream", file.ok_or_else(missing)?))
            }
            Route::Menu => {
                let target = serde_json::from_slice(&read_body(request).await?).map_err(bad_request)?;
                let menu = self.call(move |it| possible_menu(it.gateway.parsing_context(), it.gateway.world(), target));
                Ok(json_response(&menu.await?))
            }
            Route::Bootstrap => Ok(json_response(&self.call(|it| it.listeners.bootstrap_servers()).await?)),
        }
    }

    async fn wait(&self, condition: Condition, timeout: Duration) -> Result<Response, Error> {
        let started = Instant::now();
        loop {
            let (condition, checked_at) = (condition.clone(), Instant::now());
            match self.call(move |engine| condition.check(engine)).await? {
                Progress::Done(body) => return Ok(json_response(&body)),
                Progress::Failed(status, reason) => return Err(Error(status, reason)),
                Progress::Pending(reasons) if checked_at - started >= timeout => {
                    return Ok(failure(StatusCode::GATEWAY_TIMEOUT, &controls::timed_out(timeout, &reasons)));
                }
                // In a large cluster, the checks mustn't take the brokers' time.
                Progress::Pending(_) => tokio::time::sleep(POLL_INTERVAL + checked_at.elapsed()).await,
            }
        }
    }

    async fn file(&self, request: Request) -> Result<Response, Error> {
        let paths = if self.engine.is_some() { "GET /v1/summary or POST /v1/commands" } else { "GET /" };
        let not_found = || Error(StatusCode::NOT_FOUND, format!("no such path; try {paths}"));
        let response = ServeDir::new(self.site.as_ref().ok_or_else(not_found)?).try_call(request).await.ok();
        Ok(response.filter(|it| it.status() != StatusCode::NOT_FOUND).ok_or_else(not_found)?.map(BodyExt::boxed_unsync))
    }

    async fn call<T: Send + 'static>(&self, job: impl FnOnce(&mut Engine) -> T + Send + 'static) -> Result<T, Error> {
        self.engine.as_ref().ok_or_else(stopped)?.call(job).await.ok_or_else(stopped)
    }
}

fn stopped() -> Error {
    Error(StatusCode::SERVICE_UNAVAILABLE, "the cluster has stopped".into())
}

/// Returns the warnings about settings that are ignored.
fn execute(engine: &mut Engine, lines: &str) -> Result<Vec<String>, Error> {
    let parsed = engine.gateway.parse(lines);
    let warnings = Vec::from_iter(parsed.problems.iter().filter(|it| it.is_warning()).filter_map(Problem::advice));
    warnings.iter().for_each(|warning| engine.warn(warning.clone()));
    let gateway = &mut engine.gateway;
    if parsed.script.commands().any(Command::counts_steps) {
        return Err(bad_request("a running cluster can't be stepped; wait for a time instead"));
    }
    if parsed.script.lines.is_empty() && parsed.problems.is_empty() {
        return Err(bad_request("the body has no command; send script lines such as `crash 1`"));
    }
    gateway.schedule(lines).map(|()| warnings).map_err(|error| match error {
        ExecuteError::Parse(problem) if problem.expected == Expected::LinkName => bad_request(format!(
            "{problem}. A link can only name a client that has connected. For one that hasn't yet, add a rule such as \
             `fault NAME disconnect api=OffsetCommit client.id=CLIENT`"
        )),
        ExecuteError::Parse(problem)
            if matches!(problem.expected, Expected::BrokerNumber | Expected::MachineName | Expected::ProcessName) =>
        {
            bad_request(format!("{problem}. A broker can also be named as leader(orders-0) or coordinator(GROUP)"))
        }
        ExecuteError::Parse(problem) => bad_request(problem),
        ExecuteError::Refused(refusal) => {
            Error(StatusCode::CONFLICT, gateway.world().names().resolve(refused(refusal)))
        }
        ExecuteError::RunStopped => stopped(),
    })
}

async fn read_body(request: Request) -> Result<Bytes, Error> {
    match Limited::new(request.into_body(), REQUEST_BYTES_MAX).collect().await {
        Ok(body) => Ok(body.to_bytes()),
        Err(error) if error.is::<LengthLimitError>() => {
            Err(Error(StatusCode::PAYLOAD_TOO_LARGE, format!("a body can have at most {REQUEST_BYTES_MAX} bytes")))
        }
        Err(error) => Err(bad_request(error)),
    }
}

fn failure(status: StatusCode, body: &impl Serialize) -> Response {
    let mut response = json_response(body);
    *response.status_mut() = status;
    response
}

fn json_response(value: &impl Serialize) -> Response {
    let mut body = serde_json::to_vec_pretty(value).expect("plain data");
    body.push(b'\n');
    response("application/json", body)
}

fn response(content_type: &'static str, body: Vec<u8>) -> Response {
    let mut response = Response::new(Full::from(body).map_err(io::Error::other).boxed_unsync());
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(content_type));
    response
}
