//! Draws a script's close-ups at its marks, as pages for a browser, and prints what they say:
//! `cargo run -p kafka-lab-web-drawing --example close_up_pictures -- SCRIPT FOLDER MARK:VIEW:PARTITION…`
#![allow(missing_docs, reason = "a program")]

use std::error::Error;
use std::path::Path;
use std::sync::Arc;
use std::{env, fs};

use kafka_lab_content::picture::View;
use kafka_lab_sim::command::read_partition;
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_view::close_up::CloseUp;
use web_drawing::pictures::close_up::picture;

const VIEWS: [View; 10] = [
    View::Queue,
    View::Tiers,
    View::Zones,
    View::Batches,
    View::Route,
    View::Cache,
    View::Quorum,
    View::Rebalance,
    View::Fences,
    View::Counts,
];

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [script, folder, stops @ ..] = &arguments[..] else { return Err("needs a script and a folder".into()) };
    let run = Arc::new(Scenario::parse(&fs::read_to_string(script)?).scenario.play());
    let mut close_ups = Vec::new();
    for stop in stops {
        let [mark, view, partition] = stop.split(':').collect::<Vec<_>>()[..] else { return Err(stop.as_str().into()) };
        let view = VIEWS.into_iter().find(|it| format!("{it:?}").eq_ignore_ascii_case(view));
        let (kind, moment) = (view.and_then(View::close_up).ok_or("no such view")?, run.moment_of_mark(mark));
        let close_up = CloseUp::at(kind, &run, moment.unwrap_or(run.len()), read_partition(partition));
        println!("== {mark}\n{}\n{}", close_up.describe(), close_up.caption);
        close_ups.push(close_up);
    }
    let sheets = ["tokens.css", "fonts.css", "bodies.css", "stage.css"].map(|name| Path::new("web/style").join(name));
    let style = sheets.iter().map(fs::read_to_string).collect::<Result<String, _>>()?;
    fs::create_dir_all(folder)?;
    for size in [(390.0, None), (920.0, Some(620.0))] {
        let stages = close_ups.iter().map(|it| format!("<div class=\"stage\">{}</div>", picture(it, size)));
        let page = format!(
            "<!doctype html><meta charset=\"utf-8\"><style>{style}body{{background:var(--stage)}}\
             .stage{{display:inline-block;vertical-align:top;width:{}px}}svg{{width:100%;height:auto}}</style><body>{}",
            size.0,
            stages.collect::<String>()
        );
        fs::write(Path::new(folder).join(format!("{}.html", size.0)), page)?;
    }
    Ok(())
}
