//! What opens the course: programs that all talk to each other, and the same programs with a log in the middle. The
//! learner sets how many there are; the picture is counted out from that.

use leptos::prelude::*;

use web_drawing::paint::element::number;
use web_platform::words::wires as words;
use web_playback::player::words::programs;

const WIDTH: f64 = 640.0;
const HEIGHT: f64 = 480.0;
/// Where the programs stand, and between them the log.
const WRITERS_X: f64 = 134.0;
const READERS_X: f64 = WIDTH - WRITERS_X;
const LOG: (f64, f64) = (WIDTH / 2.0 - 72.0, WIDTH / 2.0 + 72.0);
const MOST: u8 = 9;
const BODY_WIDTH: f64 = 132.0;

#[component]
pub(crate) fn Wires(button: String) -> impl IntoView {
    let (writers, readers) = (RwSignal::new(5_u8), RwSignal::new(6_u8));
    let has_log = RwSignal::new(false);
    let connections = move || {
        let (writers, readers) = (u32::from(writers.get()), u32::from(readers.get()));
        if has_log.get() { writers + readers } else { writers * readers }
    };
    let told = move || match (connections(), has_log.get()) {
        (1, _) => words::ONE.to_owned(),
        (count, true) => format!("{count}{}", words::WITH_LOG),
        (count, false) => format!("{count}{}", words::WITHOUT_LOG),
    };
    view! {
        <section class="stage-column hook" aria-label=words::LABEL>
            <div class="hook-controls">
                <Count label=words::WRITERS count=writers/>
                <Count label=words::READERS count=readers/>
                <button class="button primary hook-demo" type="button"
                    on:click=move |_| has_log.update(|has| *has = !*has)>
                    {move || if has_log.get() { words::TAKE_OUT.to_owned() } else { button.clone() }}
                </button>
            </div>
            <p class="hook-outcome" role="status">{move || told()}</p>
            <svg class="wires" viewBox=format!("0 0 {} {}", number(WIDTH), number(HEIGHT)) aria-hidden="true">
                {move || picture(writers.get(), readers.get(), has_log.get())}
            </svg>
        </section>
    }
}

/// How many programs of a kind there are.
#[component]
fn Count(label: &'static str, count: RwSignal<u8>) -> impl IntoView {
    let typed = move |event| {
        if let Ok(number) = event_target_value(&event).parse::<u8>() {
            count.set(number.clamp(1, MOST));
        }
    };
    view! {
        <label class="hook-key">
            {label}
            <input type="range" min="1" max=MOST.to_string() prop:value=move || count.get().to_string()
                on:input=typed/>
            <span class="data">{move || count.get()}</span>
        </label>
    }
}

fn picture(writers: u8, readers: u8, has_log: bool) -> AnyView {
    let [left, right] = [writers, readers].map(places);
    let wire = |from: (f64, f64), to: (f64, f64)| {
        view! { <line x1=number(from.0) y1=number(from.1) x2=number(to.0) y2=number(to.1)/> }
    };
    let middle = HEIGHT / 2.0;
    let wires: Vec<_> = if has_log {
        let written = left.iter().map(|y| wire((WRITERS_X, *y), (LOG.0, middle)));
        written.chain(right.iter().map(|y| wire((LOG.1, middle), (READERS_X, *y)))).collect()
    } else {
        let to_all = |from: &f64| {
            let from = *from;
            right.iter().map(move |to| wire((WRITERS_X, from), (READERS_X, *to))).collect::<Vec<_>>()
        };
        left.iter().flat_map(to_all).collect()
    };
    let bodies = |x: f64, places: &[f64], names: [&'static str; 9]| {
        let body = |(y, name): (&f64, &'static str)| {
            view! {
                <rect x=number(x) y=number(y - 22.0) width=number(BODY_WIDTH) height="44" rx="5"/>
                <text x=number(x + BODY_WIDTH / 2.0) y=number(*y)>{name}</text>
            }
        };
        places.iter().zip(names).map(body).collect_view()
    };
    let log = has_log.then(|| {
        let cells = [12.0, 43.0, 74.0, 105.0].map(|x| {
            let (x, y) = (number(LOG.0 + x), number(middle - 4.0));
            view! { <rect class="wires-record" x=x y=y width="27" height="34" rx="2"/> }
        });
        view! {
            <g class="wires-log">
                <rect x=number(LOG.0) y=number(middle - 42.0) width=number(LOG.1 - LOG.0) height="84" rx="5"/>
                <text x=number(WIDTH / 2.0) y=number(middle - 23.0)>{programs::LOG}</text>
                {cells.into_iter().collect_view()}
            </g>
        }
    });
    view! {
        <g class="wires-lines">{wires}</g>
        <g class="wires-writer">{bodies(WRITERS_X - BODY_WIDTH, &left, programs::WRITERS)}</g>
        <g class="wires-reader">{bodies(READERS_X, &right, programs::READERS)}</g>
        {log}
    }
    .into_any()
}

/// Heights of so many programs under each other, the same distance apart.
fn places(count: u8) -> Vec<f64> {
    let apart = HEIGHT / f64::from(count);
    (0..count).map(|place| apart * (f64::from(place) + 0.5)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn programs_stand_in_the_picture_the_same_distance_apart() {
        assert_eq!(places(1), [240.0]);
        assert_eq!(places(3), [80.0, 240.0, 400.0]);
    }
}
