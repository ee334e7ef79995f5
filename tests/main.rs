//! Tests of the whole repository, linked as one program.

mod conformance;
mod corpus;
mod hygiene;
mod released;
