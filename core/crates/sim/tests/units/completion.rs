//! Completing a command line.

use crate::command::{Known, complete};

fn completed(line: &str) -> String {
    let known = Known {
        clients: ["p1", "c1", "c2"].map(str::to_owned).to_vec(),
        messages: vec!["fetch.2-1.4".to_owned(), "produce.p1-1.1".to_owned()],
    };
    complete(line, &known).join(" ")
}

#[test]
fn the_first_word_is_a_command() {
    assert_eq!(completed("dep"), "deploy");
    assert_eq!(completed("se"), "send seek service");
    assert_eq!(completed("send"), "");
    assert_eq!(completed("x"), "");
}

#[test]
fn what_follows_is_what_is_there() {
    assert_eq!(completed("poll "), "c1 c2");
    assert_eq!(completed("send "), "p1");
    assert_eq!(completed("deliver f"), "fetch.2-1.4");
    assert_eq!(completed("storage d"), "delete-on-acknowledge");
    assert_eq!(completed("nonsense "), "");
}

#[test]
fn then_come_settings_that_are_not_there_yet_and_their_values() {
    assert_eq!(completed("send p1 "), "key= value= partition= topic=");
    assert_eq!(completed("send p1 key=ada v"), "value= values=");
    assert_eq!(completed("deploy c1 program=bal"), "program=balances-v1 program=balances-v2");
    assert_eq!(completed("consumer c3 poll=h"), "poll=hand");
}
