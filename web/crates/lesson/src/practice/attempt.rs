//! Saves a half-done challenge: its script after each move, with the moment at which the move was made.

use kafka_lab_sim::timeline::BranchId;
use leptos::prelude::*;

use web_platform::content::ChallengeText;
use web_platform::course::SceneId;
use web_platform::progress::Progress;
use web_platform::work::{Replaced, Snapshot, Work, checksum};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

type Moves = Vec<(usize, String)>;

#[derive(Clone, Copy)]
pub(super) struct Attempt {
    lab: Lab,
    work: StoredValue<Work>,
    /// The moves that “Try again” or a solution has replaced.
    replaced: Replaced,
    /// Only the last of the restored moves is played, as this branch. The others wait for Undo.
    restored: StoredValue<Option<(BranchId, Moves)>>,
}

impl Attempt {
    /// Continues any saved attempt. The challenge's script must be on the stage.
    pub(super) fn resume(lab: Lab, scene: SceneId, challenge: &ChallengeText) -> Self {
        let name = format!("{}.{}", challenge.id, checksum(&challenge.script));
        let work = Progress::use_context().challenge_work(scene, &name);
        let (saved, replaced) = (work.load().unwrap_or_default(), Replaced::of(&work));
        let attempt = Attempt { lab, work: StoredValue::new(work), replaced, restored: StoredValue::new(None) };
        attempt.open(saved);
        attempt
    }

    fn open(self, Snapshot { numbers, versions }: Snapshot) {
        if let [moment] = numbers[..] {
            self.restore(versions, moment);
        }
    }

    /// Call it before something else takes the stage.
    pub(super) fn set_aside(self) {
        let saved = self.work.read_value().load();
        if let Some(saved) = saved.filter(|saved| !saved.versions.is_empty()) {
            self.replaced.push(saved);
        }
    }

    /// Reactive.
    pub(super) fn has_replaced(self) -> bool {
        !self.replaced.is_empty()
    }

    /// The challenge's script must be on the stage.
    pub(super) fn bring_back(self) {
        self.open(self.replaced.pop().unwrap_or_default());
    }

    /// `is_under_way` returns `None` while something else is on the stage.
    pub(super) fn save_while(self, is_under_way: impl Fn() -> Option<bool> + Send + Sync + 'static) {
        let lab = self.lab;
        let position = Memo::new(move |last: Option<&Option<(BranchId, Moment)>>| match is_under_way() {
            Some(is_under_way) => is_under_way.then(|| (lab.branch(), lab.resting_moment())),
            None => last.copied().flatten(),
        });
        Effect::new(move |previous: Option<()>| match (previous, position.get()) {
            (None, _) => {}
            (_, None) => self.work.read_value().update(&Snapshot::default()),
            (_, Some((branch, moment))) => {
                self.work.read_value().save(&Snapshot { numbers: vec![moment.0], versions: self.moves(branch) });
            }
        });
    }

    pub(super) fn undo(self) {
        let restored = self.restored.get_value().filter(|(branch, _)| *branch == self.lab.branch());
        self.lab.undo();
        if let Some((_, mut moves)) = restored
            && let Some((moment, _)) = moves.pop()
        {
            self.restore(moves, moment);
        }
    }

    fn restore(self, moves: Moves, moment: usize) {
        let (Some((forked_at, _)), Some((_, script))) = (moves.first(), moves.last()) else { return };
        let branch = self.lab.restore_fork(Moment(*forked_at), script, Moment(moment));
        self.restored.set_value(branch.map(|branch| (branch, moves)));
    }

    fn moves(self, branch: BranchId) -> Moves {
        if let Some((_, moves)) = self.restored.read_value().as_ref().filter(|(restored, _)| *restored == branch) {
            return moves.clone();
        }
        let Some((parent, moment)) = self.lab.parent_of(branch) else { return Vec::new() };
        let mut moves = self.moves(parent);
        moves.push((moment, self.lab.run_of(branch).script().to_string()));
        moves
    }
}
