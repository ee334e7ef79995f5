//! Tests of the whole repository, linked as one program.

mod briefs;
mod conformance;
mod corpus;
mod hygiene;
mod saved;
