//! What was compared with a real Kafka, as the site has it: one file, packed by `web/pack`.

use serde::{Deserialize, Serialize};

/// The site's file of results.
pub const FILE: &str = "conformance.bin";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Results {
    pub stories: Stories,
    pub random: RandomScripts,
    pub clients: Vec<ClientResult>,
    pub counts: Vec<Counts>,
}

/// What a real client did against `kafka-lab serve`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientResult {
    pub client: String,
    pub result: String,
    pub date: String,
    pub command: String,
}

/// Generated client scripts that a real cluster has played.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RandomScripts {
    pub kafka: String,
    pub date: String,
    pub command: String,
    pub scripts: u32,
    /// How many of them have a share consumer.
    pub share_scripts: u32,
    pub agreed: u32,
    /// Counts only the scripts that agree.
    pub observations: u32,
    /// The reasons why the others don't.
    pub differences: Vec<String>,
}

/// Scripts that a real cluster has played, too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stories {
    /// The version that answered.
    pub kafka: String,
    pub date: String,
    /// What plays them again.
    pub command: String,
    pub played: Vec<Story>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Story {
    pub says: String,
    /// The run, as links have it. `web/pack` makes it.
    #[serde(default)]
    pub run: String,
    pub story: String,
    pub marks: Vec<Compared>,
}

/// What both were asked at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compared {
    pub mark: String,
    pub agreed: u32,
    pub differences: Vec<Difference>,
    pub led: Option<Led>,
}

/// Something that is otherwise in the lab, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    pub fact: String,
    pub kafka: String,
    pub lab: String,
    pub reason: String,
}

/// How long after an act the leader was elected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Led {
    pub after: String,
    pub kafka_ms: u32,
    pub lab_ms: u32,
}

/// Answers of one kind, file by file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counts {
    pub kind: String,
    pub command: String,
    pub rows: Vec<Count>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    pub name: String,
    pub agreed: u32,
    pub of: u32,
}
