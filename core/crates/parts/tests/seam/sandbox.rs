//! Code that runs away ends with an error, and reaches nothing but its arguments.

use crate::evaluate;
use kafka_lab_parts::{Code, ErrorKind, SOURCE_BYTES_MAX};

/// Runs a test with a little less stack than wasm has.
fn with_small_stack(test: fn()) {
    let thread = std::thread::Builder::new().stack_size(900 << 10).spawn(test);
    thread.expect("the thread starts").join().expect("the test passes");
}

#[test]
fn runaway_code_reaches_a_limit() {
    with_small_stack(|| {
        let nested_calls = format!("{}partition_for_key(1, 2){}", "[1].map(|x| ".repeat(5), ")".repeat(5));
        let nested_blocks = format!("{}partition_for_key(1, 2){}", "if true { ".repeat(16), "}".repeat(16));
        for body in [
            "loop {}",
            "loop { print(hash); }",
            "let s = \"x\"; loop { s = s + [s]; }",
            "for i in 0..9223372036854775807 {}",
            "[1, 2].sort(|a, b| { loop {} })",
            "[1, 2].dedup(|a, b| { loop {} })",
            "partition_for_key(hash, partitions)",
            "let f = |f| f.call(f); f.call(f)",
            "let s = \"x\"; loop { s += s; }",
            "let s = \"x\"; loop { s = `${s}${s}`; }",
            "let a = [1]; loop { a += a; }",
            "let a = []; loop { a = [a]; }",
            "let a = [0, 0]; loop { a[0] = a; a[1] = a; }",
            "let m = #{}; loop { m.a = m; m.b = m; }",
            "let f = || 1; loop { let g = f; f = || [f, g]; }",
            "[].pad(9223372036854775807, [1, 2, 3])",
            "let a = []; a.pad(9000, 0); a.map(|x| a)",
            "(0..9223372036854775807).map(|x| x)",
            &format!("(0..500).map(|x| [{}].len())", "0,".repeat(7_000)),
            &nested_calls,
            &nested_blocks,
            &" ".repeat(SOURCE_BYTES_MAX),
        ] {
            let result = evaluate(body);
            assert!(result.as_ref().is_err_and(|error| error.kind == ErrorKind::Limit), "{body}: {result:?}");
        }
        assert_eq!(Code::compile("const X = loop {};").unwrap_err().kind, ErrorKind::Limit);
    });
}

#[test]
fn deeply_nested_source_does_not_overflow_the_stack() {
    with_small_stack(|| {
        let prefixes =
            ["(", "[", "{", "-", "!", "#{a:", "|x|", "`${", "f(", "1+", "2**", "if true {} else ", "a.", "a["];
        let suffixes = [".abs()", "[0]", ".a", "?.a", "&&hash", "<hash", " in hash"];
        let repeated = |piece: &str| piece.repeat((SOURCE_BYTES_MAX - 100) / piece.len());
        let bodies = prefixes.map(|piece| repeated(piece) + "1").into_iter();
        for body in bodies.chain(suffixes.map(|piece| format!("hash{}", repeated(piece)))) {
            assert!(evaluate(&body).is_err(), "{}", &body[..30]);
        }
    });
}

#[test]
fn nothing_with_a_side_effect_is_available() {
    for body in [
        "eval(\"1\")",
        "debug(1)",
        "sleep(1)",
        "timestamp()",
        "import \"a\" as a;",
        "Fn(\"eval\").call(\"1\")",
        "[\"1\"].map(\"eval\")",
        "[1].map(\"sleep\")",
        "blob(9)",
        "try { loop {} } catch {}",
    ] {
        assert!(evaluate(body).is_err(), "{body}");
    }
}

#[test]
fn sorting_survives_an_inconsistent_order() {
    let body = "let a = (0..50).to_array(); a.sort(|x, y| (x * 7 + y * 3) % 5 - 2); a.sum()";
    assert_eq!(evaluate(body), Ok(1225.into()));
}

#[test]
fn extreme_arguments_do_not_panic() {
    let templates = "a.get(X); a.set(X, 1); a.insert(X, 1); a.remove(X); a.truncate(X); a.chop(X); a.split(X); a[X]; \
        a.extract(X, Y); a.extract(X..Y); a.extract(X..=Y); a.splice(X, Y, a); a.splice(X..Y, a); a.splice(X..=Y, a); \
        a.drain(X, Y); a.drain(X..Y); a.drain(X..=Y); a.retain(X, Y); a.retain(X..Y); a.retain(X..=Y); \
        a.index_of(1, X); s[X]; s[X..Y]; s[X..=Y]; s[X] = 'é'; s[X..Y] = s; s[X..=Y] = s; s.sub_string(X, Y); \
        s.chars(X, Y); s.chars(X..Y); s.chars(X..=Y); n[X]; n[X..Y]; n[X..=Y]; n[X..Y] = 1; n[X..=Y] = 1; \
        n.bits(X, Y); n.bits(X..Y); n.bits(X..=Y); X ** Y; X << Y; X >> Y; X / Y; X % Y; X * Y; -X; X.abs(); \
        n <<= X; n >>= X; range(X, Y, X); switch n { X..Y => 1 }; switch n { X..=Y => 1 }";
    let numbers = ["(-9223372036854775807 - 1)", "-1", "0", "2", "9223372036854775807"];
    let mut panics = Vec::new();
    for template in templates.split("; ") {
        let mut bodies: Vec<_> =
            numbers.iter().flat_map(|x| numbers.map(|y| template.replace('X', x).replace('Y', y))).collect();
        bodies.dedup();
        let run = |body: &String| evaluate(&format!("let a = [1, 2, 3]; let s = \"aéb\"; let n = 5; {body}"));
        panics.extend(bodies.into_iter().filter(|body| std::panic::catch_unwind(|| run(body)).is_err()));
    }
    assert!(panics.is_empty(), "{panics:#?}");
}
