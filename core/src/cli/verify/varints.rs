//! `varints.csv`: `kind`, `value`, `bytes_hex`, `size`. A written number, or, with `read_` before the kind, what
//! reading some bytes gives (Kafka: `ByteUtils`).

use std::str::FromStr;

use data_encoding::HEXLOWER_PERMISSIVE;

use super::row::{Checks, Compared, CsvRow};
use crate::bytes::varint::{self, VarintFault};

pub(super) fn check(row: &CsvRow) -> Compared {
    let (kind, hex) = (row.get("kind"), row.get("bytes_hex"));
    let mut checks = Checks::new(format!("{kind} of {} {hex}", row.get("value")));
    row.only(&["kind", "value", "bytes_hex", "size"], &mut checks);
    let Ok(bytes) = HEXLOWER_PERMISSIVE.decode(hex.as_bytes()) else {
        return checks.failed("bytes_hex", "hexadecimal digits", hex);
    };
    match kind.strip_prefix("read_").unwrap_or(kind) {
        "varint" => compare(row, checks, varint::read_varint(&bytes), varint::write_varint, varint::varint_len),
        "uvarint" => compare(row, checks, varint::read_uvarint(&bytes), varint::write_uvarint, varint::uvarint_len),
        "varlong" => compare(row, checks, varint::read_varlong(&bytes), varint::write_varlong, varint::varlong_len),
        "uvarlong" => compare(row, checks, varint::read_uvarlong(&bytes), varint::write_uvarlong, varint::uvarlong_len),
        _ => checks.failed("kind", "varint, uvarint, varlong or uvarlong, with read_ before it or not", kind),
    }
}

fn compare<T: Copy + FromStr + ToString>(
    row: &CsvRow,
    mut checks: Checks,
    read: Result<(T, usize), VarintFault>,
    write: fn(&mut Vec<u8>, T),
    len: fn(T) -> usize,
) -> Compared {
    let (value, size) = (row.get("value"), row.get("size"));
    let (read_value, read_size) = match read {
        Ok((value, size)) => (value.to_string(), size.to_string()),
        // Kafka's exceptions go by their names.
        Err(VarintFault::TooLong) => ("IllegalArgumentException".to_owned(), String::new()),
        Err(VarintFault::Ends) => ("BufferUnderflowException".to_owned(), String::new()),
    };
    checks.compare("value", value, read_value);
    checks.compare("size", size, read_size);
    if !row.get("kind").starts_with("read_") {
        let Ok(number) = value.parse() else { return checks.failed("value", "a number that fits", value) };
        let mut written = Vec::new();
        write(&mut written, number);
        checks.compare("bytes_hex", row.get("bytes_hex"), HEXLOWER_PERMISSIVE.encode(&written));
        checks.compare("size", size, written.len());
        checks.compare("size (computed)", size, len(number));
    }
    checks.finish()
}
