//! The words of "Break my pipeline".

pub(super) const SEARCH: &str = "Search";
pub(super) const SEARCHING: &str = "Searching…";
pub(super) const FAULTS: &str = "Maximum failures per run (searching with two takes a few minutes)";

pub(super) const KAFKA: &str = "Kafka with all three counters";
pub(super) const NO_SEQUENCE: &str = "Without sequence numbers";
pub(super) const NO_EPOCH: &str = "Without producer epochs";
pub(super) const NO_GENERATION: &str = "Without generations";
pub(super) const VERSION_1: &str = "All three, but with transaction.version=1";

pub(super) const DUPLICATE: &str = "No duplicates";
pub(super) const LOSS: &str = "Nothing lost";
pub(super) const TORN: &str = "Offset matches results";
pub(super) const DIRTY: &str = "Nothing aborted is read";
pub(super) const HAS_DUPLICATE: &str = "an order has two results, and both count.";
pub(super) const HAS_LOSS: &str = "an order was skipped. Its offset is committed, but it has no result that counts.";
pub(super) const IS_TORN: &str = "an order has a result that counts, but the committed offset isn't past that order.";
pub(super) const IS_DIRTY: &str = "a read_committed consumer has read a result that was aborted.";
pub(super) const STATES: &str = "states";
pub(super) const LIST: &str = "What happens to each promise";

pub(super) const KEPT: &str = "kept";
pub(super) const OPEN: &str = "…";
/// On the button of a promise that breaks: how many steps that takes.
pub(super) const BROKEN: &str = "broken";
pub(super) const WATCH: &str = "Watch";
pub(super) const STEPS: &str = "steps";

pub(super) const FAILS: &str = "The program had to abort a transaction.";
pub(super) const DISCONNECTS: &str = "A connection broke, so a request was sent again, and both copies could arrive.";
pub(super) const BATCH_TWICE: &str = "A connection broke, so a batch was sent again, and both copies could arrive.";
pub(super) const END_TWICE: &str = "A connection broke, so the request to end a transaction was sent again. The copy \
    that arrives late can end the next transaction before it is complete.";
pub(super) const OFFSET_TWICE: &str = "A connection broke, so an offset was sent again. The copy that arrives late \
    can join the next transaction and overwrite its newer offset.";
pub(super) const RESTARTED: &str = "A new instance took over the transactional id, but the old one carried on. \
    Either one can then commit or abort what the other has written.";
pub(super) const REASSIGNED: &str = "The partition went to another member, but its previous owner carried on. \
    Both can write results and offsets, and the offset written last wins.";

pub(super) const PROMISES: &str = "“No duplicates” means that no order gets two results that count. “Nothing lost” \
    means that no order is skipped. “Offset matches results” means that once a result counts, the committed offset is \
    past the order that produced it. “Nothing aborted is read” applies to read_committed consumers.";
pub(super) const NOTE: &str =
    "“Kept” means the promise holds in every state. Select “broken” to watch the shortest run that breaks it.";
pub(super) const NOT_MODELLED: &str = "The pipeline handles two orders on one broker. Brokers don't fail here, and \
    their replies arrive instantly. Fetches aren't modelled, so reading an order just moves a consumer past it.";
