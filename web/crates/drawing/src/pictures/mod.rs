//! The pictures. Each lays out a view model, and returns shapes.

pub mod board;
pub mod certificate;
pub mod close_up;
pub mod cluster;
pub mod consumer_chart;
pub mod integration;
pub mod stage;
pub mod toy;
