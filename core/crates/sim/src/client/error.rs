//! Kafka's error codes.

macro_rules! errors {
    (
        brokers { $($variant:ident = $code:literal, $name:literal;)+ }
        clients { $($(#[$doc:meta])* $own:ident, $exception:literal;)+ }
    ) => {
        /// The members of Kafka's `Errors` that a broker here can return, and the failures that a client raises itself.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum ErrorCode {
            $($variant,)+
            $($(#[$doc])* $own,)+
        }

        impl ErrorCode {
            /// Those that a broker can return.
            pub const ALL: &[ErrorCode] = &[$(ErrorCode::$variant),+];

            /// Its name in the protocol, or else the client's exception.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(ErrorCode::$variant => $name,)+
                    $(ErrorCode::$own => $exception,)+
                }
            }

            /// The number on the wire.
            #[must_use]
            pub fn code(self) -> i16 {
                match self {
                    $(ErrorCode::$variant => $code,)+
                    $(ErrorCode::$own)|+ => -1,
                }
            }
        }
    };
}

errors! {
    brokers {
        UnknownServerError = -1, "UNKNOWN_SERVER_ERROR";
        OffsetOutOfRange = 1, "OFFSET_OUT_OF_RANGE";
        CorruptMessage = 2, "CORRUPT_MESSAGE";
        UnknownTopicOrPartition = 3, "UNKNOWN_TOPIC_OR_PARTITION";
        LeaderNotAvailable = 5, "LEADER_NOT_AVAILABLE";
        NotLeaderOrFollower = 6, "NOT_LEADER_OR_FOLLOWER";
        RequestTimedOut = 7, "REQUEST_TIMED_OUT";
        MessageTooLarge = 10, "MESSAGE_TOO_LARGE";
        OffsetMetadataTooLarge = 12, "OFFSET_METADATA_TOO_LARGE";
        NetworkException = 13, "NETWORK_EXCEPTION";
        CoordinatorLoadInProgress = 14, "COORDINATOR_LOAD_IN_PROGRESS";
        CoordinatorNotAvailable = 15, "COORDINATOR_NOT_AVAILABLE";
        NotCoordinator = 16, "NOT_COORDINATOR";
        InvalidTopicException = 17, "INVALID_TOPIC_EXCEPTION";
        RecordListTooLarge = 18, "RECORD_LIST_TOO_LARGE";
        NotEnoughReplicas = 19, "NOT_ENOUGH_REPLICAS";
        NotEnoughReplicasAfterAppend = 20, "NOT_ENOUGH_REPLICAS_AFTER_APPEND";
        InvalidRequiredAcks = 21, "INVALID_REQUIRED_ACKS";
        IllegalGeneration = 22, "ILLEGAL_GENERATION";
        InconsistentGroupProtocol = 23, "INCONSISTENT_GROUP_PROTOCOL";
        InvalidGroupId = 24, "INVALID_GROUP_ID";
        UnknownMemberId = 25, "UNKNOWN_MEMBER_ID";
        InvalidSessionTimeout = 26, "INVALID_SESSION_TIMEOUT";
        RebalanceInProgress = 27, "REBALANCE_IN_PROGRESS";
        TopicAuthorizationFailed = 29, "TOPIC_AUTHORIZATION_FAILED";
        InvalidTimestamp = 32, "INVALID_TIMESTAMP";
        UnsupportedVersion = 35, "UNSUPPORTED_VERSION";
        TopicAlreadyExists = 36, "TOPIC_ALREADY_EXISTS";
        InvalidPartitions = 37, "INVALID_PARTITIONS";
        InvalidReplicationFactor = 38, "INVALID_REPLICATION_FACTOR";
        InvalidReplicaAssignment = 39, "INVALID_REPLICA_ASSIGNMENT";
        InvalidConfig = 40, "INVALID_CONFIG";
        NotController = 41, "NOT_CONTROLLER";
        InvalidRequest = 42, "INVALID_REQUEST";
        PolicyViolation = 44, "POLICY_VIOLATION";
        OutOfOrderSequenceNumber = 45, "OUT_OF_ORDER_SEQUENCE_NUMBER";
        InvalidProducerEpoch = 47, "INVALID_PRODUCER_EPOCH";
        InvalidTxnState = 48, "INVALID_TXN_STATE";
        InvalidProducerIdMapping = 49, "INVALID_PRODUCER_ID_MAPPING";
        InvalidTransactionTimeout = 50, "INVALID_TRANSACTION_TIMEOUT";
        ConcurrentTransactions = 51, "CONCURRENT_TRANSACTIONS";
        TransactionCoordinatorFenced = 52, "TRANSACTION_COORDINATOR_FENCED";
        TransactionalIdAuthorizationFailed = 53, "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
        SecurityDisabled = 54, "SECURITY_DISABLED";
        OperationNotAttempted = 55, "OPERATION_NOT_ATTEMPTED";
        KafkaStorageError = 56, "KAFKA_STORAGE_ERROR";
        NonEmptyGroup = 68, "NON_EMPTY_GROUP";
        GroupIdNotFound = 69, "GROUP_ID_NOT_FOUND";
        FetchSessionIdNotFound = 70, "FETCH_SESSION_ID_NOT_FOUND";
        FencedLeaderEpoch = 74, "FENCED_LEADER_EPOCH";
        UnknownLeaderEpoch = 75, "UNKNOWN_LEADER_EPOCH";
        UnsupportedCompressionType = 76, "UNSUPPORTED_COMPRESSION_TYPE";
        OffsetNotAvailable = 78, "OFFSET_NOT_AVAILABLE";
        MemberIdRequired = 79, "MEMBER_ID_REQUIRED";
        PreferredLeaderNotAvailable = 80, "PREFERRED_LEADER_NOT_AVAILABLE";
        GroupMaxSizeReached = 81, "GROUP_MAX_SIZE_REACHED";
        FencedInstanceId = 82, "FENCED_INSTANCE_ID";
        EligibleLeadersNotAvailable = 83, "ELIGIBLE_LEADERS_NOT_AVAILABLE";
        ElectionNotNeeded = 84, "ELECTION_NOT_NEEDED";
        NoReassignmentInProgress = 85, "NO_REASSIGNMENT_IN_PROGRESS";
        GroupSubscribedToTopic = 86, "GROUP_SUBSCRIBED_TO_TOPIC";
        InvalidRecord = 87, "INVALID_RECORD";
        UnstableOffsetCommit = 88, "UNSTABLE_OFFSET_COMMIT";
        ProducerFenced = 90, "PRODUCER_FENCED";
        ResourceNotFound = 91, "RESOURCE_NOT_FOUND";
        DuplicateResource = 92, "DUPLICATE_RESOURCE";
        InvalidUpdateVersion = 95, "INVALID_UPDATE_VERSION";
        UnknownTopicId = 100, "UNKNOWN_TOPIC_ID";
        TransactionalIdNotFound = 105, "TRANSACTIONAL_ID_NOT_FOUND";
        FencedMemberEpoch = 110, "FENCED_MEMBER_EPOCH";
        UnreleasedInstanceId = 111, "UNRELEASED_INSTANCE_ID";
        UnsupportedAssignor = 112, "UNSUPPORTED_ASSIGNOR";
        StaleMemberEpoch = 113, "STALE_MEMBER_EPOCH";
        MismatchedEndpointType = 114, "MISMATCHED_ENDPOINT_TYPE";
        UnsupportedEndpointType = 115, "UNSUPPORTED_ENDPOINT_TYPE";
        TransactionAbortable = 120, "TRANSACTION_ABORTABLE";
        InvalidRecordState = 121, "INVALID_RECORD_STATE";
        ShareSessionNotFound = 122, "SHARE_SESSION_NOT_FOUND";
        InvalidShareSessionEpoch = 123, "INVALID_SHARE_SESSION_EPOCH";
        InvalidRegularExpression = 128, "INVALID_REGULAR_EXPRESSION";
        ShareSessionLimitReached = 133, "SHARE_SESSION_LIMIT_REACHED";
    }
    clients {
        /// The producer hasn't sent the records, and won't.
        TransactionAborted, "TransactionAbortedException";
        /// The record exceeds `max.request.size`.
        RecordTooLarge, "RecordTooLargeException";
        /// The record exceeds `buffer.memory`.
        RecordExceedsBuffer, "RecordTooLargeException";
        /// `batch.size` exceeds `buffer.memory`.
        BatchExceedsBuffer, "IllegalArgumentException";
        /// No memory became free within `max.block.ms`.
        BufferExhausted, "BufferExhaustedException";
        /// The topic or partition didn't appear in the metadata within `max.block.ms`.
        MetadataTimeout, "TimeoutException";
        /// `delivery.timeout.ms` ran out after the batch was sent, so it may have been stored.
        DeliveryTimeout, "TimeoutException";
        /// `delivery.timeout.ms` ran out before the batch was ever sent.
        ExpiredUnsent, "TimeoutException";
    }
}

impl ErrorCode {
    /// Whether its exception is a `RetriableException`.
    #[must_use]
    pub fn is_retriable(self) -> bool {
        matches!(
            self,
            Self::CorruptMessage
                | Self::UnknownTopicOrPartition
                | Self::LeaderNotAvailable
                | Self::NotLeaderOrFollower
                | Self::RequestTimedOut
                | Self::NetworkException
                | Self::CoordinatorLoadInProgress
                | Self::CoordinatorNotAvailable
                | Self::NotCoordinator
                | Self::NotEnoughReplicas
                | Self::NotEnoughReplicasAfterAppend
                | Self::NotController
                | Self::ConcurrentTransactions
                | Self::KafkaStorageError
                | Self::FetchSessionIdNotFound
                | Self::FencedLeaderEpoch
                | Self::UnknownLeaderEpoch
                | Self::OffsetNotAvailable
                | Self::PreferredLeaderNotAvailable
                | Self::EligibleLeadersNotAvailable
                | Self::ElectionNotNeeded
                | Self::UnstableOffsetCommit
                | Self::UnknownTopicId
                | Self::ShareSessionNotFound
                | Self::InvalidShareSessionEpoch
                | Self::ShareSessionLimitReached
        )
    }

    /// Whether a producer tries again (Kafka: `Sender.canRetry` and `TransactionManager.canRetry`).
    #[must_use]
    pub fn may_pass(self) -> bool {
        self.is_retriable() || self == ErrorCode::OutOfOrderSequenceNumber
    }

    /// Whether `send()` itself fails with it, before the record is in any partition's batch.
    #[must_use]
    pub fn is_raised_by_send(self) -> bool {
        use ErrorCode::{BatchExceedsBuffer, BufferExhausted, MetadataTimeout, RecordExceedsBuffer, RecordTooLarge};
        matches!(self, BatchExceedsBuffer | BufferExhausted | MetadataTimeout | RecordExceedsBuffer | RecordTooLarge)
    }

    pub(crate) fn with_message(self, message: &'static str) -> ApiError {
        ApiError { error: self, message: Some(message) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ApiError {
    pub error: ErrorCode,
    /// Present where the code alone doesn't say what to change.
    pub message: Option<&'static str>,
}

pub type ApiResult<T> = Result<T, ApiError>;

impl From<ErrorCode> for ApiError {
    fn from(error: ErrorCode) -> Self {
        ApiError { error, message: None }
    }
}
