//! How long each event of a run is shown. The player follows this schedule, and the compiler estimates a scene's length
//! from it.

pub mod beat;
pub mod clock;
