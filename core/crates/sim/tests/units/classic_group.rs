//! The classic group protocol.

use crate::groups::classic::*;
use crate::groups::classic::{GroupSettings, JoinRequest, MemberProtocol};
use crate::ids::Tick;

#[test]
fn a_transaction_commits_offsets_amid_a_round() {
    let settings = GroupSettings { initial_delay_ms: 0, session_least_ms: 6_000 };
    let mut group = ClassicGroup::new(settings, Tick::ZERO);
    let join = JoinRequest {
        session_ms: 45_000,
        rebalance_ms: 300_000,
        protocol_type: String::from("consumer"),
        protocols: vec![MemberProtocol { name: String::from("range"), metadata: Default::default() }],
        comes_again: false,
        client: String::new(),
        member: String::new(),
        instance: None,
    };
    group.join(1, &join, "a");
    group.advance(Tick(1));
    assert_eq!(group.state(), GroupState::CompletingRebalance);
    let member = group.members().next().unwrap().to_owned();
    let who = |generation| Identity { member: &member, instance: None, generation };
    assert_eq!(group.commit_in_transaction(who(1)), Ok(()));
    assert_eq!(group.clone().commit(who(1)), Err(GroupError::RebalanceInProgress));
    assert_eq!(group.commit_in_transaction(who(2)), Err(GroupError::IllegalGeneration));
    let nobody = Identity { member: "", instance: None, generation: -1 };
    assert_eq!(group.commit_in_transaction(nobody), Ok(()), "a producer that knows nothing of groups");
}
