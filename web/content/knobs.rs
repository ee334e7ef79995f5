//! The words of a step that is rerun with other settings.

pub(crate) const HINT: &str = "Turn a knob, here or in the picture, to rerun this step:";
pub(crate) const CHOOSE: &str = "Rerun this step with:";
pub(crate) const ANSWER_FIRST: &str = "Answer this step's question first. Then you can rerun it with another value.";
pub(crate) const TEXT_DIFFERS: &str = "The text above describes the lesson's settings, not yours.";
pub(crate) const CAPPED: &str = " Kafka caps the minimum at the number of replicas.";
pub(crate) const IN_LESSON: &str = "In the lesson: ";
pub(crate) const RESET: &str = "Reset the knobs";

pub(crate) fn of_first_producer(setting: &str) -> String {
    format!("checkout's {setting}")
}

pub(crate) fn rerun_with(settings: &[String]) -> String {
    format!("This step with {}", settings.join(", "))
}
