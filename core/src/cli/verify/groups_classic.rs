//! `groups_classic.jsonl`: requests to a group coordinator, its answers, and the group after each.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};

use super::fields::Fields;
use super::row::Compared;
use crate::groups::classic::{
    Answer, ClassicGroup, GroupError, GroupSettings, Identity, JoinRequest, Joined, MemberProtocol, Request,
    SyncRequest,
};
use crate::groups::{Assignment, MemberMetadata};
use crate::ids::{Names, Tick};

/// The coordinator with its one group, and what the clients know.
struct Desk {
    settings: GroupSettings,
    group: Option<ClassicGroup>,
    /// Ids by the names that they have in the file: numbered as clients are told of them.
    names: Vec<String>,
    /// Ids that were drawn.
    drawn: u32,
    /// See [`picked_leaders`].
    picked_leaders: Vec<Request>,
    committed: Option<i64>,
    /// Who sent each request, and as what.
    asked: BTreeMap<Request, (String, String)>,
    /// Clients from before static membership are told of no instances.
    old: Vec<Request>,
}

pub(super) fn check(line: &str) -> Compared {
    let mut row = Fields::numbered(line, "seq");
    row.take::<String>("name");
    let settings = GroupSettings { initial_delay_ms: row.take("initial_delay_ms"), session_least_ms: 50 };
    let mut desk = Desk {
        settings,
        group: None,
        names: Vec::new(),
        drawn: 0,
        picked_leaders: picked_leaders(line),
        committed: None,
        asked: BTreeMap::new(),
        old: Vec::new(),
    };
    for (number, (op, mut step, at, last)) in row.timed_steps().into_iter().enumerate() {
        desk.take(number as Request, &op, &mut step, at, last);
        step.take_if_given::<Value>("leader_pick");
        step.finish()?;
    }
    row.finish()
}

/// The join requests that created the members that Kafka later picked as leaders by chance (`leader_pick`).
///
/// Kafka replaces a leader in the hash order of random member ids, and the lab takes the lowest id. So these members
/// get the lowest ids, and the lab's coordinator still decides when to pick a leader and who is eligible.
fn picked_leaders(line: &str) -> Vec<Request> {
    let row: Value = serde_json::from_str(line).unwrap_or_default();
    let (mut created_by, mut leaders) = (BTreeMap::new(), Vec::new());
    for (number, step) in (0..).zip(row["steps"].as_array().into_iter().flatten()) {
        let released = step["released"].as_array().into_iter().flatten();
        let released = released.filter_map(|late| Some((Request::deserialize(&late["step"]).ok()?, &late["answer"])));
        for (request, answer) in released.chain([(number, &step["answer"])]) {
            if let Some(member) = answer["member"].as_str() {
                created_by.entry(member).or_insert(request);
            }
            leaders.extend(answer["leader"].as_str().filter(|_| step["leader_pick"].is_array()));
        }
    }
    leaders.into_iter().filter_map(|leader| created_by.get(leader).copied()).collect()
}

impl Desk {
    fn take(&mut self, number: Request, op: &str, step: &mut Fields, at: Tick, end: Tick) {
        if let Some(group) = &mut self.group {
            group.advance(at);
        }
        self.asked.insert(number, (op.to_owned(), step.take_if_given("client").unwrap_or_default()));
        let answer = self.ask(number, op, step, at);
        let mut answers = Vec::new();
        if let Some(group) = &mut self.group {
            group.advance(end);
            answers = group.answers();
        }
        answers.sort_by_key(|(request, _)| *request);
        answers.iter().for_each(|(_, answer)| self.name(answer));
        let own = answers.iter().find(|(request, _)| *request == number).map(|(_, answer)| answer.clone());
        let told = own.map(|own| self.told(number, &own)).or(answer);
        if !["wait"].contains(&op) {
            step.compare("answer", told.unwrap_or_else(|| json!("waits")));
        }
        let released: Vec<Value> = answers
            .iter()
            .filter(|(request, _)| *request != number)
            .map(|(request, answer)| {
                let (op, client) = self.asked.get(request).cloned().unwrap_or_default();
                json!({ "step": request, "op": op, "client": client, "answer": self.told(*request, answer) })
            })
            .collect();
        step.compare("released", (!released.is_empty()).then_some(released));
        step.compare("state", self.group.as_ref().map_or("Dead".to_owned(), |group| format!("{:?}", group.state())));
        step.compare("members", self.members());
    }

    /// What is answered at once; joins and syncs are answered by the group.
    fn ask(&mut self, number: Request, op: &str, step: &mut Fields, at: Tick) -> Option<Value> {
        let member = self.id_of(&step.take_if_given::<String>("member").unwrap_or_default());
        let instance: Option<String> = step.take_if_given("instance");
        let generation: i32 = step.take_if_given("generation").unwrap_or(-1);
        let who = Identity { member: &member, instance: instance.as_deref(), generation };
        let unknown = Err(GroupError::UnknownMemberId);
        match op {
            "join" => self.join(number, step, member, instance, at),
            "sync" => self.sync(number, step, who),
            "heartbeat" => {
                let answer = self.group.as_mut().map_or(unknown, |group| group.heartbeat(who));
                Some(error(answer))
            }
            "commit" => {
                let offset = step.take("offset");
                Some(self.commit(who, offset, at))
            }
            "fetch_offset" => Some(json!({ "error": "NONE", "offset": self.committed.unwrap_or(-1) })),
            "leave" => {
                let answer = self.group.as_mut().map_or(unknown, |group| group.leave(&member, instance.as_deref()));
                Some(json!({ "error": "NONE", "member_error": error_name(answer) }))
            }
            "delete_group" => Some(self.delete()),
            _ => None,
        }
    }

    fn join(
        &mut self,
        number: Request,
        step: &mut Fields,
        member: String,
        instance: Option<String>,
        at: Tick,
    ) -> Option<Value> {
        let metadata: String = step.take("meta");
        let protocols: Vec<String> = step.take("protocols");
        let protocol = |name| MemberProtocol { name, metadata: MemberMetadata::Opaque(metadata.clone().into_bytes()) };
        let is_old = step.take_if_given::<i64>("version").is_some();
        if is_old {
            self.old.push(number);
        }
        let join = JoinRequest {
            session_ms: step.take("session"),
            rebalance_ms: step.take("rebalance"),
            protocol_type: step.take_if_given("protocol_type").unwrap_or_else(|| String::from("consumer")),
            protocols: protocols.into_iter().map(protocol).collect(),
            comes_again: !is_old,
            client: String::new(),
            member,
            instance,
        };
        if !self.settings.allow_session_ms(join.session_ms) {
            return Some(json!({ "error": "INVALID_SESSION_TIMEOUT" }));
        }
        if self.group.is_none() && join.member.is_empty() {
            self.group = Some(ClassicGroup::new(self.settings, at));
        }
        self.drawn += 1;
        let rank = self.picked_leaders.iter().take_while(|request| **request != number).count();
        let id = format!("{rank:04}-{:04}", self.drawn);
        let Some(group) = &mut self.group else { return Some(error(Err(GroupError::UnknownMemberId))) };
        group.join(number, &join, &id);
        None
    }

    fn sync(&mut self, number: Request, step: &mut Fields, who: Identity<'_>) -> Option<Value> {
        let assignments: BTreeMap<String, String> = step.take_if_given("assignments").unwrap_or_default();
        let assignments = assignments
            .into_iter()
            .map(|(name, part)| (self.id_of(&name), Assignment::Opaque(part.into_bytes())))
            .collect();
        let (protocol, protocol_type): (Option<String>, Option<String>) =
            (step.take_if_given("protocol"), step.take_if_given("protocol_type"));
        let Some(group) = &mut self.group else { return Some(error(Err(GroupError::UnknownMemberId))) };
        let sync = SyncRequest {
            who,
            protocol: protocol.as_deref(),
            protocol_type: protocol_type.as_deref(),
            assignments: &assignments,
        };
        group.sync(number, &sync);
        None
    }

    fn commit(&mut self, who: Identity<'_>, offset: i64, at: Tick) -> Value {
        if self.group.is_none() && who.generation >= 0 {
            return json!({ "error": "GROUP_ID_NOT_FOUND" });
        }
        let settings = self.settings;
        let group = self.group.get_or_insert_with(|| ClassicGroup::new(settings, at));
        let answer = group.commit(who);
        if answer.is_ok() {
            self.committed = Some(offset);
        }
        error(answer)
    }

    fn delete(&mut self) -> Value {
        let Some(group) = &self.group else { return json!({ "error": "GROUP_ID_NOT_FOUND" }) };
        let answer = group.check_deletion();
        if answer.is_ok() {
            (self.group, self.committed) = (None, None);
        }
        error(answer)
    }

    /// A client hears of an id for the first time.
    fn name(&mut self, answer: &Answer) {
        let id = match answer {
            Answer::Joined(joined) => &joined.member,
            Answer::Refused { error: GroupError::MemberIdRequired, member: Some(id) } => id,
            _ => return,
        };
        if !self.names.contains(id) {
            self.names.push(id.clone());
        }
    }

    fn name_of_id(&self, id: &str) -> Option<String> {
        self.names.iter().position(|known| known == id).map(|place| format!("M{}", place + 1))
    }

    /// The id behind a name; a name that no member has stands for itself.
    fn id_of(&self, name: &str) -> String {
        let place = name.strip_prefix('M').and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
        place.and_then(|place| self.names.get(place)).cloned().unwrap_or_else(|| name.to_owned())
    }

    fn members(&self) -> Vec<String> {
        let Some(group) = &self.group else { return Vec::new() };
        let named =
            |id: &str| self.name_of_id(id).unwrap_or_else(|| format!("?{}", group.instance_of(id).unwrap_or_default()));
        let mut names: Vec<String> = group.members().map(named).collect();
        names.sort();
        names
    }

    fn told(&self, request: Request, answer: &Answer) -> Value {
        match answer {
            Answer::Joined(joined) => self.joined(request, joined),
            Answer::Synced { protocol, assignment } => {
                let assignment = text(assignment.to_bytes(&Names::default()));
                json!({ "error": "NONE", "protocol": protocol, "assignment": assignment })
            }
            Answer::Refused { error: GroupError::MemberIdRequired, member } => {
                let member = member.as_ref().and_then(|id| self.name_of_id(id));
                json!({ "error": "MEMBER_ID_REQUIRED", "member": member })
            }
            Answer::Refused { error, .. } => json!({ "error": error.name() }),
        }
    }

    fn joined(&self, request: Request, joined: &Joined) -> Value {
        let name = |id: &String| self.name_of_id(id).unwrap_or_default();
        let mut told = json!({
            "error": "NONE",
            "member": name(&joined.member),
            "generation": joined.generation,
            "protocol": joined.protocol,
            "leader": name(&joined.leader),
        });
        let mut members: Vec<_> = joined.members.iter().collect();
        members.sort_by_key(|(id, ..)| name(id));
        let members = members.into_iter().map(|(id, instance, metadata)| match instance {
            Some(instance) if !self.old.contains(&request) => {
                json!({ "member": name(id), "instance": instance, "meta": text(metadata.to_bytes(&Names::default())) })
            }
            _ => json!({ "member": name(id), "meta": text(metadata.to_bytes(&Names::default())) }),
        });
        if !joined.members.is_empty() {
            told["members"] = members.collect();
        }
        if joined.skips_assignment {
            told["skip_assignment"] = json!(true);
        }
        told
    }
}

fn error_name(answer: Result<(), GroupError>) -> &'static str {
    answer.map_or_else(GroupError::name, |()| "NONE")
}

fn error(answer: Result<(), GroupError>) -> Value {
    json!({ "error": error_name(answer) })
}

/// The vectors have text where clients have bytes.
fn text(bytes: Vec<u8>) -> String {
    String::from_utf8(bytes).unwrap_or_default()
}
