#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| kafka_lab_fuzz::request(input));
