//! The form for one challenge: its task, its goals and its solution.

use kafka_lab_analysis::goal::Sight;
use kafka_lab_content::lesson::{Challenge, GoalLine};
use leptos::prelude::*;

use super::editor::Editor;
use super::fields::{Choice, Kind, button, menu, text_field};
use super::quantities::{Offer, offers};
use super::words;
use web_platform::content::ChallengeText;
use web_platform::focus::catch_focus;

#[derive(Clone, Copy)]
struct Form {
    editor: Editor,
    id: StoredValue<String>,
    challenge: Memo<Challenge>,
    offers: Memo<Vec<Offer>>,
}

impl Form {
    fn type_in(self, change: &dyn Fn(&mut Challenge)) {
        self.editor.type_in(&|lesson| lesson.update_challenge(&self.id.get_value(), change));
    }
}

/// What the solution does to each quantity.
pub(super) fn goal_offers(editor: Editor, solved_script: &str) -> Result<Vec<Offer>, String> {
    let run = editor.play(solved_script)?;
    let start = run.moment_of_mark(ChallengeText::HERE).unwrap_or_default();
    Ok(offers(&Sight::new(&run, start), &Sight::new(&run, run.len())))
}

/// Adds the first offer that isn't a goal yet.
pub(super) fn add_goal(challenge: &mut Challenge, offers: &[Offer]) {
    add_first_new(challenge, offers.iter());
    require_traffic(challenge, offers);
}

/// Any lag drains once the producers have crashed, so a goal about lag comes with one that keeps them sending.
fn require_traffic(challenge: &mut Challenge, offers: &[Offer]) {
    if challenge.goals.iter().any(|goal| goal.condition.starts_with("group-lag ")) {
        add_first_new(challenge, offers.iter().filter(|offer| offer.choice.value == "senders" && offer.answer != "0"));
    }
}

fn add_first_new<'a>(challenge: &mut Challenge, mut offers: impl Iterator<Item = &'a Offer>) {
    let is_new = |offer: &&Offer| challenge.goals.iter().all(|goal| split(&goal.condition)[0] != offer.choice.value);
    let condition = offers.find(is_new).map(|offer| offer.goal.clone());
    challenge.goals.extend(condition.map(|condition| GoalLine { condition, ..GoalLine::default() }));
}

pub(super) fn challenge_form(editor: Editor, id: StoredValue<String>) -> AnyView {
    let [challenge, checked] = [editor.document, editor.checked].map(|lesson| {
        Memo::new(move |_| {
            lesson.read().challenges().into_iter().find(|it| it.prose.id == id.get_value()).unwrap_or_default()
        })
    });
    let script = Memo::new(move |_| checked.read().solved_script());
    let offers = Memo::new(move |_| goal_offers(editor, &script.get()).unwrap_or_default());
    let form = Form { editor, id, challenge, offers };
    let field = move |kind, caption, part: fn(&mut Challenge) -> &mut String| {
        let set = Callback::new(move |text: String| form.type_in(&|challenge| part(challenge).clone_from(&text)));
        text_field(kind, caption, Signal::derive(move || part(&mut challenge.get()).clone()), set)
    };
    let add = move || form.type_in(&|challenge| add_goal(challenge, &offers.get_untracked()));
    view! {
        {field(Kind::Line, words::STEP_HEADING, |it| &mut it.prose.title)}
        {field(Kind::Paragraphs, words::TASK, |it| &mut it.prose.text)}
        <For each=move || 0..challenge.read().goals.len() key=|index| *index let:index>{goal_form(form, index)}</For>
        {button("button author-add-goal", words::ADD_GOAL, add)}
        {field(Kind::Paragraphs, words::HINTS, |it| &mut it.prose.after)}
        {field(Kind::Line, words::ONCE_SOLVED, |it| &mut it.told)}
        {field(Kind::Commands, words::SOLUTION, |it| &mut it.solution)}
        <details>
            <summary>{words::STARTING_POINT}</summary>
            {field(Kind::Commands, words::SETUP, |it| &mut it.script)}
        </details>
    }
    .into_any()
}

fn goal_form(form: Form, index: usize) -> AnyView {
    let goal = Memo::new(move |_| form.challenge.read().goals.get(index).cloned().unwrap_or_default());
    let change =
        move |change: &dyn Fn(&mut GoalLine)| form.type_in(&|it| it.goals.get_mut(index).into_iter().for_each(change));
    let part = move |at: usize| Signal::derive(move || split(&goal.read().condition)[at].to_owned());
    let set_part = move |at: usize| {
        Callback::new(move |text: String| {
            change(&|goal| {
                let mut parts = split(&goal.condition);
                parts[at] = text.trim();
                goal.condition = parts.join(" ");
            });
        })
    };
    let set_subject = Callback::new(move |subject: String| {
        if let Some(offer) = form.offers.get_untracked().into_iter().find(|offer| offer.choice.value == subject) {
            change(&|goal| goal.condition.clone_from(&offer.goal));
            form.type_in(&|challenge| require_traffic(challenge, &form.offers.get_untracked()));
        }
    });
    let subjects = Memo::new(move |_| form.offers.get().into_iter().map(|offer| offer.choice).collect());
    let signs = Memo::new(|_| words::COMPARISONS.map(|(sign, label)| Choice::new(sign, label)).into());
    let set_wording = Callback::new(move |text: String| change(&|goal| goal.says.clone_from(&text)));
    let remove = move || {
        form.type_in(&|it| _ = (index < it.goals.len()).then(|| it.goals.remove(index)));
        catch_focus(".author-add-goal");
    };
    view! {
        <fieldset class="author-goal">
            <legend>{format!("{} {}", words::GOAL, index + 1)}</legend>
            {menu(words::MEASURE, subjects, part(0), set_subject)}
            <div class="author-row">
                {menu(words::MUST_BE, signs, part(1), set_part(1))}
                {text_field(Kind::Line, words::VALUE, part(2), set_part(2))}
                {button("button-plain", words::REMOVE_GOAL, remove)}
            </div>
            {text_field(Kind::Line, words::WORDING, Signal::derive(move || goal.get().says), set_wording)}
        </fieldset>
    }
    .into_any()
}

/// A condition's quantity, sign and value.
fn split(condition: &str) -> [&str; 3] {
    let split_at = |(sign, _)| condition.split_once(&format!(" {sign} ")).map(|(left, right)| [left, sign, right]);
    words::COMPARISONS.into_iter().find_map(split_at).unwrap_or([condition, "", ""])
}

#[cfg(test)]
mod tests {
    use kafka_lab_analysis::goal::Goal;
    use kafka_lab_content::lesson::Runs;

    use super::*;
    use web_sandbox::words::STARTS;

    #[test]
    fn crashing_clients_does_not_reach_a_suggested_lag_goal() {
        let after = |commands: &str| {
            let script = format!("{}wait 5s\nwork billing-1 ms=500\n{commands}\nwait 15s", STARTS[0].script);
            let run = Runs::default().play(&script).unwrap();
            Sight::new(&run, run.len())
        };
        let (start, solved, mut challenge) = (after(""), after("work billing-1 ms=0"), Challenge::default());
        let mut offers = offers(&start, &solved);
        offers.sort_by_key(|offer| offer.choice.value != "group-lag billing");
        add_goal(&mut challenge, &offers);
        let conditions: Vec<_> = challenge.goals.into_iter().map(|goal| goal.condition).collect();
        let goal = Goal::parse_with_names(&conditions, start.world.names()).unwrap();
        assert!(goal.is_reached(&start, &solved));
        for commands in ["crash checkout", "crash billing-1\ncrash billing-2"] {
            assert!(!goal.is_reached(&start, &after(commands)), "{commands}");
        }
    }
}
