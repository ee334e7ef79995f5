//! Declares a struct of optional settings together with their Kafka names and bounds, for scripts and admin requests.

use crate::bytes::{Compression, TimestampType};
use crate::client::IsolationLevel;
use crate::command::{OffsetReset, Polls, read_reset};
use crate::ids::Rack;
use crate::rules::share_partition::AcquireMode;

/// What a script may give as a setting's value.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Values {
    Between(i64, i64),
    OneOf(&'static [&'static str]),
    Reset,
    Rack,
    Text,
}

pub(super) trait SettingValue: Sized {
    fn parse(text: &str) -> Option<Self>;
    fn print(&self) -> String;
}

/// Settings, by their Kafka names.
pub(crate) trait NamedSettings: Default {
    const TABLE: &[(&str, Values)];

    /// Sets or clears one. The text must have been validated.
    fn set(&mut self, name: &str, text: Option<&str>);

    /// Those that are set.
    fn entries(&self) -> Vec<(&'static str, String)>;

    fn has_name(name: &str) -> bool {
        Self::TABLE.iter().any(|(known, _)| *known == name)
    }
}

macro_rules! settings {
    ($(#[$doc:meta])* $name:ident { $($field:ident: $type:ty = $key:literal in $values:expr,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
        pub struct $name {
            $(pub $field: Option<$type>,)*
        }

        impl $name {
            /// These settings on top of earlier ones.
            #[must_use]
            pub fn over(&self, earlier: &Self) -> Self {
                Self { $($field: self.$field.as_ref().or(earlier.$field.as_ref()).cloned(),)* }
            }

            #[must_use]
            pub fn is_empty(&self) -> bool {
                *self == Self::default()
            }
        }

        impl NamedSettings for $name {
            const TABLE: &[(&str, Values)] = &[$(($key, $values),)*];

            fn set(&mut self, name: &str, text: Option<&str>) {
                match name {
                    $($key => self.$field = text.and_then(SettingValue::parse),)*
                    _ => {}
                }
            }

            fn entries(&self) -> Vec<(&'static str, String)> {
                let all = [$(self.$field.as_ref().map(|value| ($key, value.print())),)*];
                all.into_iter().flatten().collect()
            }
        }

        /// Puts a space before each setting.
        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                crate::command::write_settings(f, &self.entries())
            }
        }
    };
}
pub(super) use settings;

macro_rules! plain_values {
    ($($type:ty),*) => {$(
        impl SettingValue for $type {
            fn parse(text: &str) -> Option<Self> {
                text.parse().ok()
            }

            fn print(&self) -> String {
                self.to_string()
            }
        }
    )*};
}
plain_values!(bool, u16, u32, i64, String);

macro_rules! word_values {
    ($($type:ident { $($variant:ident = $word:literal),* })*) => {$(
        impl SettingValue for $type {
            fn parse(text: &str) -> Option<Self> {
                match text {
                    $($word => Some(Self::$variant),)*
                    _ => None,
                }
            }

            fn print(&self) -> String {
                String::from(match self {
                    $(Self::$variant => $word,)*
                })
            }
        }
    )*};
}
word_values! {
    TimestampType { CreateTime = "CreateTime", LogAppendTime = "LogAppendTime" }
    Polls { InALoop = "loop", ByHand = "hand" }
    AcquireMode { BatchOptimized = "batch_optimized", RecordLimit = "record_limit" }
    AcknowledgementMode { Implicit = "implicit", Explicit = "explicit" }
    IsolationLevel { ReadCommitted = "read_committed", ReadUncommitted = "read_uncommitted" }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AcknowledgementMode {
    Implicit,
    Explicit,
}

impl SettingValue for Compression {
    fn parse(text: &str) -> Option<Self> {
        Compression::ALL.into_iter().find(|it| it.name() == text && *it != Compression::None)
    }

    fn print(&self) -> String {
        self.name().into()
    }
}

impl SettingValue for Rack {
    fn parse(text: &str) -> Option<Self> {
        Rack::read(text)
    }

    fn print(&self) -> String {
        self.to_string()
    }
}

/// `share.auto.offset.reset`. Kafka describes a duration as it was written, so the text is kept.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ShareOffsetReset {
    pub(super) strategy: OffsetReset,
    text: String,
}

impl ShareOffsetReset {
    #[must_use]
    pub fn earliest() -> Self {
        ShareOffsetReset { strategy: OffsetReset::Earliest, text: "earliest".into() }
    }
}

impl SettingValue for ShareOffsetReset {
    fn parse(text: &str) -> Option<Self> {
        Some(ShareOffsetReset { strategy: read_reset(text)?, text: text.into() })
    }

    fn print(&self) -> String {
        self.text.clone()
    }
}
