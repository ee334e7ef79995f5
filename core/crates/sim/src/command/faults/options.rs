//! Reference rows for `fault`.

use crate::command::reference::DefaultValue::{Described, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::{option, untitled};

pub(crate) const FAULT: OptionSet = untitled(&[
    option("api", Described("any"), "The kind of request.").with_values("Kafka's name for it, such as `Produce`"),
    option("client.id", Described("any"), "Its sender, which needn't exist yet."),
    option("topic", Described("any"), "A topic that the request names."),
    option("group", Described("any"), "A group that the request names. A `Fetch` names none."),
    option("transactional.id", Described("any"), "The transactional id that the request names."),
    option("nth", Value(|| "1".into()), "Which of the matching requests the rule acts on."),
    option("on", Described("`request`"), "Whether it acts before or after the broker has handled the request."),
    option("ms", Described("needed with `delay`"), "The length of the delay."),
    option("error", Described("needed with `fail`"), "The error in the response.")
        .with_values("one that Kafka returns for this `api`"),
    option("commands", Described("needed with `run`"), "Script lines, separated by `;`."),
]);
