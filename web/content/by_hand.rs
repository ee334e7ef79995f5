//! The strings of decisions that are made by hand.

use kafka_lab_analysis::words::{count, duration};
use kafka_lab_model::rules::acknowledge::Acks;
use kafka_lab_model::seam::{Part, Question};
use kafka_lab_parts::round::{Answer, Board, LogEntry};

pub(super) const PICTURE: &str = "What you know";
pub(super) const ANSWER: &str = "Your answer";
pub(super) const ROUTINE: &str = "Kafka answers the routine calls…";
pub(super) const LEFT: &str = "\u{2190} Left";
pub(super) const RIGHT: &str = "Right \u{2192}";

pub const YOU: &str = "You";
pub const SHOW_ME: &str = "Show me";
pub const SKIP: &str = "Skip to the result";
pub const PLAYING: &str = "The cluster goes on with your answer…";
pub const TRY_AGAIN: &str = "Try again";
pub const NEXT: &str = "Next decision";
pub const TO_WHY: &str = "One last question";
pub const HARM: &str = "That did harm.";
pub const NO_HARM: &str = "No harm done.";
pub const WHY: &str = "Why?";
pub const PICK_REASON: &str = "Pick one of the three reasons.";
pub const RIGHT_REASON: &str = "That's the reason.";
pub const MYTH: &str = "That's a myth.";
pub const MYTH_RUN: &str = "This run puts the myth to the test…";
pub const WRONG_REASON: &str = "That's not it.";
pub const AGAIN: &str = "Again, with new decisions";
pub const EXAMPLES: &str = "Your decisions by hand";
pub const EXAMPLE_INPUTS: &str = "As inputs";
pub const YOUR_ANSWER: &str = "Your answer: ";
pub const AGREES: &str = "Your code does the same.";
pub const NO_RESULT: &str = "Your code gives no usable answer.";

pub fn position(index: usize, total: usize) -> String {
    format!("Decision {} of {total}", index + 1)
}

pub fn result(misses: usize) -> String {
    match misses {
        0 => "You passed this round, with every answer right the first time.".to_owned(),
        _ => format!("You needed {}. To pass, play a round without any.", count(misses, "correction")),
    }
}

/// Who the learner is, and what they do.
pub fn task(board: &Board) -> String {
    let name = &board.machine;
    match board.question() {
        Question::HighWatermark { .. } => {
            "You are the leader. Drag the high watermark as far as it can safely go.".into()
        }
        Question::ChooseLeader { .. } => {
            "You are the controller, and the leader has gone silent. Who leads now?".into()
        }
        Question::HandleWrite { .. } => {
            format!("You are the leader. What do you tell {} about this write?", peer(board))
        }
        Question::KeepRecord { .. } => "You are the cleaner. Strike out every record that can go.".into(),
        Question::TruncateTo { .. } => {
            format!("You are {name}, and you have a new leader. Drag the cut to where your log has to end.")
        }
        Question::AssignPartitions { members, .. } => {
            let newcomer = members.iter().zip(&board.peers).find(|(member, _)| member.owned.is_empty());
            let news = newcomer.map_or("a member has left".to_owned(), |(_, it)| format!("{it} has joined"));
            format!("You lead the group, and {news}. Make the shares even, with as few moves as you can.")
        }
        _ => format!("You are the broker, and a batch has arrived from {}. What do you do with it?", peer(board)),
    }
}

pub(super) fn caption(board: &Board) -> &'static str {
    match board.part() {
        Part::HighWatermark => "Each fetch tells you how far a follower has copied.",
        Part::ChooseLeader => "You hear heartbeats and keep the ISR, but see no logs.",
        Part::HandleWrite => "An acknowledgement is a promise to keep the write.",
        Part::KeepRecord => "These are the closed files. Tap a record to remove it.",
        Part::TruncateTo => "You can't see the leader's log until you have cut.",
        Part::AssignPartitions => "Tap a number in a member's row to give it that partition.",
        _ => "Both numbers are about this producer's id.",
    }
}

/// An answer as an order, in lower case.
pub fn action(board: &Board, answer: &Answer) -> String {
    let (numbers, number) = (&answer.0, answer.0[0]);
    let changed = || numbers.iter().zip(board.untouched().0).filter(|(new, old)| *new != old).count();
    match board.question() {
        Question::HighWatermark { current, .. } if current.0 == number => {
            format!("leave the high watermark at {number}")
        }
        Question::HighWatermark { .. } => format!("move the high watermark to {number}"),
        Question::ChooseLeader { replicas, .. } => match usize::try_from(number) {
            Ok(place) => format!("elect broker {}", replicas[place]),
            Err(_) => "elect nobody for now".to_owned(),
        },
        Question::HandleWrite { .. } => match number {
            0 => format!("keep {} waiting", peer(board)),
            1 => "acknowledge the write".to_owned(),
            _ => "refuse the write".to_owned(),
        },
        Question::KeepRecord { .. } => {
            let removed = board.log.iter().zip(numbers).filter(|(_, is_removed)| **is_removed == 1);
            let offsets = Vec::from_iter(removed.map(|(entry, _)| entry.offset.to_string()));
            match offsets.len() {
                0 => "keep every record".to_owned(),
                1 => format!("remove offset {}", offsets[0]),
                _ => format!("remove offsets {}", offsets.join(", ")),
            }
        }
        Question::TruncateTo { log_end, .. } if log_end.0 == number => "keep the whole log".to_owned(),
        Question::TruncateTo { .. } => format!("cut at offset {number}"),
        Question::AssignPartitions { .. } if changed() == 0 => "change nothing".to_owned(),
        Question::AssignPartitions { .. } => format!("move {}", count(changed(), "partition")),
        _ => match number {
            0 => "store the batch",
            1 => "acknowledge it as a repeat",
            _ => "refuse the batch",
        }
        .to_owned(),
    }
}

/// An answer can belong to the next board, a moment before this one goes.
pub fn action_if_allowed(board: &Board, answer: &Answer) -> String {
    if board.allows(answer) { action(board, answer) } else { String::new() }
}

pub fn chose(who: &str, board: &Board, answer: &Answer) -> String {
    format!("{who} chose to {}.", action(board, answer))
}

pub(super) fn then_fails(machine: &str, lost_power: bool) -> String {
    format!(" Then {machine} {}.", if lost_power { "loses power" } else { "crashes" })
}

pub fn code_differs(board: &Board, answer: &Answer) -> String {
    match board.part() {
        Part::AssignPartitions => format!("Your code shares them differently, and would {}.", action(board, answer)),
        _ => format!("Your code would {}.", action(board, answer)),
    }
}

/// What the part's judge has found in a run without harm, and what Kafka would have done.
pub fn harmless(board: &Board, answer: &Answer) -> String {
    let kept = match board.part() {
        Part::HighWatermark => "No committed record was lost, and none was held back.",
        Part::ChooseLeader => "No acknowledged record was lost, and no safe leader was kept waiting.",
        Part::HandleWrite => "No promise was broken, and nobody waited for nothing.",
        Part::KeepRecord => "Readers get each key's latest state, and no replaced value is left.",
        Part::TruncateTo => "No acknowledged record was lost, and your log isn't stuck.",
        Part::AssignPartitions => "The shares are even, and no partition paused needlessly.",
        _ => "Every acknowledged record is stored once, and no zombie wrote.",
    };
    match board.kafka_answer() {
        kafka if kafka == *answer => format!("{kept} Kafka does the same."),
        _ if board.part() == Part::AssignPartitions => format!("{kept} Kafka would have moved other partitions."),
        kafka => format!("{kept} Kafka would {}.", action(board, &kafka)),
    }
}

fn peer(board: &Board) -> &str {
    board.peers.first().map_or("", String::as_str)
}

fn record(entry: &LogEntry) -> String {
    format!("{} {}", entry.key.as_deref().unwrap_or_default(), entry.value.as_deref().unwrap_or("null"))
}

/// Everything that the picture shows.
pub fn describe(board: &Board) -> String {
    let entries = Vec::from_iter(board.log.iter().map(|entry| format!("{} at offset {}", record(entry), entry.offset)));
    let log = if entries.is_empty() { String::new() } else { format!("Your log has {}. ", entries.join(", ")) };
    log + &board.questions.iter().map(|question| facts(board, question)).collect::<String>()
}

fn facts(board: &Board, question: &Question) -> String {
    let isr = |is_in_sync| if is_in_sync { "in the ISR" } else { "not in the ISR" };
    let written = board.written.as_ref().map(record).unwrap_or_default();
    match question {
        Question::HighWatermark { current, followers, .. } => {
            let each = followers.iter().map(|it| {
                format!("Broker {} is {}, and has copied up to offset {}. ", it.id, isr(it.in_sync), it.log_end)
            });
            format!("The high watermark is {current} so far. {}", each.collect::<String>())
        }
        Question::ChooseLeader { replicas, isr: in_sync, live, .. } => {
            let state = |id| match live.contains(id) {
                true => format!("Broker {id} sends heartbeats, and is {}. ", isr(in_sync.contains(id))),
                false => format!("Broker {id} is silent, and has been declared dead. "),
            };
            replicas.iter().map(state).collect()
        }
        Question::HandleWrite { acks, appended, last_offset, high_watermark, copies, isr_size, min_isr } => {
            let acks = if *acks == Acks::All { "all" } else { "1" };
            let place = match appended {
                true => format!("is at offset {last_offset}, on {}", count(*copies, "replica")),
                false => "isn't stored yet".to_owned(),
            };
            format!(
                "The write, {written}, has acks={acks} and {place}. The high watermark is {high_watermark}. The ISR \
                 has {isr_size}, and its minimum is {min_isr}."
            )
        }
        Question::KeepRecord { offset, is_tombstone: true, delete_horizon_ms, now_ms, .. } => {
            let state = match delete_horizon_ms.map(|horizon| now_ms - horizon) {
                None => "hasn't been cleaned before".to_owned(),
                Some(ms @ 0..) => format!("passed its horizon {} ago", duration(ms)),
                Some(ms) => format!("reaches its horizon in {}", duration(-ms)),
            };
            format!("The tombstone at offset {offset} {state}. ")
        }
        Question::TruncateTo { high_watermark, epochs, reply, .. } => {
            let own = epochs.iter().map(|it| format!("Epoch {} starts at offset {}. ", it.epoch, it.start_offset));
            let reply = reply.map_or("hasn't answered yet".to_owned(), |(epoch, end)| {
                format!("says that epoch {epoch} ended at offset {end}")
            });
            format!("{}Your high watermark is {high_watermark}. The leader {reply}.", own.collect::<String>())
        }
        Question::AssignPartitions { members, partitions } => {
            let each = members.iter().zip(&board.peers).map(|(member, name)| {
                let owned = Vec::from_iter(member.owned.iter().map(u32::to_string));
                format!(" Member {name} reads {}.", if owned.is_empty() { "none".into() } else { owned.join(", ") })
            });
            format!("There are {partitions} partitions.{}", each.collect::<String>())
        }
        Question::CheckBatch { epoch, first_sequence, producer, .. } => {
            let latest = producer.as_ref().and_then(|it| Some((it.epoch, it.recent.last()?.1)));
            let latest = latest.map_or("none".to_owned(), |(epoch, last)| format!("epoch {epoch} and sequence {last}"));
            format!("The batch, {written}, has epoch {epoch} and sequence {first_sequence}. Your latest had {latest}.")
        }
        _ => String::new(),
    }
}
