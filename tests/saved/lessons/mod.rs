//! Saved lessons open with all their content, from files and from links.

use kafka_lab::timeline::EVENTS_MOST;
use kafka_lab_content::lesson::{Document, Runs};

use super::{address, outline, sample};

#[test]
fn lessons_have_their_steps_questions_and_challenges() {
    for name in ["failover", "recorded", "quoted-event"] {
        let document = Document::from_file(&sample(&format!("lessons/{name}.lesson.txt"))).unwrap();
        let scene = document.compile(&mut Runs::at_most(EVENTS_MOST)).unwrap();
        assert_eq!(outline::of_lesson(&scene), sample(&format!("lessons/{name}.outline.txt")));
    }
    let document = Document::from_slug(address("lesson").trim_start_matches("#/")).unwrap();
    assert_eq!(document.0, sample("lessons/failover.lesson.txt"));
}
