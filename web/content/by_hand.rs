//! The strings of decisions that are made by hand.

use kafka_lab_analysis::words::{count, duration};
use kafka_lab_model::rules::acknowledge::Acks;
use kafka_lab_model::seam::{Part, Question};
use kafka_lab_parts::round::{Answer, Board, LogEntry};

pub(super) const PICTURE: &str = "What you know";
pub(super) const ANSWER: &str = "Your answer";
pub(super) const ROUTINE: &str = "Kafka makes the routine decisions for you…";
pub(super) const LEFT: &str = "\u{2190} Left";
pub(super) const RIGHT: &str = "Right \u{2192}";

pub const YOU: &str = "You";
pub const SHOW_ME: &str = "Show me";
pub const SKIP: &str = "Skip to the result";
pub const PLAYING: &str = "Watch what your answer leads to…";
pub const TRY_AGAIN: &str = "Try again";
pub const NEXT: &str = "Next decision";
pub const TO_WHY: &str = "One last question";
pub const HARM: &str = "That did harm.";
pub const NO_HARM: &str = "No harm done.";
pub const WHY: &str = "Why?";
pub const PICK_REASON: &str = "Pick one of the three reasons.";
pub const RIGHT_REASON: &str = "That's the reason.";
pub const MYTH: &str = "That's a myth.";
pub const MYTH_RUN: &str = "Watch what Kafka really does…";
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
        _ => format!("You needed {}. A round only counts as passed if you need none.", count(misses, "correction")),
    }
}

/// Who the learner is, what they do, and what would count as harm.
pub fn task(board: &Board) -> String {
    let name = &board.machine;
    match board.question() {
        Question::HighWatermark { .. } => {
            "You are the leader. Drag the high watermark as far as you can, but only past records that would survive \
             your crash."
                .into()
        }
        Question::ChooseLeader { .. } => {
            "You are the controller, and the leader is silent. Elect a live broker that has every committed record, if \
             there is one."
                .into()
        }
        Question::HandleWrite { .. } => {
            "You are the leader. Acknowledge this write as soon as it has what its acks setting asks for. Refuse it if \
             the ISR is too small."
                .into()
        }
        Question::KeepRecord { .. } => {
            "You are the cleaner. Strike out every value that a later record replaces, and every tombstone that has \
             expired."
                .into()
        }
        Question::TruncateTo { .. } => {
            format!(
                "You are {name}. Cut off what you know your new leader lacks, but don't risk an \
                 acknowledged record."
            )
        }
        Question::AssignPartitions { members, .. } => {
            let newcomer = members.iter().zip(&board.peers).find(|(member, _)| member.owned.is_empty());
            let news = newcomer.map_or("a member has left".to_owned(), |(_, it)| format!("{it} has joined"));
            format!("You lead the group, and {news}. Share out all the partitions evenly, and move as few as you can.")
        }
        _ => "You are the broker. Store a new order, even if it looks like an earlier one. Acknowledge a retry, and \
              refuse a zombie."
            .into(),
    }
}

pub(super) fn caption(board: &Board) -> &'static str {
    match board.part() {
        Part::HighWatermark => "Each fetch tells you how far a follower has copied.",
        Part::ChooseLeader => "You know who is alive and who is in the ISR, but you can't see their logs.",
        Part::HandleWrite => "An acknowledgement is a promise to keep the write.",
        Part::KeepRecord => "These are the closed segments. Tap a record to remove it.",
        Part::TruncateTo => "You can't see the leader's log. Drag the cut to where yours should end.",
        Part::AssignPartitions => "Tap a number in a member's row to give it that partition.",
        _ => "Compare this batch with the latest one that you stored for its producer id.",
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
            1 => "acknowledge it as a retry",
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
        Part::HighWatermark => "You committed every record that the whole ISR had, and no committed record was lost.",
        Part::ChooseLeader => {
            "No acknowledged record was lost, and the partition had a leader whenever a safe one was up."
        }
        Part::HandleWrite => "No acknowledged record was lost, and no write was refused or kept waiting without need.",
        Part::KeepRecord => "Only replaced values and expired tombstones were removed, and none of those is left.",
        Part::TruncateTo => "No acknowledged record was lost, and your log didn't get stuck behind the leader's.",
        Part::AssignPartitions => "The shares are even. Only the partitions that had to move were briefly unread.",
        _ => harmless_batch(board, answer),
    };
    match board.kafka_answer() {
        kafka if kafka == *answer => format!("{kept} Kafka does the same."),
        _ if board.part() == Part::AssignPartitions => format!("{kept} Kafka would share them out differently."),
        kafka => format!("{kept} Kafka would {}.", action(board, &kafka)),
    }
}

fn harmless_batch(board: &Board, answer: &Answer) -> &'static str {
    let looks_alike = |new: &LogEntry| board.log.iter().any(|old| (&old.key, &old.value) == (&new.key, &new.value));
    match answer.0[0] {
        _ if *answer != board.kafka_answer() => "Every acknowledged record is stored once.",
        0 if board.written.as_ref().is_some_and(looks_alike) => {
            "The batch had the next sequence number, so the customer ordered the same thing twice."
        }
        0 => "The batch had the next sequence number, so it was a new order.",
        1 => "You had already stored that sequence number, so the batch was a retry.",
        _ => "The batch had an old epoch, so it came from a producer that has been replaced.",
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
                None => "is new, so it hasn't expired".to_owned(),
                Some(ms @ 0..) => format!("expired {} ago", duration(ms)),
                Some(ms) => format!("expires in {}", duration(-ms)),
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
            format!(
                "The batch, {written}, has epoch {epoch} and sequence {first_sequence}. Your latest \
                 from its producer id had {latest}."
            )
        }
        _ => String::new(),
    }
}
