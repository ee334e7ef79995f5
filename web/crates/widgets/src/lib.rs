//! The components that pages are built from.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

pub mod acting;
pub mod attack_replay;
pub mod by_hand;
pub mod call_inputs;
pub mod checker;
pub mod cluster_player;
pub mod code_editor;
pub mod command;
pub mod compare;
pub mod consumer_chart;
pub mod contents;
pub mod controls;
pub mod definition;
pub mod drawer;
pub mod dropdown;
pub mod figure;
pub mod glossary;
pub mod inside;
pub mod language_tabs;
pub mod lesson_close_up;
pub mod lesson_cluster;
pub mod menu;
pub mod navigation;
pub mod news;
pub mod not_found;
pub mod one_screen;
pub mod overlay;
pub mod page;
pub mod placed;
pub mod popover;
pub mod present;
pub mod real_clients;
pub mod record_viewer;
pub mod remedies;
pub mod report;
pub mod script_notes;
pub mod scroll;
pub mod share;
pub mod shortcut;
pub mod stage;
pub mod stage_column;
pub mod storage_notice;
pub mod terminal;
pub mod transport;
