//! Keeps other websites out. Their pages run in a browser on this machine, so loopback alone doesn't.

use hyper::HeaderMap;
use hyper::header::{HOST, ORIGIN};
use hyper::http::uri::Authority;

/// A site can point its own name at 127.0.0.1, but it can't make a browser send one of these names.
const HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];

/// No other site may embed a response, or keep a handle on a window that shows one.
pub(super) const RESPONSE_HEADERS: [(&str, &str); 5] = [
    ("content-security-policy", "frame-ancestors 'self'"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
    ("x-content-type-options", "nosniff"),
    ("cache-control", "no-cache"),
];

/// Any port will do, so that the server can be reached through a tunnel.
pub(super) fn is_for_loopback(headers: &HeaderMap) -> bool {
    let authority = headers.get(HOST).and_then(|host| Authority::try_from(host.as_bytes()).ok());
    authority.is_some_and(|it| HOSTS.iter().any(|host| host.eq_ignore_ascii_case(it.host())))
}

/// Programs send neither of these headers, and a page can't forge them.
pub(super) fn is_cross_origin(headers: &HeaderMap) -> bool {
    let own = headers.get(HOST).map(|host| [b"http://", host.as_bytes()].concat());
    headers.get_all(ORIGIN).iter().any(|origin| Some(origin.as_bytes()) != own.as_deref())
        || headers.get_all("sec-fetch-site").iter().any(|site| site != "same-origin" && site != "none")
}
