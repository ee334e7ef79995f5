//! A run of the core as something to play.

use std::sync::Arc;

use kafka_lab_model::ids::{GroupIndex, PartitionId};
use kafka_lab_picture::frame::{Frame, of_group, on_stage};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

use crate::player::reel::Source;
use crate::player::{Beat, Reel};

/// The run's events as the player sees them, and the frame of each moment. It shows the lanes of `group` while that
/// exists and no partition is unfolded.
pub fn reel_of(run: &Arc<Run>, group: Option<GroupIndex>) -> Reel {
    let source = Arc::new(Source::new(run));
    let worlds = Arc::clone(&source);
    let mut reel = Reel::new(Beat::all(run), move |moment, unfolded| {
        worlds.with_world(moment, |world| {
            let lanes = group.filter(|_| unfolded.is_none()).and_then(|group| of_group(world, group));
            lanes.unwrap_or_else(|| frame_of(&worlds.run, world, unfolded))
        })
    });
    reel.source = Some(source);
    reel
}

/// A frame that no step directs. The course's runs are whole and older than version 4, so they keep their one ruler.
pub(super) fn frame_of(run: &Run, world: &World, unfolded: Option<PartitionId>) -> Frame {
    let mut frame = on_stage(world, unfolded);
    frame.picture.fits_records = run.is_excerpt() || world.infers_topics();
    frame
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::clock::Schedule;
    use crate::player::track::{TickStyle, Track};
    use kafka_lab_sim::command::Script;

    fn schedule(script: &str) -> Schedule {
        let parsed = Script::parse(script);
        assert_eq!(parsed.problems, []);
        Schedule::of(reel_of(&Arc::new(Run::play(&parsed.script)), None).beats, false)
    }

    #[test]
    fn idle_brokers_play_in_a_few_seconds_and_leave_the_track_readable() {
        let schedule = schedule("version 1\ncluster brokers=3 controllers=1\nwait 45000\n");
        let followed = (0..schedule.beats().len()).filter(|event| schedule.is_eye(*event)).count();
        let ticks: usize =
            TickStyle::ALL.map(|style| Track::of(&schedule).path(style).matches('M').count()).iter().sum();
        println!("{} events, {followed} followed, {ticks} ticks, {} ms", schedule.beats().len(), schedule.total_ms());
        assert!(schedule.beats().len() > 1_000, "three brokers and a controller talk all the time");
        assert!(schedule.total_ms() < 5_000.0, "{} ms", schedule.total_ms());
        assert!(ticks <= 40, "{ticks} ticks");
    }
}
