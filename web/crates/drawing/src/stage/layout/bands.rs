//! Stacks the picture from the top: producers, brokers, then consumers, so that records flow downwards.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::Host;
use kafka_lab_view::words::in_sync_set;

use super::cast::{Member, host_key, instruments_of};
use super::{Layout, SizeClass};
use crate::stage::instruments::{self, Block};
use crate::stage::layers::{metadata, verdicts};
use crate::stage::shape::{Bounds, rect};

/// Above the first broker, for the list of in-sync replicas.
const ISR_ROW: f64 = 18.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Body {
    pub host: Host,
    pub bounds: Bounds,
    pub class: &'static str,
    /// Its row of bodies, from the top. The channel with the same index is above it.
    pub band: usize,
    /// It is as wide as the ruler, so messages can reach it from the lane.
    pub has_logs: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct VerdictPlace {
    /// Among the frame's verdicts.
    pub index: usize,
    pub channel: usize,
    pub bounds: Bounds,
}

type Band<'a> = Vec<&'a Member<'a>>;

impl Layout {
    pub(super) fn stack(&mut self, frame: &Frame, members: &[Member<'_>]) {
        let bands = self.bands(frame, members);
        let is_channel = |pair: &[Band<'_>]| pair.iter().any(|band| band[0].logs.is_empty());
        let gap = self.metrics.gap;
        self.height_px = gap + self.spacing.top_px;
        self.stack_strip(frame, Host::Top);
        if frame.metadata.is_some() {
            self.metadata = Some(self.take(metadata::HEIGHT_PX));
            self.height_px += gap;
        }
        self.stack_groups(frame);
        for index in 0..=bands.len() {
            let pair = index.checked_sub(1).and_then(|above| bands.get(above..=index));
            let height = match pair {
                Some(pair) if is_channel(pair) => {
                    self.spacing.channels[usize::from(!self.tapes.is_empty())] += 1;
                    self.metrics.channel + self.spacing.stretch_px
                }
                Some(_) => gap + self.next_log_pad_px(),
                None => 0.0,
            };
            self.stack_channel(frame, &bands, height);
            match bands.get(index).map(Vec::as_slice) {
                Some([broker]) if !broker.logs.is_empty() => {
                    if self.tapes.is_empty() && in_sync_set(frame).is_some() {
                        self.height_px += ISR_ROW;
                    }
                    self.stack_broker(frame, broker);
                }
                Some(clients) => self.stack_clients(frame, clients),
                None => self.height_px += gap,
            }
        }
        self.stack_strip(frame, Host::Bottom);
    }

    fn bands<'a>(&self, frame: &Frame, members: &'a [Member<'a>]) -> Vec<Band<'a>> {
        let (mut above, mut brokers, mut below, mut logs) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        // Controllers stay next to their log, and producers make way for them.
        let has_metadata = frame.metadata.is_some();
        for member in members {
            match member.host {
                _ if !member.logs.is_empty() => logs.push(vec![member]),
                Host::Node(Endpoint::Broker(_)) => brokers.push(member),
                Host::Node(Endpoint::Producer(_)) if !has_metadata => above.push(member),
                Host::Node(Endpoint::Controller(_))
                    if has_metadata || self.size == SizeClass::Wide || frame.picture.has_epoch_stamps =>
                {
                    above.push(member)
                }
                Host::Node(Endpoint::Consumer(_)) if !frame.groups.is_empty() => above.push(member),
                _ => below.push(member),
            }
        }
        logs.insert(0, above);
        logs.extend([brokers, below]);
        logs.retain(|band| !band.is_empty());
        logs
    }

    /// The space above the next band. A verdict goes next to its target, on the side that faces its source.
    fn stack_channel(&mut self, frame: &Frame, bands: &[Band<'_>], height: f64) {
        let channel = self.channels.len();
        let band_of = |node| bands.iter().position(|band| band.iter().any(|member| member.host == Host::Node(node)));
        let (mut upward, mut downward) = (Vec::new(), Vec::new());
        for (index, verdict) in frame.picture.verdicts.iter().enumerate() {
            let Some(to) = band_of(verdict.to) else { continue };
            let is_below = verdict.from.and_then(band_of).map_or(to == 0, |from| from >= to);
            if to + usize::from(is_below) == channel {
                if is_below { &mut upward } else { &mut downward }.push(index);
            }
        }
        // A question stays above its answer.
        if let ([answer], [question]) = (&mut upward[..], &mut downward[..])
            && question < answer
        {
            std::mem::swap(answer, question);
        }
        let height_of = |index: usize| verdicts::height_px(&frame.picture.verdicts[index]);
        let needed: f64 = upward.iter().chain(&downward).map(|index| height_of(*index)).sum();
        // Messages can pass above the headline beside a record. Other verdicts leave them no room.
        let has_record = upward.iter().chain(&downward).any(|index| frame.picture.verdicts[*index].record.is_some());
        let extra = if has_record { -(height - 4.0).clamp(0.0, 18.0) } else { needed.min(6.0) };
        let height = height + self.fit.reserve(format!("channel {channel}"), needed + extra) - needed;
        for slot in upward.into_iter().map(Some).chain([None]).chain(downward.into_iter().map(Some)) {
            let bounds = self.take(slot.map_or(height, height_of));
            match slot {
                Some(index) => self.verdicts.push(VerdictPlace { index, channel, bounds }),
                None => self.channels.push(bounds.center().y),
            }
        }
    }

    fn stack_strip(&mut self, frame: &Frame, host: Host) {
        let block =
            instruments::draw(&host_key(&host), &instruments_of(frame, &host), self.inner_width(), &self.metrics);
        if block.height > 0.0 {
            let bounds =
                Bounds { x: (self.width_px - block.width) / 2.0, width: block.width, ..self.take(block.height) };
            self.contents.add(block, bounds.x, bounds.y);
            self.strips.push((host, bounds));
            self.height_px += self.metrics.gap;
        }
    }

    pub(super) fn inner_width(&self) -> f64 {
        self.width_px - 2.0 * self.metrics.margin
    }

    /// Adds a full-width row at the bottom.
    fn take(&mut self, height: f64) -> Bounds {
        self.height_px += height;
        rect(self.metrics.margin, self.height_px - height, self.inner_width(), height)
    }

    pub(super) fn add_body(&mut self, member: &Member<'_>, bounds: Bounds, content: Block) {
        if self.is_drawn(bounds.y, bounds.bottom()) {
            self.contents.add(content, bounds.x, bounds.y);
        }
        let (band, has_logs) = (self.channels.len() - 1, !member.logs.is_empty());
        self.bodies.push(Body { host: member.host.clone(), bounds, class: member.class, band, has_logs });
    }
}
