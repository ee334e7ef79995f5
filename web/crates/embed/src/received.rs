//! What comes from another window, as plain data: so that what reads messages needs no browser.

use std::fmt;

use serde::de::{Deserializer, Error, MapAccess, Visitor};
use serde::{Deserialize, Serialize};

/// The named values of a message, in their order. What is no object has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Received(Vec<(String, Value)>);

/// One of them. Messages of ours are flat: a list or an object in a message is [`Value::Nothing`].
///
/// Read by hand: derived code would follow an object that holds itself, which a host can send, without end.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(untagged)]
pub(super) enum Value {
    #[default]
    Nothing,
    Flag(bool),
    Number(f64),
    Text(String),
}

impl Received {
    /// The value of this name, [`Value::Nothing`] if there is none.
    pub(super) fn field(&self, name: &str) -> &Value {
        self.0.iter().find(|(field, _)| field == name).map_or(&Value::Nothing, |(_, value)| value)
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| name.as_str())
    }
}

impl Value {
    pub(super) fn text(&self) -> Option<&str> {
        match self {
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    /// A number that can count: whole, not negative, of at most 32 bits.
    pub(super) fn count(&self) -> Option<usize> {
        let Value::Number(number) = self else { return None };
        let is_count = number.fract() == 0.0 && (0.0..=f64::from(u32::MAX)).contains(number);
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it was just looked at")]
        is_count.then_some(*number as usize)
    }
}

impl<'de> Deserialize<'de> for Received {
    fn deserialize<D: Deserializer<'de>>(message: D) -> Result<Self, D::Error> {
        // Not `deserialize_map`, which would read a list as pairs of names and values.
        message.deserialize_any(Fields)
    }
}

struct Fields;

impl<'de> Visitor<'de> for Fields {
    type Value = Received;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Received, A::Error> {
        let mut received = Vec::new();
        while let Some(name) = fields.next_key()? {
            // One value of another kind does not spoil the others.
            received.push((name, fields.next_value().unwrap_or_default()));
        }
        Ok(Received(received))
    }
}

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(value: D) -> Result<Self, D::Error> {
        value.deserialize_any(Plain)
    }
}

struct Plain;

impl Visitor<'_> for Plain {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a text, a number, true, false or null")
    }

    fn visit_unit<E: Error>(self) -> Result<Value, E> {
        Ok(Value::Nothing)
    }

    fn visit_bool<E: Error>(self, flag: bool) -> Result<Value, E> {
        Ok(Value::Flag(flag))
    }

    #[expect(clippy::cast_precision_loss, reason = "JavaScript's numbers are of this kind")]
    fn visit_i64<E: Error>(self, number: i64) -> Result<Value, E> {
        Ok(Value::Number(number as f64))
    }

    #[expect(clippy::cast_precision_loss, reason = "JavaScript's numbers are of this kind")]
    fn visit_u64<E: Error>(self, number: u64) -> Result<Value, E> {
        Ok(Value::Number(number as f64))
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<Value, E> {
        Ok(Value::Number(number))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Value, E> {
        Ok(Value::Text(text.to_owned()))
    }
}
