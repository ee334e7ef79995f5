//! Stacks the picture from the top: a row of clients and controllers, then the brokers.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::{Focus, Host, Instrument, Verdict};
use kafka_lab_picture::frame::{Frame, ReplicaRole};

use super::cast::{Member, instruments_of};
use super::{Detail, Layout, NARROW_WORLD_PX, Relevance};
use crate::kit::{machine, mark};
use crate::paint::shape::{Bounds, rect};
use crate::pictures::stage::instruments::{self, Block};
use crate::pictures::stage::layers::{isr, metadata, verdicts};

/// Above the first broker, for the list of in-sync replicas.
const ISR_ROW: f64 = 24.0;
/// A toy's narrow world has two figures in its top right corner, which end this far down.
const FIGURES_PX: f64 = 29.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Body {
    pub host: Host,
    pub bounds: Bounds,
    pub class: &'static str,
    /// Its row of bodies, from the top. The channel with the same index is above it.
    pub band: usize,
    /// It is as wide as the ruler, so wires can reach it from the gutters.
    pub has_logs: bool,
    /// It is beside the brokers, and counts as in the first one's row.
    pub is_in_flank: bool,
    /// It only has a wire if that carries something, or is amiss.
    pub is_folded: bool,
    /// The height at which wires meet its sides.
    pub port_y: f64,
    /// Where traffic flows, the height at which records enter it.
    pub lane_y: Option<f64>,
    /// Where traffic flows, the height of the partition that it reads.
    pub source_y: Option<f64>,
    /// It has a log that it leads.
    pub is_leading: bool,
    pub(crate) heading: machine::Band,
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
        // Knobs are buttons, so they keep their place however much is drawn under them.
        let has_knobs = frame.picture.instruments.iter().any(|(_, it)| matches!(it, Instrument::Knob(..)));
        let above_px = if has_knobs { 0.0 } else { self.spacing.top_px };
        self.height_px = gap + above_px;
        self.stack_strip(frame, Host::Top);
        self.height_px += self.spacing.top_px - above_px;
        let is_about_metadata = frame.picture.subject == Some(Focus::Metadata) || frame.tapes.is_empty();
        if frame.metadata.is_some()
            && self.spares(if is_about_metadata { Relevance::Subject } else { Relevance::Other })
        {
            self.metadata = Some(self.take(metadata::HEIGHT_PX));
            self.height_px += gap;
        }
        self.stack_groups(frame);
        for index in 0..=bands.len() {
            let pair = index.checked_sub(1).and_then(|above| bands.get(above..=index));
            let height = match pair {
                Some(pair) if is_channel(pair) => {
                    self.spacing.channels[usize::from(!self.tapes.is_empty())] += 1;
                    self.metrics.channel + self.spacing.stretch_px + std::mem::take(&mut self.spacing.first_channel_px)
                }
                Some(_) => gap + self.next_log_pad_px(),
                None => 0.0,
            };
            self.stack_channel(frame, &bands, height);
            match bands.get(index).map(Vec::as_slice) {
                Some([broker]) if !broker.logs.is_empty() => {
                    if self.tapes.is_empty() && self.shows_isr(frame) {
                        self.height_px += self.isr_row_px(frame, index > 0);
                    }
                    if self.metrics.detail.is_some() && !self.fit.is_stacked {
                        self.stack_broker_row(frame, broker);
                    } else {
                        self.stack_broker(frame, broker);
                    }
                }
                Some(clients) => self.stack_clients(frame, clients),
                None => self.height_px += gap,
            }
        }
        self.stack_flanks(frame, members);
        self.stack_strip(frame, Host::Bottom);
    }

    /// The ISR's tag is at the right. It shares the height of a channel, or of a verdict that ends before it.
    fn isr_row_px(&self, frame: &Frame, has_channel: bool) -> f64 {
        const TAG_WIDTH_MAX: f64 = 170.0;
        if self.metrics.detail.is_some() {
            let (tag, bottom) = (isr::tag_width(frame), self.height_px);
            let is_in_way = |area: &Bounds| area.right() + 4.0 > self.broker_span().end + 8.0 - tag;
            let above = self.bodies.iter().map(|body| body.bounds).chain(self.verdicts.iter().map(|it| it.bounds));
            let has_figures = self.flow.is_some() && self.width_px < NARROW_WORLD_PX;
            let top = if has_figures { FIGURES_PX } else { 0.0 };
            let free_from = above.filter(is_in_way).map(|area| area.bottom()).fold(top, f64::max);
            // A wire to another broker runs along the channel first.
            let has_wire =
                self.bodies.iter().any(|it| !it.is_folded && !matches!(it.host, Host::Node(Endpoint::Producer(_))));
            let free_from = free_from.max(self.channels.last().filter(|_| has_wire).map_or(0.0, |y| y + 1.0));
            return (free_from + mark::TAG_HEIGHT + 3.0 - bottom).max(0.0);
        }
        let Some(place) = self.verdicts.last() else { return if has_channel { ISR_ROW / 3.0 } else { ISR_ROW } };
        let verdict = &frame.picture.verdicts[place.index];
        let is_of_writer = [verdict.to].into_iter().chain(verdict.from).any(|it| matches!(it, Endpoint::Producer(_)));
        let is_short = || verdicts::card(verdict, place.index, self).width + TAG_WIDTH_MAX < self.broker_span().end;
        if is_of_writer && self.metrics.flanks[0] > 0.0 && is_short() { 0.0 } else { ISR_ROW }
    }

    fn bands<'a>(&self, frame: &Frame, members: &'a [Member<'a>]) -> Vec<Band<'a>> {
        let (mut above, mut brokers, mut below, mut logs) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        // Controllers stay next to their log, and producers make way for them.
        let has_metadata = frame.metadata.is_some();
        for member in members.iter().filter(|member| self.flank_of(member).is_none()) {
            match member.host {
                _ if !member.logs.is_empty() => logs.push(vec![member]),
                Host::Node(Endpoint::Broker(_)) => brokers.push(member),
                Host::Node(Endpoint::Controller(_)) => above.push(member),
                Host::Node(_) if !has_metadata => above.push(member),
                _ => below.push(member),
            }
        }
        above.sort_by_key(|member| member.column());
        // What the step isn't about makes room first.
        for column in [2, 0] {
            if !self.has_room_for_idle(&above) {
                above.retain(|member| !self.is_idle(member) || member.column() != column);
            }
        }
        if self.metrics.detail >= Some(Detail::NoIdleRow) && above.iter().all(|member| member.is_folded) {
            above.clear();
        }
        // Wires from a second row would have to cross the first, so what doesn't fit goes below the logs.
        for column in [2, 1] {
            if !logs.is_empty() && !self.fits_one_row(&above) {
                below.extend(above.extract_if(.., |member| member.column() == column));
            }
        }
        logs.insert(0, above);
        logs.extend([brokers, below]);
        logs.retain(|band| !band.is_empty());
        logs
    }

    /// The space above the next band, with its verdicts. One between a client and a broker goes next to the client.
    fn stack_channel(&mut self, frame: &Frame, bands: &[Band<'_>], height: f64) {
        let (channel, top) = (self.channels.len(), self.height_px);
        let band_of = |node| bands.iter().position(|band| band.iter().any(|member| member.host == Host::Node(node)));
        let has_logs = |band: &usize| !bands[*band][0].logs.is_empty();
        let first_log = (0..bands.len()).find(has_logs).unwrap_or(bands.len());
        let channel_of = |ends: [Option<usize>; 2]| match ends {
            [Some(from), Some(to)] if has_logs(&from) && has_logs(&to) => from.max(to),
            _ => match ends.into_iter().flatten().rfind(|band| !has_logs(band)) {
                Some(client) => client + usize::from(client < first_log),
                None => first_log,
            },
        };
        let is_drawn = |node| band_of(node).is_some() || frame.actors.iter().any(|actor| actor.id == node);
        let is_here = |(_, it): &(usize, &Verdict)| {
            is_drawn(it.to) && channel_of([band_of(it.from.unwrap_or(it.to)), band_of(it.to)]) == channel
        };
        let here = frame.picture.verdicts.iter().enumerate().filter(is_here);
        if self.metrics.detail.is_some() {
            let cards = here.map(|(index, verdict)| (index, verdicts::card(verdict, index, self))).collect();
            return self.stack_compact_channel(frame, cards, height);
        }
        self.height_px += height.min(if self.tapes.is_empty() { 14.0 } else { self.metrics.gap });
        let start = self.height_px;
        for (index, verdict) in here {
            let bounds = self.take(verdicts::card(verdict, index, self).height + 6.0);
            self.verdicts.push(VerdictPlace { index, channel, bounds });
        }
        let has_verdicts = self.height_px > start;
        let base = height.min(if self.tapes.is_empty() { self.metrics.channel } else { self.metrics.gap });
        let needed = if has_verdicts { self.height_px + 4.0 - top - base } else { 0.0 };
        self.height_px = top + height + self.fit.reserve(format!("channel {channel}"), needed);
        // One that is only about the logs stays next to them.
        let is_of_logs = |place: &&mut VerdictPlace| {
            let verdict = &frame.picture.verdicts[place.index];
            place.channel == channel
                && channel == first_log
                && verdict.from.is_none()
                && matches!(verdict.to, Endpoint::Broker(_))
        };
        if let Some(place) = self.verdicts.last_mut().filter(is_of_logs) {
            place.bounds.y = place.bounds.y.max(self.height_px - place.bounds.height - 8.0);
        }
        self.channels.push(top + if has_verdicts { 9.0 } else { (height * 0.4).min(18.0) });
    }

    /// Verdicts stand side by side where they can, and a reader's is under it. Each place is as large as its card.
    fn stack_compact_channel(&mut self, frame: &Frame, cards: Vec<(usize, Block)>, height: f64) {
        let (channel, top, span) = (self.channels.len(), self.height_px, self.broker_span());
        let is_first = self.tapes.is_empty() && channel > 0;
        let start = top + if is_first { 7.0 } else { 3.0 };
        let (mut x, mut y, mut bottom) = (None, start, top);
        for (index, card) in cards {
            let beside = x.filter(|x| x + card.width <= span.end);
            if beside.is_none() && x.is_some() {
                y = bottom + 2.0;
            }
            let verdict = &frame.picture.verdicts[index];
            let mut ends = [verdict.to].into_iter().chain(verdict.from);
            let reader = ends.find(|node| matches!(node, Endpoint::Consumer(_))).and_then(|node| self.body(node));
            let indented = span.start + if is_first { 14.0 } else { 8.0 };
            let wanted = reader.map_or(indented, |body| body.bounds.center().x - card.width / 2.0);
            let left = beside.unwrap_or(wanted.min(span.end - card.width).max(span.start));
            self.verdicts.push(VerdictPlace { index, channel, bounds: rect(left, y, card.width, card.height) });
            (x, bottom) = (Some(left + card.width + 4.0), bottom.max(y + card.height));
        }
        let base = height.min(if is_first { self.metrics.channel } else { self.metrics.gap });
        let needed = if x.is_some() { bottom + 3.0 - top - base } else { 0.0 };
        let height = height + self.fit.reserve(format!("channel {channel}"), needed);
        for place in self.verdicts.iter_mut().filter(|place| place.channel == channel) {
            place.bounds.y += ((height - base - needed) / 2.0).floor();
        }
        self.height_px = top + height;
        self.channels.push(top + if x.is_some() { 4.0 } else { (height * 0.4).min(18.0) });
    }

    fn stack_strip(&mut self, frame: &Frame, host: Host) {
        let block = instruments::draw(&host, &instruments_of(frame, &host), self.inner_width(), &self.metrics, self);
        let is_kept =
            self.metrics.detail < Some(Detail::NoStrips) || frame.picture.subject == Some(Focus::Host(host.clone()));
        if block.height > 0.0 && is_kept {
            let bounds =
                Bounds { x: (self.width_px - block.width) / 2.0, width: block.width, ..self.take(block.height) };
            self.contents.add(block, bounds.x, bounds.y);
            // A toy's box has a margin of its own.
            self.height_px += if host == Host::Bottom && self.flow.is_some() { 0.0 } else { self.metrics.gap };
            self.strips.push((host, bounds));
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

    pub(super) fn add_body(&mut self, member: &Member<'_>, bounds: Bounds, content: Block) -> &mut Body {
        if self.is_drawn(bounds.y, bounds.bottom()) {
            self.contents.add(content, bounds.x, bounds.y);
        }
        let (band, has_logs) = (self.channels.len() - 1, !member.logs.is_empty());
        let first_log = member.logs.first().and_then(|tape| self.tape_row(&tape.id));
        let port_y = first_log
            .map_or(bounds.center().y, |row| row.middle())
            .min(bounds.bottom() - if self.flow.is_some() { 16.0 } else { self.metrics.pick(26.0, 20.0) });
        let (host, class, heading) = (member.host.clone(), member.class, machine::Band::Top(self.metrics.band));
        let (is_in_flank, is_folded) = (false, member.is_folded);
        let lane_y = first_log.filter(|_| self.flow.is_some()).map(|row| row.lane_y);
        let is_leading = member.logs.iter().any(|tape| tape.role == ReplicaRole::Leader);
        let body = Body {
            host,
            bounds,
            class,
            band,
            has_logs,
            is_in_flank,
            is_folded,
            port_y,
            lane_y,
            source_y: None,
            is_leading,
            heading,
        };
        self.bodies.push_mut(body)
    }
}
