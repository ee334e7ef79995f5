//! How a command fails, and the Java exceptions that Kafka's tools print.

use kafka_lab_sim::client::admin::AdminError;
use kafka_lab_sim::client::{ApiError, ErrorCode};
use std::fmt;

pub(crate) type Outcome<T = ()> = Result<T, Failure>;

pub(crate) enum Failure {
    /// A message, followed by the tool's options.
    Usage(String),
    /// Only a message.
    Terse(String),
    /// A message about the lab itself, such as something that it doesn't support.
    Lab(String),
    /// Each tool prints these in its own way.
    Thrown(Exception),
    /// Everything has been printed already.
    Exit(u8),
}

impl<E: Into<Exception>> From<E> for Failure {
    fn from(error: E) -> Self {
        Failure::Thrown(error.into())
    }
}

pub(crate) fn usage<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Failure::Usage(message.into()))
}

pub(crate) fn terse<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Failure::Terse(message.into()))
}

pub(crate) fn unsupported<T>(what: impl fmt::Display) -> Outcome<T> {
    Err(Failure::Lab(format!("The lab doesn't support {what}.")))
}

pub(crate) fn illegal_argument<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Exception::new("java.lang.IllegalArgumentException", message).into())
}

pub(crate) fn command_failed<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Exception::kafka("tools.AdminCommandFailedException", message).into())
}

pub(crate) fn operation_failed<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Exception::kafka("tools.AdminOperationException", message).into())
}

const EXECUTION_EXCEPTION: &str = "java.util.concurrent.ExecutionException";

#[derive(Clone)]
pub(crate) struct Exception {
    pub class: String,
    pub message: String,
    cause: Option<Box<Exception>>,
}

impl Exception {
    pub(crate) fn new(class: &str, message: impl Into<String>) -> Self {
        Exception { class: class.to_owned(), message: message.into(), cause: None }
    }

    pub(crate) fn kafka(class: &str, message: impl Into<String>) -> Self {
        Exception::new(&format!("org.apache.kafka.{class}"), message)
    }

    pub(crate) fn config(message: impl Into<String>) -> Self {
        Exception::kafka("common.config.ConfigException", message)
    }

    /// The exception for an error code.
    pub(crate) fn of(error: impl Into<AdminError>) -> Self {
        let AdminError { error, message } = error.into();
        let mut rows = include_str!("exceptions.txt").lines();
        let row = rows.find_map(|row| row.strip_prefix(error.name())?.strip_prefix(' ')?.split_once(' '));
        let class = row.map_or_else(|| format!("{error:?}Exception"), |(class, _)| class.to_owned());
        let package = if error == ErrorCode::InvalidRecord { "common" } else { "common.errors" };
        Exception::kafka(
            &format!("{package}.{class}"),
            message.unwrap_or_else(|| row.map_or(error.name(), |it| it.1).into()),
        )
    }

    pub(crate) fn with_message(error: ErrorCode, message: impl Into<String>) -> Self {
        Exception { message: message.into(), ..Exception::of(error) }
    }

    pub(crate) fn caused_by(self, cause: Exception) -> Self {
        Exception { cause: Some(Box::new(cause)), ..self }
    }

    /// As thrown by `Future.get`.
    pub(crate) fn in_future(self) -> Self {
        Exception::new(EXECUTION_EXCEPTION, self.to_string()).caused_by(self)
    }

    pub(crate) fn rethrown(self) -> Self {
        Exception::new("java.lang.RuntimeException", self.to_string()).caused_by(self)
    }

    /// Undoes [`Exception::in_future`].
    pub(crate) fn unwrapped(&self) -> &Exception {
        self.cause.as_deref().filter(|_| self.class == EXECUTION_EXCEPTION).unwrap_or(self)
    }

    /// A stack trace without its frames.
    pub(crate) fn trace(&self) -> String {
        self.cause.as_ref().map_or_else(|| self.to_string(), |cause| format!("{self}\nCaused by: {}", cause.trace()))
    }
}

impl fmt::Display for Exception {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.class, if self.message.is_empty() { "" } else { ": " }, self.message)
    }
}

impl From<AdminError> for Exception {
    fn from(error: AdminError) -> Self {
        Exception::of(error).in_future()
    }
}

impl From<ApiError> for Exception {
    fn from(error: ApiError) -> Self {
        Exception::of(error).in_future()
    }
}
