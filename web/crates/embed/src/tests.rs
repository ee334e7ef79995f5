//! What an address and a message ask for, understood or not.

use leptos::serde_json::{self, Value as Json, json};

use super::address::{follow_link, page_route};
use super::attempt::{Bookmark, SavedAttempt};
use super::message::{Given, Load, Order, Place, is_ours, not_ours, read};
use super::options::{Options, Panels, Theme};
use super::platform::{H5p, H5pMessage};
use super::received::{Received, Value};
use super::report::{Message, Misunderstanding, Progress, Ready, Report, State};
use super::seen::Seen;
use web_platform::course::SceneId;
use web_platform::progress::Attempt;
use web_platform::route::{EmbedTarget, Route};
use web_widgets::share::embed_spec::EmbedSpec;

fn options(query: &str) -> (Options, Vec<String>) {
    let Route::Embed { query, .. } = Route::parse(&format!("#/embed/v1/tracer{query}")) else { panic!("{query}") };
    let (options, problems) = Options::of(&query);
    (options, problems.iter().map(|problem| format!("{}: {problem}", problem.place)).collect())
}

#[test]
fn an_address_says_what_is_shown_and_how() {
    assert_eq!(options(""), (Options::default(), Vec::new()));
    let (options, problems) = options(
        "?beat=pull&theme=dark&panels=prose,drawer&controls=0&autoplay=1&lang=en-GB&text=1.2\
         &origin=https%3A%2F%2Fcourse.example%3A8443&at=12&run=1.x\
         &only=1&fit=1&storage=0&attempt=&pass=0.5&activity=urn:course:",
    );
    let all = Options {
        experiments: false,
        beat: Some("pull".to_owned()),
        theme: Theme::Dark,
        panels: Panels { prose: true, drawer: true },
        controls: false,
        autoplay: true,
        other_language: None,
        text_percent: 120,
        origin: Some("https://course.example:8443".to_owned()),
        run: Some("1.x".to_owned()),
        at: Some(kafka_lab_play::link::Place::Events(12)),
        only: true,
        fit: true,
        storage: false,
        attempt: Some(String::new()),
        pass_percent: 50,
        activity: "urn:course:".to_owned(),
        ..Options::default()
    };
    assert_eq!((options, problems), (all, Vec::new()));
}

#[test]
fn a_figure_is_one_step_without_panels_controls_or_storage() {
    let (figure, problems) = options("?figure=1&beat=build&panels=prose&autoplay=1&attempt=x&names=p1%3Dtaxi");
    assert_eq!((figure.panels, figure.staging.names.as_str(), problems), (Panels::default(), "p1=taxi", Vec::new()));
    assert!(figure.only && figure.fit && !figure.controls && !figure.autoplay && !figure.storage);
    assert_eq!(figure.attempt, None);
}

#[test]
fn what_an_address_does_not_mean_is_a_problem_and_the_rest_holds() {
    let (read, problems) =
        options("?theme=neon&panels=prose,ads&controls=yes&text=huge&origin=javascript:1&at=x&colour=red&autoplay=1");
    assert_eq!((read.theme, read.panels.prose, read.controls, read.autoplay), (Theme::Auto, true, true, true));
    assert_eq!(
        problems,
        [
            "?theme: found `neon`; expected one of light, dark, auto",
            "?panels: found `prose,ads`; expected one of prose, drawer",
            "?controls: found `yes`; expected one of 0, 1",
            "?text: found `huge`; expected a number from 0.8 to 1.6",
            "?origin: found `javascript:1`; expected an origin, such as https://course.example",
            "?at: found `x`; expected a whole number from 0 to 4294967295",
            "?colour: no such name; \
             expected one of beat, theme, panels, controls, autoplay, lang, text, origin, run, at, \
             brief, design, surprise, params, only, fit, storage, attempt, pass, activity, experiments, \
             figure, script, view, partition, hide, names, from, to, colors",
        ]
    );
}

#[test]
fn the_size_of_text_keeps_its_bounds_and_another_language_is_noted() {
    let percent = |query| options(query).0.text_percent;
    assert_eq!(
        (percent("?text=9"), percent("?text=0.1"), percent("?text=1.255"), percent("?text=1")),
        (160, 80, 125, 100)
    );
    assert_eq!(options("?lang=fr").0.other_language.as_deref(), Some("fr"));
    assert_eq!(options("?lang=EN").0.other_language, None);
}

/// A message of ours with these fields, as another window sends it.
fn message(said: Json) -> Received {
    let mut message = json!({ "ns": "kafka-lab", "v": 1, "id": 7 });
    if let (Json::Object(all), Json::Object(said)) = (&mut message, said) {
        all.extend(said);
    }
    received(message)
}

fn received(message: Json) -> Received {
    serde_json::from_value(message).unwrap_or_default()
}

fn heard(said: Json) -> (Option<Order>, Vec<String>) {
    let heard = read(&message(said));
    assert_eq!(heard.id, Value::Number(7.0));
    (heard.order, heard.problems.iter().map(|problem| format!("{}: {problem}", problem.place)).collect())
}

#[test]
fn every_order_is_understood() {
    assert_eq!(heard(json!({ "type": "play" })), (Some(Order::Play), vec![]));
    assert_eq!(heard(json!({ "type": "pause" })), (Some(Order::Pause), vec![]));
    let seek = heard(json!({ "type": "seek", "moment": 12 }));
    assert_eq!(seek, (Some(Order::Seek(Place::Moment(12))), vec![]));
    let seek = heard(json!({ "type": "seek", "beat": "pull" }));
    assert_eq!(seek, (Some(Order::Seek(Place::Beat("pull".into()))), vec![]));
    let theme = heard(json!({ "type": "theme", "theme": "dark" }));
    assert_eq!(theme, (Some(Order::Theme(Theme::Dark, None)), vec![]));
    let load = heard(json!({ "type": "load", "scene": "tracer", "script": "send p1 a=1" }));
    let given = Some(Given::Script("send p1 a=1".into()));
    assert_eq!(
        load,
        (Some(Order::Load(Load { scene: Some(EmbedTarget::Scene(SceneId::TRACER)), beat: None, given })), vec![])
    );
}

#[test]
fn what_is_not_understood_is_named_and_what_is_left_is_done() {
    let (order, problems) = heard(json!({ "type": "load", "beat": "pull", "colour": "red" }));
    assert_eq!(order, Some(Order::Load(Load { beat: Some("pull".into()), ..Load::default() })));
    assert_eq!(problems, ["load.colour: no such name; expected one of scene, beat, script, run"]);
    let cases = [
        (json!({ "type": "jump" }), "type: found `jump`; expected one of load, play, pause, seek, theme, fit, ack, do"),
        (json!({}), "type: found nothing; expected one of load, play, pause, seek, theme, fit, ack, do"),
        (
            json!({ "type": "seek", "moment": 1.5 }),
            "seek.moment: found `1.5`; expected a whole number from 0 to 4294967295",
        ),
        (json!({ "type": "seek" }), "seek: found nothing; expected either moment or beat"),
        (json!({ "type": "theme" }), "theme.theme: found nothing; expected one of light, dark, auto"),
        (json!({ "type": "load", "script": "a", "run": "b" }), "load: found `both`; expected either script or run"),
        (json!({ "type": "load", "beat": true }), "load.beat: found `true`; expected a string"),
    ];
    for (said, problem) in cases {
        assert_eq!(heard(said), (None, vec![problem.to_owned()]));
    }
    let nowhere = heard(json!({ "type": "load", "scene": "99", "beat": "pull" }));
    assert!(nowhere.0.is_none() && nowhere.1[0].starts_with("load.scene: found `99`; expected one of "), "{nowhere:?}");
}

#[test]
fn another_version_is_not_guessed_at_and_what_is_not_ours_is_left_alone() {
    let other = received(json!({ "ns": "kafka-lab", "v": 2, "type": "play" }));
    let heard = read(&other);
    assert_eq!((heard.order, heard.problems.len()), (None, 1));
    assert!(is_ours(&other));
    for foreign in [json!(null), json!("kafka-lab"), json!({ "ns": "other" }), json!([])] {
        assert!(!is_ours(&received(foreign.clone())), "{foreign}");
    }
}

#[test]
fn a_message_is_flat_and_what_is_not_does_not_spoil_the_rest() {
    let said = json!({ "ns": "kafka-lab", "v": 1, "id": { "of": [1] }, "type": "seek", "moment": 3, "beat": ["a"] });
    let heard = read(&received(said));
    assert_eq!((heard.id, heard.order), (Value::Nothing, Some(Order::Seek(Place::Moment(3)))));
}

#[test]
fn a_step_is_seen_when_the_stage_stood_in_it_and_the_last_when_its_end_was_shown() {
    let mut seen = Seen::none_of(vec![4, 10, 10, 20]);
    seen.note(4, false);
    assert_eq!((seen.count(), seen.at(3), seen.at(4), seen.at(20)), (0, None, Some(0), Some(2)));
    seen.note(10, false);
    assert_eq!(seen.count(), 0, "a leap over a step is not a look at it");
    seen.note(6, false);
    assert_eq!(seen.count(), 1);
    let mut played = Seen::none_of(vec![4, 10, 20]);
    for moment in [4, 5, 15] {
        played.note(moment, true);
    }
    assert_eq!(played.count(), 1);
    played.note(20, true);
    assert_eq!(played.count(), 2);
}

#[test]
fn success_depends_on_the_pass_mark_and_needs_a_question() {
    let progress = Progress { beats: 2, seen: 2, questions: 4, answered: 4, right: 3 };
    let result = |progress: Progress, pass| serde_json::to_value(progress.grade().outcome(pass)).unwrap();
    assert_eq!(result(progress, 75)["score"]["scaled"], 0.75);
    assert_eq!([75, 76].map(|pass| result(progress, pass)["success"].clone()), [true, false]);
    assert_eq!(result(Progress { questions: 0, answered: 0, right: 0, ..progress }, 70), json!({ "completion": true }));
    assert!(!Progress { answered: 3, ..progress }.grade().passes(0));
    assert_eq!(options("?pass=70&activity=kafka").1.len(), 2);
}

#[test]
fn every_embeddable_page_survives_the_trip_through_a_frame_address() {
    let pages = "04 04/shrink 09/payments?brief=b&design=d sandbox sandbox?live=a.b&ms=5 sandbox?run=r incidents \
                 incidents/buffer-full checker?acks=all&min.insync.replicas=1 segments?example=torn";
    for page in pages.split(' ').map(|page| Route::parse(&format!("#/{page}"))) {
        let frame = Route::parse(&EmbedSpec::of(&page).unwrap().height(500).preview().route().to_string());
        assert_eq!((page_route(&frame), Options::of(frame.query().unwrap()).1), (page, Vec::new()));
    }
    assert_eq!(EmbedSpec::of(&Route::Front), None);
    assert!(include_str!("../../../embed/frame.js").contains(EmbedSpec::SANDBOX));
}

#[test]
fn links_stay_within_what_the_host_embedded() {
    let follow = |from: &str, to| {
        follow_link(&Route::parse(&format!("#/embed/v1/{from}")), &Route::parse(to)).map(|route| route.to_string())
    };
    assert_eq!(follow("04?at=3&theme=dark", "#/04/told").unwrap(), "#/embed/v1/04?theme=dark&beat=told");
    assert_eq!(follow("04", "#/sandbox?run=r").unwrap(), "#/embed/v1/04?visit=run%3Dr");
    for (from, to) in [("04", "#/05"), ("04?beat=back&only=1", "#/04/told"), ("04?beat=build", "#/04/told")] {
        assert_eq!(follow(from, to), None, "{from}");
    }
}

#[test]
fn a_version_1_attempt_round_trips_and_damage_is_refused() {
    let (scene, text) = (SceneId::from_slug("04").unwrap(), "1;04;told;110;f,c:build,w:a:-1,r:b:4,s:c,w:d:2:1;");
    let mut saved = SavedAttempt::decode(text, scene).unwrap();
    assert_eq!(saved.bookmark, Bookmark { step: "told".to_owned(), seen: vec![true, true, false] });
    let answers = Attempt::parse("1 finished solved:build wrong:a:-1 right:b:4 shown:c wrong:d:2:1");
    assert_eq!(Some(&saved.answers), answers.as_ref());
    saved.work = vec![("part.04".into(), "fn f() {\n  \"é;\"\n}".into()), ("part.04.note".into(), String::new())];
    let full = saved.encode();
    assert_eq!(SavedAttempt::decode(&full, scene).as_ref(), Some(&saved));
    assert_eq!(saved.clone().compact().encode(), text);
    saved.work[0].0 = "part.04a".to_owned();
    for bad in [&text[..20], &full[..full.len() - 9], "2;04;;;;", "1;05;;;;", "1;04;;;x:a;", &saved.encode()] {
        assert_eq!(SavedAttempt::decode(bad, scene), None, "{bad}");
    }
}

#[test]
fn what_is_told_has_the_shape_of_version_1() {
    let sent = |report| serde_json::to_value(Message::new(3, &report)).expect("a message is data");
    let scene = "tracer".to_owned();
    let state = State { scene, beat: None, moment: 2, end: 9, playing: true, forked: false, figure: None };
    assert_eq!(
        sent(Report::State(state)),
        json!({
            "ns": "kafka-lab", "v": 1, "id": 3, "type": "state",
            "scene": "tracer", "beat": null, "moment": 2, "end": 9, "playing": true, "forked": false,
        })
    );
    assert_eq!(
        sent(Report::Ready(Ready { beats: vec!["pull".to_owned()], end: 9, ..Ready::new("tracer", "A") })),
        json!({
            "ns": "kafka-lab", "v": 1, "id": 3, "type": "ready",
            "scene": "tracer", "title": "A", "beats": ["pull"], "practice": [], "opener": false, "end": 9,
        })
    );
    let error = Misunderstanding::of(&not_ours(), &Value::Text("mine".to_owned()));
    let message = not_ours().to_string();
    assert_eq!(
        sent(Report::Error(error)),
        json!({
            "ns": "kafka-lab", "v": 1, "id": 3, "type": "error",
            "message": message, "place": "ns", "answers": "mine",
        })
    );
    let prepare = H5pMessage::from(H5p::PrepareResize { scroll_height: 8.0, client_height: 8.0 });
    assert_eq!(
        serde_json::to_value(prepare).expect("a message is data"),
        json!({ "context": "h5p", "action": "prepareResize", "scrollHeight": 8.0, "clientHeight": 8.0 })
    );
    assert_eq!(
        serde_json::to_value(H5pMessage::from(H5p::Hello)).expect("a message is data"),
        json!({ "context": "h5p", "action": "hello" })
    );
}
