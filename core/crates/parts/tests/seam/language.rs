//! What learners can write, and what they are told about mistakes.

use crate::{QUESTION, evaluate, function};
use kafka_lab_parts::{
    Code, ErrorKind, Part, Question, Rules, Value, code_in_script, describe, join, script_with_code, split,
};
use kafka_lab_sim::command::Script;

#[test]
fn ordinary_code_works() {
    let cases = [
        ("[hash.abs(), hash.rem_euclid(3), hash % 3, min(1, 2), hash.max(0), 9.clamp(0, 5)]", "[7, 2, -1, 1, 0, 5]"),
        ("let a = [3, 1, 2]; [a.min(), a.max(), a.sum(), a.first(), a.last(), [].min()]", "[1, 3, 6, 3, 2, ()]"),
        ("let a = [3, 1, 2]; a.sort(); a.reverse(); a", "[3, 2, 1]"),
        ("let a = [3, 1, 2]; a.sort(|x, y| y - x); a", "[3, 2, 1]"),
        ("let a = [3, 1, 2]; a.filter(|x| a.filter(|y| y >= x).len() >= 2)", "[1, 2]"),
        ("let a = [3, 1]; a.map(|x| a.get(-1) + a.extract(0, 1)[0] + a[0])", "[7, 7]"),
        ("let n = 1; [0].map(|x| n); n += 1; [0].map(|x| { let m = n; m += 1; m })", "[3]"),
        ("let a = []; a.pad(2, []); a[1].push(5); a += [6]; a", "[[], [5], 6]"),
        ("(0..partitions).filter(|p| p != 1).reduce(|sum, p| sum + p, 0)", "2"),
        (
            "[[1].any(|x| x == 1), [1].all(|x| x > 1), 2 in [2], 2 !in [2], 1 == ()]",
            "[true, false, true, false, false]",
        ),
        ("let m = #{}; m[`k${1}`] = 2; m.k1 += 1; m.b = m.get(\"x\") ?? 0; m", "#{b: 0, k1: 3}"),
        ("[(\"c\" + 1).len(), \"c1-7\".split(\"-\")[1].parse_int(), \"ab\".contains(\"b\")]", "[2, 7, true]"),
        ("const N = 2; let f = |x| x * N; switch f.call(2) { 4 => 1, _ => 0 }", "1"),
        (r#"[1 in 0..3, 3 in 0..=3, "a" + "b" > "a", "k" in #{k: 1}, [1] == [1]].all(|it| it)"#, "true"),
    ];
    let results = cases.map(|(body, expected)| (body, expected, evaluate(body).map(|value| value.to_string())));
    let wrong: Vec<_> = results.iter().filter(|(_, expected, found)| found.as_deref() != Ok(expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_missing_token_is_reported_at_what_stands_in_its_place() {
    for (body, expected) in [
        ("let x = 1  x", "line 2, column 12: A `;` is missing before this."),
        ("let x = 1 /* é */ x", "line 2, column 19: A `;` is missing before this."),
        ("let x = 1 // one\r\n\r\n  x", "line 4, column 3: A `;` is missing before this."),
        ("if hash > 0\n  and hash < 9 { 0 }", "line 3, column 3: Write `&&` for and, `||` for or, and `!` for not."),
    ] {
        assert_eq!(evaluate(body).map_err(|error| error.to_string()), Err(expected.to_owned()), "{body}");
    }
}

#[test]
fn mistakes_are_explained_at_their_line() {
    let cases = [
        ("let mut x = 1;", "Leave out `mut`"),
        ("let x: i64 = 1;", "Leave out the type"),
        ("let x = 1 x", "`;` is missing"),
        ("hash < 0 ? 1 : 2", "if test"),
        ("hash * 0.5", "whole numbers"),
        ("null", "Write `()`"),
        ("let low = i64::MAX;", "9223372036854775807"),
        ("std::cmp::min(1, 2)", "no `::` paths"),
        ("return 'ack';", "double quotes"),
        ("```rust", "Markdown fence"),
        ("let\u{a0}x = 1;", "non-breaking space"),
        ("\u{a0} hash", "non-breaking space"),
        ("return “ack”;", "curly quotes"),
        ("hash – 1", "minus sign"),
        ("hash++;", "`i += 1`"),
        ("hash--;", "`i -= 1`"),
        ("for (let i = 0; i < 3; i++) {}", "for i in 0..n"),
        ("for (i = 0; i < 3; i += 1) {}", "for i in 0..n"),
        ("# don't overflow", "`//`"),
        ("let x = 1; #comment", "`//`"),
        ("[1].append(2)", "array.push(item)"),
        ("for i in range(3) {}", "`0..n`"),
        ("if hash is None { 0 }", "`x == ()`"),
        ("hash === 1", "Compare with"),
        ("print(\"hash\", hash)", "one value at a time"),
        ("console.log(hash)", "`print(x)`"),
        ("println!(\"{}\", hash);", "`print(x)`"),
        ("let x = \"# ’\" x // i++", "`;` is missing"),
        ("let x = 1 print(x)", "`;` is missing"),
        ("hsah", "no variable called `hsah`"),
        ("[1].length", "`len()`"),
        ("[1].iter()", "no function `iter` that takes an array"),
        ("[#{a: 1}].map(|m| m.b)", "no field called `b`"),
        ("let x = (); x.epoch", "is `()`, so it has no `epoch`"),
        ("() + 1", "`+` doesn't work on `()` and a number"),
        ("hash < ()", "compares a number with `()`"),
        ("if hash { 1 }", "Expected a boolean here, but found a number"),
        ("[1][3]", "no item at index 3"),
        ("hash % 0", "by zero"),
        ("let n = 0; [1].map(|x| n += x)", "outside its closure"),
        ("let a = []; [1].map(|x| a.push(x))", "outside its closure"),
        ("[1, 2].sort(|a, b| a.x)", "has no `x`"),
    ];
    let results = cases.map(|(body, expected)| (body, expected, evaluate(body).map_err(|error| error.to_string())));
    let is_right = |text: &String, expected| text.starts_with("line 2, column ") && text.contains(expected);
    let wrong: Vec<_> = results.iter().filter(|it| !it.2.as_ref().is_err_and(|text| is_right(text, it.1))).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn invalid_results_say_what_was_expected() {
    for (body, kind, returned) in [
        ("hash % partitions", ErrorKind::Impossible, "`-1`"),
        ("partitions", ErrorKind::Impossible, "`3`"),
        ("\"1\"", ErrorKind::WrongType, "`\"1\"`"),
        ("", ErrorKind::WrongType, "nothing (`()`)"),
    ] {
        let error = Code::compile(&function(Part::PartitionForKey, body)).unwrap().answer(&QUESTION).unwrap_err();
        let message = format!("`partition_for_key` returned {returned}, but it must return a partition from 0 to 2.");
        assert_eq!((error.kind, error.message, error.position), (kind, message, Some((1, 1))));
    }
}

#[test]
fn a_file_must_define_each_part_once_with_its_parameters() {
    let twice = join([(Part::ApplyRecord, describe(Part::ApplyRecord).reference); 2]);
    for (source, expected) in [
        ("", "defines no part"),
        ("fn partition_for_key(hash) { 0 }", "fn partition_for_key(hash, partitions)"),
        ("```rhai\nfn partition_for_key(h, n) { 0 }\n```", "Markdown fence"),
        ("let calls = 0;", "can't remember"),
        ("// kafka-lab part v2: apply_record", "newer version"),
        (&twice, "defined twice"),
    ] {
        let error = Code::compile(source).unwrap_err();
        assert!(error.message.contains(expected), "{error}");
    }
}

#[test]
fn parts_keep_their_own_helpers_and_constants_in_files_and_scripts() {
    let source =
        |part, n| format!("const N = [{n}];\nfn pick() {{ N.map(|n| N[0]) }}\n{}\n", function(part, "pick()[0]"));
    let parts = [(Part::ApplyRecord, 1), (Part::PartitionForKey, 2)].map(|(part, n)| (part, source(part, n)));
    let file = join(parts.iter().map(|(part, source)| (*part, source.as_str())));
    assert_eq!(split(&file).unwrap(), parts);
    assert_eq!(split(&parts[0].1).unwrap(), parts[..1]);

    let script =
        script_with_code(&Script::parse("version 1\ncluster brokers=1").script, &Code::compile(&file).unwrap());
    assert_eq!(Script::parse(&script).problems, []);
    let code = Code::compile(&code_in_script(&script).unwrap().unwrap()).unwrap();
    assert_eq!(code.answer(&QUESTION), Ok(Value::Int(2)));
    assert_eq!(code.answer(&Question::ApplyRecord { balance: None, amount: None }), Ok(Value::Int(1)));
    assert_eq!(Code::compile(code.only(Part::ApplyRecord).source()).unwrap().parts(), [Part::ApplyRecord]);
    assert_eq!(Code::compile(&file.replace("[2]", "[2;")).unwrap_err().position, Some((9, 13)));
    assert!(code_in_script(&script.replace("code v1", "code v2")).is_err());
}

#[test]
fn a_file_means_the_same_however_it_was_saved() {
    let source = describe(Part::PartitionForKey).reference;
    let windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
    let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [windows.as_bytes(), &utf16, source.replace('\n', "\r").as_bytes()] {
        assert_eq!(Code::from_bytes(bytes).unwrap().answer(&QUESTION), Ok(QUESTION.kafka_answer()));
    }
}

#[test]
fn every_parameter_is_described() {
    for part in Part::ALL {
        assert_eq!(describe(part).inputs.iter().map(|(name, _)| *name).collect::<Vec<_>>(), part.parameters());
    }
}

#[test]
fn a_repeated_question_costs_no_operations() {
    let code = Code::reference();
    let first = (code.answer(&QUESTION), code.operations());
    assert!(first.1 > 0);
    assert_eq!((code.rules().answer(&QUESTION), code.operations()), first);
}

#[test]
fn a_misspelt_field_gets_a_suggestion() {
    let question = Question::CheckBatch { epoch: 0, first_sequence: 0, last_sequence: 0, producer: None };
    for (body, expected) in [
        ("batch.firstSequence", "Did you mean `first_sequence`?"),
        ("batch.seq", "are `epoch`, `first_sequence`, `last_sequence`."),
    ] {
        let error = Code::compile(&function(Part::CheckBatch, body)).unwrap().call(&question).unwrap_err();
        assert!(error.message.ends_with(expected), "{error}");
    }
}

#[test]
fn swapped_parameters_get_a_warning_but_other_names_do_not() {
    let warnings = |names| Code::compile(&format!("fn apply_record({names}) {{ 0 }}")).unwrap().warnings();
    assert!(warnings("amount, balance")[0].message.contains("your `amount` gets the value of `balance`"));
    assert_eq!(warnings("total, amount"), []);
}

#[test]
fn a_call_prints_a_bounded_number_of_lines() {
    let output = |body| Code::compile(&function(Part::PartitionForKey, body)).unwrap().output(&QUESTION);
    assert_eq!(
        output(r#"print(hash); print(()); print("a" + [1] + true); print(`${()}`); 1 / 0"#),
        ["-7", "()", "a[1]true", "()"]
    );
    let flood = output("loop { print((0..99).to_array()); }");
    assert_eq!((flood.len(), flood[0].chars().count()), (21, 201));
    assert!(flood[20].contains("first 20 lines"));
}
