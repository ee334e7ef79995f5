//! The results as headings and tables.

use kafka_lab_content::conformance::{
    ClientResult, Compared, Counts, Difference, FILE, Led, RandomScripts, Results, Stories, Story,
};
use leptos::prelude::*;
use std::sync::Arc;

use super::words;
use web_platform::content::with_file;
use web_platform::links::href;
use web_platform::lists::unique;
use web_platform::route::{Query, Route};

#[component]
pub(super) fn Page() -> impl IntoView {
    with_file(FILE, |results: Arc<Results>| {
        view! {
            <StoriesPart stories=results.stories.clone()/>
            <RandomPart random=results.random.clone()/>
            <ClientsPart clients=results.clients.clone()/>
            {results.counts.iter().cloned().map(|counts| view! { <CountsPart counts/> }).collect_view()}
        }
        .into_any()
    })
}

#[component]
fn StoriesPart(stories: Stories) -> impl IntoView {
    let Stories { kafka, date, command, played } = stories;
    let [before, middle, behind] = words::PLAYED;
    let differences: Vec<(String, Difference)> =
        played.iter().flat_map(|story| of_story(story).map(|difference| (story.says.clone(), difference))).collect();
    view! {
        <h2>{words::STORIES}</h2>
        <p>{before} {kafka} {middle} {date} {behind}</p>
        <ul class="stories">{played.into_iter().map(|story| view! { <StoryPart story/> }).collect_view()}</ul>
        <p class="note">{words::CLOCKS}</p>
        <h3>{words::DIFFERENT}</h3>
        {if differences.is_empty() {
            view! { <p>{words::NO_DIFFERENCE}</p> }.into_any()
        } else {
            view! { <Differences differences/> }.into_any()
        }}
        <Again command/>
    }
}

/// A difference is told once, however many marks have it.
fn of_story(story: &Story) -> impl Iterator<Item = Difference> {
    let all = story.marks.iter().flat_map(|mark| &mark.differences).cloned();
    unique(all, |one, other| one.fact == other.fact && one.reason == other.reason).into_iter()
}

#[component]
fn StoryPart(story: Story) -> impl IntoView {
    let agreed: u32 = story.marks.iter().map(|mark| mark.agreed).sum();
    let differ: usize = story.marks.iter().map(|mark| mark.differences.len()).sum();
    let all = usize::try_from(agreed).unwrap_or(usize::MAX).saturating_add(differ);
    let address = href(&Route::Sandbox { query: Query(vec![(kafka_lab_play::link::RUN.to_owned(), story.run)]) });
    let led = story.marks.iter().any(|mark| mark.led.is_some());
    view! {
        <li>
            <details>
                <summary>
                    <span class="story-says">{story.says}</span>
                    <span class="story-count">{agreed} " of " {all} " " {words::SAME}</span>
                </summary>
                <div class="table-wide">
                    <table>
                        <thead>
                            <tr>
                                <th scope="col">{words::AT_MARK}</th>
                                <th scope="col">{words::ANSWERS}</th>
                                {led.then(|| view! { <th scope="col">{words::NEW_LEADER}</th> })}
                            </tr>
                        </thead>
                        <tbody>{story.marks.into_iter().map(|mark| row(mark, led)).collect_view()}</tbody>
                    </table>
                </div>
                <p><a href=address>{words::OPEN}</a></p>
            </details>
        </li>
    }
}

fn row(at: Compared, led: bool) -> impl IntoView {
    let all = usize::try_from(at.agreed).unwrap_or(usize::MAX).saturating_add(at.differences.len());
    view! {
        <tr>
            <th scope="row"><code translate="no">{at.mark}</code></th>
            <td>{at.agreed} " of " {all}</td>
            {led.then(|| view! { <td>{at.led.map(told)}</td> })}
        </tr>
    }
}

fn told(led: Led) -> impl IntoView {
    let seconds = |ms: u32| format!("{}.{} s", ms / 1_000, ms % 1_000 / 100);
    view! {
        <code translate="no">{led.after}</code> ": " {seconds(led.kafka_ms)} {words::IN_LAB}
        {seconds(led.lab_ms)} {words::SECONDS_IN_LAB}
    }
}

#[component]
fn Differences(differences: Vec<(String, Difference)>) -> impl IntoView {
    let item = |(story, difference): (String, Difference)| {
        view! { <li>{story} " " <strong>{difference.fact} ": "</strong> {difference.reason}</li> }
    };
    view! { <ul>{differences.into_iter().map(item).collect_view()}</ul> }
}

#[component]
fn RandomPart(random: RandomScripts) -> impl IntoView {
    let result = words::random_result(&random);
    let RandomScripts { command, differences, .. } = random;
    view! {
        <h2>{words::RANDOM}</h2>
        <p>{words::RANDOM_METHOD}</p>
        <p>{result}</p>
        {differences.into_iter().map(|reason| view! { <p>{reason}</p> }).collect_view()}
        <p class="note">{words::RANDOM_LIMITS}</p>
        <Again command/>
    }
}

#[component]
fn ClientsPart(clients: Vec<ClientResult>) -> impl IntoView {
    let section = |ClientResult { client, result, date, command }| {
        view! {
            <h3>{client}</h3>
            <p>{format!("{result} {} {date}.", words::LAST_RUN)}</p>
            <Again command/>
        }
    };
    view! {
        <h2>{words::CLIENTS}</h2>
        <p>{words::CLIENTS_METHOD}</p>
        {clients.into_iter().map(section).collect_view()}
    }
}

#[component]
fn CountsPart(counts: Counts) -> impl IntoView {
    let words = words::KINDS.into_iter().find(|(kind, ..)| *kind == counts.kind);
    let (_, heading, says, rows) = words.unwrap_or_default();
    let about = |name: &str| words::ABOUT.into_iter().find(|(file, _)| *file == name).map(|(_, about)| about);
    let has_about = counts.rows.iter().any(|row| about(&row.name).is_some());
    view! {
        <h2>{heading}</h2>
        <p>{says}</p>
        <div class="table-wide">
            <table>
                <thead>
                    <tr>
                        <th scope="col">{rows}</th>
                        {has_about.then(|| view! { <th scope="col">{words::ASKED}</th> })}
                        <th scope="col">{words::ANSWERS}</th>
                    </tr>
                </thead>
                <tbody>
                    {counts.rows.into_iter().map(|row| view! {
                        <tr>
                            <th scope="row"><code translate="no">{row.name.clone()}</code></th>
                            {has_about.then(|| view! { <td>{about(&row.name)}</td> })}
                            <td>{row.agreed} " of " {row.of}</td>
                        </tr>
                    }).collect_view()}
                </tbody>
            </table>
        </div>
        <Again command=counts.command/>
    }
}

#[component]
fn Again(command: String) -> impl IntoView {
    view! { <p>{words::AGAIN} " " <code translate="no">{command}</code></p> }
}
