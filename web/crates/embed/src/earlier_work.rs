//! Offers to bring in what the reader has done on the lab's own pages. The embedding site can then read it.

use leptos::prelude::*;

use super::attempt::{Bookmark, work_key};
use super::words;
use web_platform::course::SceneId;
use web_platform::designs::{self, flat};
use web_platform::embedder::Embedder;
use web_platform::parts::Store;
use web_platform::progress::Progress;
use web_platform::progress_file::ProgressFile;
use web_platform::storage::{Keep, checksum};

/// What a frame keeps work for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Lesson(SceneId),
    Brief(String),
    Drill(String),
    OpeningDay,
}

impl Subject {
    /// Whether this name in the storage has its code, its design or its place.
    fn owns(&self, name: &str) -> bool {
        match self {
            Subject::Lesson(scene) => name == work_key(*scene) || name == Bookmark::key(*scene),
            Subject::Brief(brief) => {
                designs::without_id(name) == designs::key(brief) || name == flat::best_score_key(brief)
            }
            Subject::Drill(_) => false,
            Subject::OpeningDay => name.starts_with("part.") || name.starts_with("survived"),
        }
    }

    /// Its answers and results as text, which is empty if there are none.
    fn results(&self, progress: Progress) -> String {
        match self {
            Subject::Lesson(scene) if progress.is_started(*scene) => progress.attempt(*scene).to_string(),
            Subject::Brief(brief) if progress.is_solved(SceneId::CANVAS, brief) => brief.clone(),
            Subject::Drill(drill) if progress.is_drill_solved(drill) => drill.clone(),
            _ => String::new(),
        }
    }

    fn copy_results(&self, from: Progress, to: Progress) {
        match self {
            _ if self.results(from).is_empty() => {}
            Subject::Lesson(scene) => to.set_attempt(*scene, &to.attempt(*scene).extended(&from.attempt(*scene))),
            Subject::Brief(brief) => to.solve(SceneId::CANVAS, brief),
            Subject::Drill(drill) => to.solve_drill(drill),
            Subject::OpeningDay => {}
        }
    }

    /// Where the frame remembers which earlier work the reader has been asked about.
    fn key(&self) -> String {
        let name = match self {
            Subject::Lesson(scene) => scene.edition(),
            Subject::Brief(name) | Subject::Drill(name) => name,
            Subject::OpeningDay => "opening-day",
        };
        format!("earlier-work.{name}")
    }
}

/// A handle that is copied freely and put in context.
#[derive(Clone, Copy, Default)]
pub(super) struct EarlierWork {
    subject: RwSignal<Option<Subject>>,
    /// The page has to be built again, from the storage.
    pub(super) brought_in: Trigger,
}

impl EarlierWork {
    /// Looks for earlier work on this subject, for as long as the calling component lives.
    pub(super) fn offer(subject: Subject) {
        let Some(earlier) = use_context::<EarlierWork>() else { return };
        earlier.subject.set(Some(subject));
        on_cleanup(move || _ = earlier.subject.try_set(None));
    }

    pub(super) fn view(self) -> impl IntoView {
        let (keep, progress) = (Keep::use_context(), Progress::use_context());
        move || {
            let subject = self.subject.get().filter(|_| !keep.is_detached())?;
            let Embedder::Site(site) = keep.embedder() else { return None };
            untrack(|| self.bar(subject, &site, keep, progress))
        }
    }

    fn bar(self, subject: Subject, site: &str, keep: Keep, progress: Progress) -> Option<AnyView> {
        let own_keep = Keep::open(Embedder::Lab);
        web_platform::migration::migrate(own_keep);
        let (own_progress, work) =
            (Progress::new(own_keep), ProgressFile::of(own_keep).only(|name| subject.owns(name)));
        let results = subject.results(own_progress);
        let (key, revision) = (subject.key(), checksum(&format!("{results}{}", work.encode())));
        if work.is_empty() && results.is_empty() || keep.read(&key).as_ref() == Some(&revision) {
            return None;
        }
        let close = Callback::new(move |()| {
            keep.write(&key, &revision);
            self.subject.set(None);
            web_platform::focus::focus_heading_soon();
        });
        let bring_in = move |_| {
            let merged = ProgressFile::of(keep).merge(&work);
            merged.work.store(keep);
            // It passed in this browser.
            for (part, code) in merged.unproven {
                Store::on(keep).update(part, |saved| saved.passed = Some(code));
            }
            subject.copy_results(own_progress, progress);
            close.run(());
            self.brought_in.notify();
        };
        let bar = view! {
            <p class="embed-bar earlier-work">
                <span>{words::earlier_work(site)}</span>
                <button class="button" type="button" on:click=bring_in>{words::BRING_IN}</button>
                <button class="button-plain" type="button" on:click=move |_| close.run(())>{words::LEAVE_OUT}</button>
            </p>
        };
        Some(bar.into_any())
    }
}
