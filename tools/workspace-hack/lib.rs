//! Empty. Only the manifest matters.
