//! The whole course, and the shorter routes through it. In code they are paths, because a route is an address.

use super::{SceneId, words};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    Scene(SceneId),
    Drill { slug: &'static str, title: &'static str },
}

impl Stop {
    /// A scene, or a drill that is on some path.
    pub fn from_slug(wanted: &str) -> Option<Stop> {
        let drill = words::DRILLS.into_iter().find(|(slug, _)| *slug == wanted);
        drill.map(|(slug, title)| Stop::Drill { slug, title }).or_else(|| SceneId::from_slug(wanted).map(Stop::Scene))
    }

    pub fn scene(self) -> Option<SceneId> {
        if let Stop::Scene(scene) = self { Some(scene) } else { None }
    }

    pub fn is_optional(self) -> bool {
        self.scene().is_some_and(SceneId::is_optional)
    }

    pub fn title(self) -> &'static str {
        match self {
            Stop::Scene(scene) => scene.entry().title,
            Stop::Drill { title, .. } => title,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Path {
    /// Its name in storage.
    pub id: &'static str,
    pub name: &'static str,
    pub about: &'static str,
    /// The slugs of its stops, or `None` for every scene.
    pub slugs: Option<&'static str>,
}

impl Path {
    pub fn stops(self) -> Vec<Stop> {
        match self.slugs {
            Some(slugs) => slugs.split(' ').filter_map(Stop::from_slug).collect(),
            None => SceneId::course().map(Stop::Scene).collect(),
        }
    }

    /// Its stops that are scenes of the course.
    pub fn scenes(self) -> Vec<SceneId> {
        self.stops().into_iter().filter_map(Stop::scene).filter(|scene| !scene.is_optional()).collect()
    }

    /// The stops after this one. From a scene that it leaves out, the path resumes at its next scene. An optional
    /// lesson that it leaves out leads to the next of those.
    pub fn after(self, here: Stop) -> Vec<Stop> {
        let is_detour = here.is_optional() && !self.stops().contains(&here);
        let mut stops = if is_detour { SceneId::optional().map(Stop::Scene).collect() } else { self.stops() };
        let next = stops.iter().position(|stop| *stop == here).map(|index| index + 1);
        let next = next.or_else(|| stops.iter().position(|stop| !stop.is_optional() && stop.scene() > here.scene()));
        stops.split_off(next.unwrap_or(stops.len()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_path_names_real_stops_in_the_order_of_the_course() {
        for path in words::PATHS {
            assert!(path.slugs.is_none_or(|slugs| slugs.split(' ').count() == path.stops().len()), "{path:?}");
            assert!(path.scenes().is_sorted(), "{path:?}");
        }
    }

    #[test]
    fn a_path_leads_through_its_drills_and_back_from_a_detour() {
        let next = |slug| words::PATHS[1].after(Stop::from_slug(slug).unwrap()).first().copied();
        assert_eq!(
            ["03", "05", "07", "failing-work", "late-invoices", "share-groups"].map(next),
            ["07", "07", "failing-work", "late-invoices", "08", "tiered-storage"].map(Stop::from_slug)
        );
        assert_eq!(["08", "09"].map(next), [None, None]);
    }
}
