//! How machines begin, end and change: the part of `apply` that is about brokers and controllers as processes.

use crate::bytes::Bytes;
use crate::command::ClusterSettings;
use crate::ids::{BrokerId, BrokerSet, ControllerId, Endpoint, LeaderEpoch, Offset, PartitionId, Rack, Tick};
use crate::pairs::map_of;
use crate::rules::election::Registration;
use crate::rules::epoch_cache::EpochCache;
use crate::rules::isr::Isr;
use crate::rules::producer_state::ProducerState;
use crate::rules::quorum_voter::{QuorumClock, QuorumVoter};
use crate::rules::replica::Follower;
use crate::state::{
    Asking, Broker, ClusterConfig, Compaction, Controller, Disk, DiskSpace, Duties, Following, Image, Known, Leading,
    MetadataRecord, Process, Replica, ReplicaLog, Role, Session, Topic, Written, bootstrap,
};
use crate::world::{MARK_CHECKPOINT_INTERVAL_MS, Premise, StoredBatch, World};
use litemap::LiteMap;
use rpds::RedBlackTreeMapSync as Shared;
use std::sync::Arc;

impl World {
    /// All brokers are registered, in sync, and have replayed the metadata; of each partition the first replica leads.
    pub(in crate::world) fn start_cluster(&mut self, settings: &ClusterSettings) {
        let log = bootstrap(settings);
        let image = Image::of_cluster(&log);
        let (storage, elr, lag_max_ms) = (settings.storage, settings.elr, settings.lag_max_ms);
        let ClusterSettings { transaction_version, transaction_checks, .. } = *settings;
        let node_ids = self.topic.config.node_ids;
        self.topic = Topic { storage, elr, lag_max_ms, transaction_version, transaction_checks, ..Topic::default() };
        self.topic.config = Arc::new(ClusterConfig { node_ids, ..ClusterConfig::new(settings) });
        for id in settings.broker_ids() {
            let mut broker = Broker::new(id, settings.rack_of(id), image.clone());
            broker.start(self.tick, lag_max_ms, true);
            self.brokers.insert(id, broker);
        }
        let voters: Vec<ControllerId> = (1..=settings.controllers).map(ControllerId).collect();
        for id in &voters {
            let controller = Controller::begin(*id, &voters, &image, &log, self.quorum_clock());
            self.controllers.insert(*id, controller);
        }
        let partition = PartitionId::FIRST;
        if settings.topic.min_in_sync.min(settings.replication_factor) < 2 {
            self.partition_mut(partition).ledger.given_up.insert(Premise::MinInSyncTwo);
        }
        if !settings.elr {
            self.partition_mut(partition).ledger.given_up.insert(Premise::EligibleLeaderReplicas);
        }
        let (created, configs): (Vec<_>, Vec<_>) =
            log.iter().partition(|written| matches!(*written.record, MetadataRecord::Partition(_)));
        // The first partition exists even if its replicas couldn't be placed.
        self.begin_partition(partition, &Known::of(configs.iter().copied(), partition));
        // Without `t1`, it only holds what belongs to the whole cluster, such as disk speeds and premises.
        self.infers_topics = settings.partitions == 0;
        self.partition_mut(partition).is_deleted = self.infers_topics;
        for written in created {
            self.begin_partition(
                written.partition,
                &Known::of(configs.iter().copied().chain([written]), written.partition),
            );
        }
    }

    /// Everybody knows of the partition, and every replica takes up its part.
    fn begin_partition(&mut self, partition: PartitionId, known: &Known) {
        let mut state = self.new_partition(known);
        state.replicas.iter_mut().for_each(|(id, replica)| replica.begin(*id, &known.partition, self.tick));
        *self.partition_mut(partition) = state;
    }

    pub(in crate::world) fn set_process(&mut self, at: Endpoint, process: Process) {
        let now = self.tick;
        match at {
            Endpoint::Broker(id) => self.at_broker(id, |at| at.process = process),
            Endpoint::Controller(id) => self.at_controller(id, |at| at.process = process),
            Endpoint::Consumer(id) => self.at_consumer(id, |at| at.set_process(process, now)),
            Endpoint::Producer(_) => {}
        }
    }

    pub(in crate::world) fn crash(&mut self, partition: PartitionId, at: Endpoint, log_end: Offset, lost_power: bool) {
        self.set_process(at, Process::Down { clean: false });
        if let Endpoint::Broker(id) = at {
            self.at_broker(id, Broker::forget_duties);
            let (named, expiration_ms) = (partition, self.producer_id_expiration_ms());
            self.for_each_partition(|world, partition| {
                // Of the other partitions nothing is said: what was not flushed is gone.
                let is_meant = partition == named;
                if lost_power {
                    world.partition_mut(partition).ledger.given_up.insert(Premise::NoPowerLoss);
                }
                world.at_replica_now(partition, id, |at, now_ms| {
                    if lost_power {
                        at.cut(if is_meant { log_end } else { at.disk.flushed }, now_ms, expiration_ms);
                    }
                    at.forget();
                });
            });
        }
        if let Endpoint::Consumer(id) = at {
            self.end_consumer(id, Process::Down { clean: false });
        }
        if let Endpoint::Controller(id) = at {
            self.at_controller(id, |at| {
                at.fetch = Asking::Idle;
                at.sessions.clear();
                at.waiting.clear();
            });
        }
    }

    pub(in crate::world) fn start_process(&mut self, at: Endpoint) {
        let (now, lag_max_ms) = (self.tick, self.topic.lag_max_ms);
        let alone = self.controllers.is_empty();
        let clock = self.quorum_clock();
        match at {
            Endpoint::Broker(id) => {
                self.network.unanswered.retain(|request, state| request.to != at || !state.is_read);
                self.at_broker(id, |at| at.start(now, lag_max_ms, alone));
                self.at_broker(id, |at| at.host.advertised = at.host.configured);
                Arc::make_mut(&mut self.topic.config).stalled_replicas.retain(|(_, broker)| *broker != id);
                let expiration_ms = self.producer_id_expiration_ms();
                self.for_each_partition(|world, partition| {
                    world.at_replica_now(partition, id, |at, now_ms| at.load(now_ms, expiration_ms))
                });
            }
            Endpoint::Controller(id) => self.at_controller(id, |at| {
                at.process = Process::Up;
                at.voter = at.voter.restarted(at.log_epoch(), clock);
            }),
            Endpoint::Consumer(id) => self.start_consumer(id),
            Endpoint::Producer(id) => self.start_producer(id),
        }
    }

    /// It ends of its own accord: everything is on the disk.
    pub(in crate::world) fn stop_process(&mut self, id: BrokerId) {
        self.for_each_partition(|world, partition| {
            world.at_replica(partition, id, |at| {
                at.disk.flushed = at.log.log_end();
                at.producers.take_snapshot();
                at.disk.checkpointed = at.high_watermark;
                at.forget();
            });
        });
        self.at_broker(id, |at| {
            at.forget_duties();
            at.process = Process::Down { clean: true };
        });
    }

    /// The disk is empty: logs, checkpoints and the metadata that was on it.
    pub(in crate::world) fn wipe(&mut self, id: BrokerId) {
        self.for_each_partition(|world, partition| {
            world.partition_mut(partition).ledger.given_up.insert(Premise::NoWipedDisk);
            world.at_replica(partition, id, Replica::delete);
            world.at_known(partition, id.into(), |at| *at = Known::nothing());
        });
        self.at_broker(id, |at| {
            at.image = Image::empty();
            at.disk_space = DiskSpace::Available;
            at.process = Process::Down { clean: false };
        });
    }

    /// A leader leads again: has another been named since, or a follower been no replica for a while, of which it has
    /// not heard?
    pub(in crate::world) fn note_missed_reign(&mut self, partition: PartitionId, id: BrokerId, epoch: LeaderEpoch) {
        let Some((leader, leading)) = self.partition(partition).leading(id) else { return };
        let (since, now) = (leading.epoch, &leader.known.partition);
        let was_out = |partition: &Registration| {
            let back = leading.followers.keys().filter(|follower| now.replicas.contains(follower));
            partition.partition_epoch < now.partition_epoch
                && back.into_iter().any(|follower| !partition.replicas.contains(follower))
        };
        let is_missed = |record: &MetadataRecord| match record {
            MetadataRecord::PartitionChange { partition, .. } if partition.leader_epoch > since => {
                let led_by_another = partition.leader.is_some_and(|leader| leader != id);
                (partition.leader_epoch < epoch && led_by_another) || was_out(partition)
            }
            _ => false,
        };
        let written = self.controllers.values().flat_map(|at| at.log.values());
        let missed = written.filter(|written| written.partition == partition).any(|written| is_missed(&written.record));
        if missed {
            self.partition_mut(partition).ledger.given_up.insert(Premise::NoReignMissed);
        }
    }

    /// The mark moves: with as many in sync as the newest `min.insync.replicas` asks for?
    pub(in crate::world) fn note_unheard_minimum(&mut self, partition: PartitionId, id: BrokerId) {
        let Some((leader, leading)) = self.partition(partition).leading(id) else { return };
        let newest = self.partition(partition).controllers().max_by_key(|controller| controller.image.end);
        let newest = newest.map_or(0, |controller| controller.known.min_in_sync());
        if leader.known.min_in_sync() < newest && leading.isr.committed.len() < newest {
            self.partition_mut(partition).ledger.given_up.insert(Premise::MinInSyncHeard);
        }
    }

    /// What a record gives up of what the promises rest on.
    pub(in crate::world) fn note_premises(&mut self, partition: PartitionId, record: &MetadataRecord) {
        match record {
            MetadataRecord::Config(topic) if topic.min_in_sync < 2 => {
                self.partition_mut(partition).ledger.given_up.insert(Premise::MinInSyncTwo);
            }
            MetadataRecord::PartitionChange { partition: after, .. } => {
                let is_none = |broker: &BrokerId| !after.replicas.contains(broker);
                for (given_up, premise) in [
                    (after.recovering, Premise::CleanElections),
                    (after.replicas.len() < 2, Premise::MinInSyncTwo),
                    (after.elr.iter().any(is_none), Premise::ElrOfReplicas),
                ] {
                    if given_up {
                        self.partition_mut(partition).ledger.given_up.insert(premise);
                    }
                }
            }
            _ => {}
        }
    }
}

impl Controller {
    /// Controller 1 leads, and all others follow it.
    fn begin(
        id: ControllerId,
        voters: &[ControllerId],
        image: &Image,
        records: &[Written],
        clock: QuorumClock,
    ) -> Controller {
        let mut log = Shared::new_sync();
        for (offset, record) in (0i64..).zip(records) {
            log.insert_mut(Offset(offset), record.clone());
        }
        let mut epochs = EpochCache::default();
        epochs.assign(LeaderEpoch(1), Offset::ZERO);
        let mut controller = Controller {
            id,
            process: Process::Up,
            log,
            committed: image.end,
            image: image.clone(),
            epochs,
            voter: QuorumVoter::begin(id, voters, ControllerId(1), LeaderEpoch(1), image.end, clock),
            fetch: Asking::Idle,
            sessions: LiteMap::new(),
            active_since: clock.now,
            waiting: Vec::new(),
        };
        if controller.is_active() {
            controller.begin_sessions(clock.now, image.end);
        }
        controller
    }

    /// The epoch of the last record of its log.
    pub(in crate::world) fn log_epoch(&self) -> LeaderEpoch {
        self.epochs.entries().last().map_or(LeaderEpoch(0), |entry| entry.epoch)
    }

    /// It is active from now on; each broker that is not fenced has a whole session to be heard in.
    pub(in crate::world) fn begin_sessions(&mut self, now: Tick, known_end: Offset) {
        self.active_since = now;
        let session = Session { heard: now, metadata_end: known_end, may_stop_at: None };
        let unfenced = self.image.brokers.iter().filter(|(_, known)| !known.fenced);
        self.sessions = map_of(unfenced.map(|(broker, _)| (*broker, session)));
    }

    pub(in crate::world) fn write(&mut self, offset: Offset, written: Written) {
        self.epochs.assign(LeaderEpoch(written.epoch), offset);
        self.image.replay_cluster(&written.record);
        self.log.insert_mut(offset, written);
    }

    /// Nothing at `end` or above is left in its log.
    pub(in crate::world) fn cut(&mut self, end: Offset) {
        while let Some(last) = self.log.last().map(|(last, _)| *last).filter(|last| *last >= end) {
            self.log.remove_mut(&last);
        }
        self.epochs.truncate_from_end(end);
        self.image = Image::of_cluster(self.log.values());
    }

    /// Its part in the quorum changes. Who follows another leader than before fetches anew, who does not lead watches
    /// no broker.
    pub(in crate::world) fn turn(&mut self, voter: &QuorumVoter) {
        if (voter.epoch, voter.leader()) != (self.voter.epoch, self.voter.leader()) {
            self.fetch = Asking::Idle;
        }
        if voter.leading.is_none() {
            self.sessions.clear();
        }
        self.voter = voter.clone();
    }
}

impl Broker {
    pub(super) fn new(id: BrokerId, rack: Option<Rack>, image: Image) -> Broker {
        Broker {
            id,
            process: Process::Up,
            rack,
            clock_ahead_ms: 0,
            image,
            duties: Duties {
                start: 0,
                clean_start: true,
                epoch: None,
                caught_up: true,
                stopping: false,
                has_to_wait: false,
                controller: ControllerId(1),
                registration: Asking::Idle,
                heartbeat: Asking::Idle,
                metadata: Asking::Idle,
                next_isr_check: Tick::ZERO,
                next_checkpoint: Tick::ZERO,
                up_since: Tick::ZERO,
                cleaned_at: None,
                has_producer_id_block: false,
            },
            answered: Vec::new(),
            groups: LiteMap::new(),
            transactions: LiteMap::new(),
            disk_space: DiskSpace::Available,
            host: Default::default(),
        }
    }

    /// What it owed the controller was in memory, and is gone.
    fn forget_duties(&mut self) {
        self.duties.stopping = false;
        self.duties.has_to_wait = false;
        self.duties.epoch = None;
        self.duties.caught_up = false;
        self.duties.heartbeat = Asking::Idle;
        self.duties.metadata = Asking::Idle;
        self.duties.registration = Asking::Idle;
        self.answered.clear();
        self.groups.clear();
        self.transactions.clear();
    }

    /// A new process. `alone`: there is no controller to catch up with.
    fn start(&mut self, now: Tick, lag_max_ms: u32, alone: bool) {
        self.duties.clean_start = self.process != Process::Down { clean: false };
        self.process = Process::Up;
        self.duties.start += 1;
        self.duties.caught_up = alone;
        if alone {
            // Nobody registers it anew: it stays who it was.
            self.duties.epoch = self.image.brokers.get(&self.id).map(|known| known.epoch);
        }
        self.duties.next_isr_check = now.plus_ms(i64::from(lag_max_ms / 2).max(1));
        self.duties.next_checkpoint = now.plus_ms(MARK_CHECKPOINT_INTERVAL_MS);
        self.duties.up_since = now;
        self.duties.cleaned_at = None;
        self.duties.has_producer_id_block = false;
    }
}

impl Replica {
    /// Takes up its part in a partition that was just created.
    fn begin(&mut self, id: BrokerId, partition: &Registration, now: Tick) {
        let Some(leader) = partition.leader.filter(|_| partition.replicas.contains(&id)) else { return };
        let epoch = partition.leader_epoch;
        if id == leader {
            let in_sync: BrokerSet = partition.isr.iter().copied().collect();
            let others = in_sync.without(leader).iter();
            let known = Follower::default().at_new_epoch(true, false, Offset::ZERO, now.0);
            self.lead(&Leading {
                epoch,
                partition_epoch: partition.partition_epoch,
                epoch_start: Offset::ZERO,
                isr: Isr { committed: in_sync, in_flight: None },
                proposed_epochs: Vec::new(),
                followers: map_of(others.map(|id| (id, known))),
                waiting: Vec::new(),
                held: Vec::new(),
            });
        } else {
            let (fetch, last_asked, asks_end_of) = (Asking::Idle, None, None);
            self.role = Role::Follower(Following { leader, epoch, fetch, last_asked, asks_end_of });
        }
    }

    /// A batch at the end of the log; its epoch begins there if it is a new one.
    pub(in crate::world) fn write(&mut self, batch: &Arc<StoredBatch>, compressed: Option<Bytes>) {
        self.epochs.assign(batch.leader_epoch(), batch.base_offset().max(self.log.log_start));
        self.log.push(batch, compressed);
        self.note_producer(batch);
    }

    /// Takes the lead. The epoch begins at the log's end, before there is a record of it.
    pub(in crate::world) fn lead(&mut self, leading: &Leading) {
        self.epochs.assign(leading.epoch, leading.epoch_start);
        self.role = Role::Leader(leading.clone());
        self.alter_partition = Asking::Idle;
        // A real follower sets it after every fetch, even where it doesn't move.
        self.set_high_watermark(self.high_watermark);
    }

    /// Readers no longer wait for the transactions whose markers are before it.
    pub(in crate::world) fn set_high_watermark(&mut self, to: Offset) {
        self.high_watermark = to;
        self.producers.open.high_watermark_updated(to);
        self.first_unstable = self.producers.open.first_unstable();
    }

    /// Nothing at `end` or above is left, in the log or in what is said of it.
    pub(in crate::world) fn cut(&mut self, end: Offset, now_ms: i64, producer_expiration_ms: i64) {
        self.log.truncate(end);
        let end = end.min(self.log.log_end());
        self.epochs.truncate_from_end(end);
        self.disk.flushed = self.disk.flushed.min(end);
        self.disk.checkpointed = self.disk.checkpointed.min(end);
        self.compaction.cut(end);
        self.rebuild_producers(now_ms, producer_expiration_ms);
        if self.high_watermark >= end {
            self.set_high_watermark(end);
        }
    }

    /// What was in memory is gone. The mark in the checkpoint is what is left of the mark.
    fn forget(&mut self) {
        self.role = Role::None;
        self.compaction.running = None;
        self.high_watermark = self.disk.checkpointed.clamp(self.log.log_start, self.log.log_end());
        self.alter_partition = Asking::Idle;
    }

    /// A new process loads the log, and drops an epoch that began at its end (`LogLoader.load`).
    fn load(&mut self, now_ms: i64, producer_expiration_ms: i64) {
        self.epochs.truncate_from_end(self.log.log_end());
        self.restart_producers(now_ms, producer_expiration_ms);
        self.set_high_watermark(self.high_watermark);
    }

    /// The partition's folder is gone.
    pub(in crate::world) fn delete(&mut self) {
        self.log = ReplicaLog::default();
        self.epochs = EpochCache::default();
        self.disk = Disk { slow_ms: self.disk.slow_ms, ..Disk::default() };
        self.compaction = Compaction::default();
        self.producers = ProducerState::default();
        self.set_high_watermark(Offset::ZERO);
    }
}
