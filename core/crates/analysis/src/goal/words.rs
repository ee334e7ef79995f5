//! Numbers of a run and conditions over them, in words.

use super::{Comparison, Condition, Fate, OfClient, Outcome, Quantity, Target};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, ProducerIndex};
use crate::narration::names::{broker, endpoint, high_watermark, subject};
use crate::narration::time::duration;
use crate::narration::{Noun, Sentence, Span};

/// What a number counts: "consumer c1's position".
#[must_use]
pub fn quantity(quantity: &Quantity) -> Sentence {
    let say = |words: &str| Sentence::new().say(words);
    let at = |id: &BrokerId, what: &str| subject(*id).say(what);
    let of = |id: &ConsumerIndex, what: &str| Sentence::new().span(reader(*id)).say(what);
    match quantity {
        Quantity::OfFeature(of) => of.words(),
        Quantity::OfClient(of) => of.words(),
        Quantity::OfService(of) => of.words(),
        Quantity::OfReplicas(of) => of.words(),
        Quantity::LogStart(id) => at(id, "'s log start"),
        Quantity::HighWatermark(id) => at(id, "'s ").span(high_watermark()),
        Quantity::LogEnd(id) => at(id, "'s log end offset"),
        Quantity::Records(id) => say("records in ").span(broker(*id)).say("'s log"),
        Quantity::Position(id) => of(id, "'s position"),
        Quantity::Committed(id) => of(id, "'s committed offset"),
        Quantity::Read(id) => say("records read by ").span(reader(*id)),
        Quantity::Got(id) => say("offset of the first record in ").span(reader(*id)).say("'s last poll"),
        Quantity::Repeated(id) => say("records that ").span(reader(*id)).say(" has processed more than once"),
        Quantity::InHand(id) => say("records that ").span(reader(*id)).say(" still has to process"),
        Quantity::Skipped(id) => say("records that ").span(reader(*id)).say(" has never processed"),
        Quantity::Row(id, key) => of(id, "'s row for ").noun(Noun::Data, key),
        Quantity::Rows(id) => say("rows in ").span(reader(*id)).say("'s table"),
        Quantity::WrongRows(id) => say("wrong rows in ").span(reader(*id)).say("'s table"),
        Quantity::Miscounted(id) => say("miscounted rows in ").span(reader(*id)).say("'s table"),
        Quantity::DifferingRows(left, right) => {
            say("rows that differ between ").span(reader(*left)).say(" and ").span(reader(*right))
        }
        Quantity::Parted(left, right) => {
            say("first offset where ").span(reader(*left)).say("'s and ").span(reader(*right)).say("'s tables differ")
        }
        Quantity::Acknowledged => say("acknowledged records"),
        Quantity::In(partition, inner) if **inner == Quantity::Readable => {
            Sentence::new().span(high_watermark()).say(" of ").noun(Noun::Data, partition)
        }
        Quantity::In(partition, inner) => self::quantity(inner).say(" of ").noun(Noun::Data, partition),
        Quantity::Visible(id) => say("committed records in partition ").noun(Noun::Data, id),
        Quantity::VisibleOf(id, key) => say("committed records of ").say(key).say(" in ").noun(Noun::Data, id),
        Quantity::ReadAborted(id) => say("aborted records read by ").span(reader(*id)),
        Quantity::Duplicates => say("duplicate records"),
        Quantity::Undecided => say("offsets held back by open transactions"),
        other => of_cluster(other),
    }
}

fn reader(id: ConsumerIndex) -> Span {
    endpoint(Endpoint::Consumer(id))
}

fn writer(id: ProducerIndex) -> Span {
    endpoint(Endpoint::Producer(id))
}

fn of_cluster(quantity: &Quantity) -> Sentence {
    let say = |words: &str| Sentence::new().say(words);
    match quantity {
        Quantity::Lost => say("acknowledged records that the leader doesn't have"),
        Quantity::LostUnderAll => say("records acknowledged with acks=all that the leader doesn't have"),
        Quantity::Failed => say("records that producers gave up on"),
        Quantity::Fate(id) => say("what happened to ").span(writer(*id)).say("'s last record"),
        Quantity::FewestCopies => say("fewest copies a record had when it was acknowledged with acks=all"),
        Quantity::HeldUnread => say("records that every replica has but no consumer can read"),
        Quantity::Waiting(id) => Sentence::new().span(writer(*id)).say("'s unanswered requests"),
        Quantity::InSync => say("in-sync replicas"),
        Quantity::IsInSync(id) => say("whether ").span(broker(*id)).say(" is in sync (1 = yes)"),
        Quantity::Isr => say("number of in-sync replicas"),
        Quantity::Leader => say("leader"),
        Quantity::LeaderEpoch => say("leader epoch"),
        Quantity::PartitionEpoch => say("partition epoch"),
        Quantity::Readable => say("offset up to which consumers can read"),
        Quantity::MarkStood => {
            let stuck = say("longest time that the ").span(high_watermark());
            stuck.say(" was stuck short of the log end, in ms")
        }
        Quantity::Controller => say("active controller's id"),
        Quantity::Quorum => say("whether a controller can be elected (1 = yes)"),
        Quantity::Crashes => say("brokers that crashed or stopped"),
        Quantity::Killed => say("brokers that crashed"),
        Quantity::Down => say("brokers that are down now"),
        Quantity::TakesWrites => say("whether an acks=all write would be accepted (1 = yes)"),
        Quantity::KnobsTurned => say("topic settings changed"),
        Quantity::WrongRules => say("non-Kafka rules in use"),
        Quantity::EpochEnd(id, epoch) => {
            say("where epoch ").noun(Noun::Data, epoch.to_string()).say(" ended in ").span(broker(*id)).say("'s log")
        }
        Quantity::LastEpoch(id) => say("last epoch in ").span(broker(*id)).say("'s log"),
        Quantity::AgreeTo(left, right) => {
            let same = say("offset up to which ").span(broker(*left)).say(" and ").span(broker(*right));
            same.say(" have the same records")
        }
        Quantity::Partition(id) => say("partition of ").span(writer(*id)).say("'s last record"),
        Quantity::End(id) => say("log end offset of partition ").noun(Noun::Data, id),
        Quantity::Newest(id) => say("latest offset in partition ").noun(Noun::Data, id),
        Quantity::Lag(id) => say("offsets that ").span(reader(*id)).say(" has to read"),
        Quantity::Homes(key) => say("partitions with ").noun(Noun::Data, key).say("'s records"),
        Quantity::Partitions => say("partitions"),
        Quantity::Directed => say("records sent with an explicit partition number"),
        Quantity::ByLibrdkafka(id) => {
            say("partition that librdkafka would choose for ").span(writer(*id)).say("'s last record")
        }
        Quantity::Stored => say("records in all partitions"),
        Quantity::Batches => say("batches in all partitions"),
        Quantity::Requests(id) => say("produce requests from ").span(writer(*id)),
        Quantity::Senders => say("producers that are sending"),
        Quantity::Vanished => say("records that were silently lost"),
        Quantity::OfGroup(of) => of.words(),
        // All others are worded above.
        _ => Sentence::new(),
    }
}

/// What has come of a record, as its producer would say it.
#[must_use]
pub fn fate(fate: Fate) -> &'static str {
    match fate {
        Fate::Waits => "waiting",
        Fate::Acknowledged => "acknowledged",
        Fate::Failed => "failed",
    }
}

/// The same as a sentence.
#[must_use]
pub fn fate_sentence(fate: Fate) -> &'static str {
    match fate {
        Fate::Waits => "it waits",
        Fate::Acknowledged => "it is acknowledged",
        Fate::Failed => "it fails",
    }
}

/// A value as it is read: the brokers of a set by their numbers, what has come of a record in a word, a time with
/// its unit, all else as a number.
#[must_use]
pub fn value(quantity: &Quantity, value: i64) -> String {
    if let Quantity::Fate(_) = quantity {
        let named = Fate::ALL.into_iter().find(|fate| fate.number() == value);
        return named.map_or("", fate).to_owned();
    }
    if matches!(quantity, Quantity::MarkStood | Quantity::OfClient(OfClient::WaitMs(_) | OfClient::LongestWaitMs(_))) {
        return duration(value);
    }
    if let Quantity::OfGroup(of) = quantity
        && let Some(word) = of.value(value)
    {
        return word;
    }
    match quantity.brokers(value) {
        Some(brokers) if brokers.is_empty() && *quantity.unscoped() != Quantity::InSync => String::from("nobody"),
        Some(brokers) if brokers.is_empty() => String::from("none"),
        Some(brokers) => brokers.iter().map(|id| id.to_string()).collect::<Vec<_>>().join(", "),
        None => value.to_string(),
    }
}

/// What must be so, and what is so now: "wrong rows in consumer c1's table: 2, should be 0".
#[must_use]
pub fn condition(condition: &Condition, outcome: Outcome) -> Sentence {
    match condition {
        Condition::Runs { consumer, program } => {
            let who = subject(*consumer);
            who.say(if outcome.holds { " runs " } else { " should run " }).noun(Noun::Data, program.word())
        }
        Condition::Number { left, comparison, right } => {
            let so_far = left.describe().say(": ").noun(Noun::Data, number(outcome.left));
            if outcome.holds {
                return so_far;
            }
            compared(so_far.say(", should be ").say(self::comparison(*comparison)), right, outcome.right)
        }
    }
}

fn compared(sentence: Sentence, right: &Target, value: Option<i64>) -> Sentence {
    let sentence = sentence.noun(Noun::Data, number(value));
    match right {
        Target::Number(_) => sentence,
        Target::AtStart => sentence.say(" (its value at the start)"),
        Target::Quantity(other) => {
            let mut sentence = sentence.say(" (");
            sentence.spans.extend(other.describe().spans);
            sentence.say(")")
        }
    }
}

/// What precedes the target value, such as "at least ".
#[must_use]
pub fn comparison(comparison: Comparison) -> &'static str {
    match comparison {
        Comparison::Equal => "",
        Comparison::NotEqual => "anything but ",
        Comparison::Less => "less than ",
        Comparison::AtMost => "at most ",
        Comparison::More => "more than ",
        Comparison::AtLeast => "at least ",
    }
}

fn number(value: Option<i64>) -> String {
    value.map_or_else(|| String::from("none"), |value| value.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::goal::Goal;

    fn said(line: &str, holds: bool, left: Option<i64>, right: Option<i64>) -> String {
        let goal = Goal::parse(&[line.to_owned()]).expect("a goal");
        condition(&goal.0[0], Outcome { holds, left, right }).to_string()
    }

    #[test]
    fn a_condition_says_what_is_and_what_must_be() {
        let wrong = "wrong rows in consumer c1's table: 2, should be 0";
        assert_eq!(said("wrong-rows c1 = 0", false, Some(2), Some(0)), wrong);
        let read = "records read by consumer c1: 3, should be at least 4 (acknowledged records)";
        assert_eq!(said("read c1 >= acknowledged", false, Some(3), Some(4)), read);
        assert_eq!(said("read c1 >= acknowledged", true, Some(4), Some(4)), "records read by consumer c1: 4");
        let none = "first offset where consumer c1's and consumer c2's tables differ: none, should be more than 1";
        assert_eq!(said("parted c1.c2 > 1", false, None, Some(1)), none);
        assert_eq!(said("runs c1 orders", false, None, None), "consumer c1 should run orders");
    }

    #[test]
    fn every_number_has_its_words() {
        let all = "log-start 1,high-watermark 1,log-end 1,records 1,position c1,committed c1,read c1,row c1.ada,\
            repeated c1,skipped c1,\
            rows c1,wrong-rows c1,differing-rows c1.c2,parted c1.c2,acknowledged,lost,lost-under-all,failed,fate p1,\
            fewest-copies,held-unread,waiting p1,down,takes-writes,knobs-turned,in-sync,in-sync 2,isr,leader,\
            leader-epoch,partition-epoch,readable,mark-stood,crashes,wrong-rules,epoch-end 1.0,last-epoch 1,\
            agree-to 1.2";
        let mut said: Vec<String> =
            all.split(',').map(|word| quantity(&Quantity::parse(word).expect(word)).to_string()).collect();
        assert!(said.iter().all(|words| !words.is_empty()), "{said:?}");
        said.sort();
        said.dedup();
        assert_eq!(said.len(), 38);
    }

    #[test]
    fn a_set_is_read_as_its_brokers() {
        let in_sync = Quantity::parse("in-sync").expect("a quantity");
        assert_eq!([0, 2, 14].map(|number| value(&in_sync, number)), ["none", "1", "1, 2, 3"]);
        assert_eq!(value(&Quantity::Isr, 14), "14");
        let fate = Quantity::parse("fate p1").expect("a quantity");
        assert_eq!([0, 1, 2, 3].map(|number| value(&fate, number)), ["waiting", "acknowledged", "failed", ""]);
    }
}
