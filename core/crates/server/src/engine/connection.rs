//! One client's socket: reads its requests into the engine, and writes the responses.

use super::{EngineHandle, Responses};
use crate::codec::{self, CodecError, DecodedRequest, ResponseEncoder};
use crate::memory::{MemoryPool, POOL_BYTES, PoolExhausted, Reservation};
use kafka_lab_model::ids::BrokerId;
use kafka_lab_sim::client::{ConnectionError, ConnectionId, QUEUED_MESSAGES_MAX};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader, Interest};
use tokio::net::TcpStream;
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tokio::time::timeout;

/// `connections.max.idle.ms`.
const IDLE_MAX: Duration = Duration::from_secs(600);
const CLOSE_CHECK_INTERVAL: Duration = Duration::from_millis(50);
const FIRST_READ_BYTES: usize = 32 << 10;
/// A socket isn't read while this much waits for its broker, or while this many responses are outstanding.
const WINDOW_BYTES: usize = 8 << 20;
const RESPONSES_MAX: usize = 16;
/// What a small request counts for, so that the window never overflows the engine's queue.
const WINDOW_SHARE_BYTES_MIN: usize = WINDOW_BYTES / (QUEUED_MESSAGES_MAX / 2);

/// A request's place in its connection's window and in the memory pool.
pub(crate) type RequestPermit = (OwnedSemaphorePermit, Reservation);

enum Closed {
    /// By the client or by the broker.
    Normally,
    Because(String),
}

impl From<io::Error> for Closed {
    fn from(_: io::Error) -> Self {
        Closed::Normally
    }
}

impl From<CodecError> for Closed {
    fn from(error: CodecError) -> Self {
        Closed::Because(error.to_string())
    }
}

impl From<ConnectionError> for Closed {
    fn from(error: ConnectionError) -> Self {
        if matches!(error, ConnectionError::Refused(_)) { Closed::Normally } else { Closed::Because(error.to_string()) }
    }
}

impl From<PoolExhausted> for Closed {
    fn from(_: PoolExhausted) -> Self {
        Closed::Because(format!(
            "unfinished requests and responses have reached their limit of {} MiB",
            POOL_BYTES >> 20
        ))
    }
}

#[derive(Clone)]
pub(crate) struct Connection {
    pub broker: BrokerId,
    pub engine: EngineHandle,
    pub memory: MemoryPool,
    /// Whether the broker's port is.
    pub is_open: watch::Receiver<bool>,
}

impl Connection {
    pub(crate) async fn serve(self, mut socket: TcpStream) {
        if let Err(Closed::Because(reason)) = self.relay(&mut socket).await {
            self.engine.warn(format!("closed a connection: {reason}"));
        }
    }

    async fn relay(&self, socket: &mut TcpStream) -> Result<(), Closed> {
        socket.set_nodelay(true)?;
        let (reader, writer) = socket.split();
        let (mut reader, mut is_open) = (BufReader::new(reader), self.is_open.clone());
        // The engine only learns of a connection with its first request, which names the client.
        let first = tokio::select! {
            request = self.read_request(&mut reader) => request?,
            _ = is_open.wait_for(|is_open| !is_open) => return Ok(()),
        };
        let (client_id, broker) = (first.0.client_id.clone(), self.broker);
        let connected = self.engine.call(move |engine| engine.connect(&client_id, broker)).await;
        let (id, responses) = connected.ok_or(Closed::Normally)??;
        let (sender, encoders) = mpsc::channel(RESPONSES_MAX);
        let result = tokio::select! {
            result = self.forward_requests(id, first, reader, sender) => result,
            result = self.write_responses(responses, encoders, writer) => result,
        };
        self.engine.submit(move |engine| _ = engine.gateway.close(id));
        result
    }

    async fn read_request(
        &self,
        reader: &mut BufReader<ReadHalf<'_>>,
    ) -> Result<(DecodedRequest, Reservation), Closed> {
        let frame = timeout(IDLE_MAX, self.read_frame(reader)).await.map_err(io::Error::from)??;
        let mut request = codec::decode(frame.into())?;
        if let Some(warning) = request.warning.take() {
            self.engine.warn(warning);
        }
        let reservation = self.memory.reserve(request.memory_bytes)?;
        Ok((request, reservation))
    }

    /// The buffer grows with what has arrived, not with the size that the frame claims.
    async fn read_frame(&self, reader: &mut BufReader<ReadHalf<'_>>) -> Result<Vec<u8>, Closed> {
        let (size, mut frame) = (codec::frame_size(reader.read_i32().await?)?, Vec::new());
        while frame.len() < size {
            let (start, end) = (frame.len(), (2 * frame.len()).max(FIRST_READ_BYTES).min(size));
            let _reservation = self.memory.reserve(end)?;
            frame.reserve_exact(end - start);
            let mut piece = (&mut *reader).take((end - start) as u64);
            while frame.len() < end {
                if piece.read_buf(&mut frame).await? == 0 {
                    return Err(Closed::Normally);
                }
            }
        }
        Ok(frame)
    }

    async fn forward_requests(
        &self,
        id: ConnectionId,
        mut next: (DecodedRequest, Reservation),
        mut reader: BufReader<ReadHalf<'_>>,
        encoders: mpsc::Sender<ResponseEncoder>,
    ) -> Result<(), Closed> {
        let window = Arc::new(Semaphore::new(WINDOW_BYTES));
        loop {
            let (DecodedRequest { header, request, encoder, memory_bytes, .. }, reservation) = next;
            let share = memory_bytes.clamp(WINDOW_SHARE_BYTES_MIN, WINDOW_BYTES) as u32;
            let wait_for_room = async {
                let permit = Arc::clone(&window).acquire_many_owned(share).await.ok()?;
                if let Some(encoder) = encoder {
                    encoders.send(encoder).await.ok()?;
                }
                Some(permit)
            };
            let permit = tokio::select! {
                biased;
                permit = wait_for_room => permit,
                () = self.leaves_while_held(id, reader.get_ref()) => None,
            };
            let permit = permit.ok_or(Closed::Normally)?;
            self.engine.submit(move |engine| engine.send(id, header, request, (permit, reservation)));
            next = self.read_request(&mut reader).await?;
        }
    }

    /// Returns if the client leaves while a fault rule holds one of its messages. Its socket isn't being read then.
    async fn leaves_while_held(&self, id: ConnectionId, socket: &ReadHalf<'_>) {
        loop {
            tokio::time::sleep(CLOSE_CHECK_INTERVAL).await;
            let has_left = socket.ready(Interest::READABLE).await.map_or(true, |it| it.is_read_closed());
            if has_left && self.engine.call(move |engine| engine.gateway.world().is_holding(id)).await != Some(false) {
                return;
            }
        }
    }

    async fn write_responses(
        &self,
        mut responses: Responses,
        mut encoders: mpsc::Receiver<ResponseEncoder>,
        mut writer: WriteHalf<'_>,
    ) -> Result<(), Closed> {
        while let Some((response, context)) = responses.recv().await {
            let frame = encoders.recv().await.ok_or(Closed::Normally)?.encode(&response, &context)?;
            let _reservation = self.memory.reserve(frame.len())?;
            timeout(IDLE_MAX, writer.write_all(&frame)).await.map_err(io::Error::from)??;
        }
        Ok(())
    }
}
