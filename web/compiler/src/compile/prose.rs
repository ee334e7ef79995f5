//! Markdown to blocks of spans.
//!
//! A beat is a second-level heading with an id (`## The mark moves {#the-mark-moves}`) and what follows it; one that
//! most readers can leave out is marked (`{#two-elections .deeper}`), and so is one under which a batch lies open
//! (`{#bytes .batch}`).
//! A block quote is its question, and a list in it what is said to wrong answers, each with its answer in front
//! (`` `log-end 2` ``), or to any. What stands behind a rule (`---`) is read once the question is answered. The run
//! plays to the mark `asked` while a paragraph is read that ends with `[](stop:asked)`, and waits there.
//! `[broker 1](leader)` is a noun in its colour, `[](=high-watermark.1)` a number of the run,
//! `[](setting:topic/retention.ms)` a setting with its default, `[](time:topic/retention.ms)` the time that this is.

use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_model::settings::Setting;
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use crate::model::{Block, Inline, PieceText, WrongText};
use crate::noun::noun_class;
use crate::sources::line_at;

/// The nouns that have a colour (`kafka_lab_analysis::words::Noun`).
const ROLES: [&str; 8] =
    ["leader", "follower", "producer", "consumer", "high-watermark", "transaction", "danger", "data"];

/// One beat's words.
#[derive(Debug, Default)]
pub(crate) struct Section {
    pub(crate) id: String,
    pub(crate) title: Vec<Inline>,
    /// "Go deeper": most readers can leave it out.
    pub(crate) is_deeper: bool,
    pub(crate) opens_batch: bool,
    pub(crate) text: Vec<PieceText>,
    pub(crate) question: Option<Vec<Inline>>,
    pub(crate) wrong: Vec<WrongText>,
    pub(crate) after: Vec<PieceText>,
}

/// The text of a section that plays nothing.
pub(crate) fn still(pieces: Vec<PieceText>) -> Result<Vec<Block>, String> {
    match pieces.iter().find_map(|piece| piece.stop.as_ref()) {
        Some(stop) => Err(format!("`stop:{stop}` stands where no run is played")),
        None => Ok(pieces.into_iter().flat_map(|piece| piece.blocks).collect()),
    }
}

/// Puts the numbers in that a run has at this moment.
pub(crate) fn tell(spans: &mut [Inline], sight: &Sight) -> Result<(), String> {
    for span in spans {
        if let Inline::Value(subject) = span {
            let quantity = Quantity::parse_with_names(subject, sight.world.names())
                .ok_or_else(|| format!("`{subject}` isn't a quantity"))?;
            let number = quantity.read(sight).ok_or_else(|| format!("`{subject}` has no value there"))?;
            let role = noun_class(quantity.noun()).trim_start_matches("noun ").to_owned();
            let text = sight.world.names().resolve(quantity.format_value(number));
            *span = Inline::Number { subject: std::mem::take(subject), role, text };
        }
    }
    Ok(())
}

/// Where the spans that are being read belong.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Text,
    Question,
    After,
}

struct Reader {
    done: Vec<Section>,
    place: Place,
    spans: Vec<Inline>,
    /// Items of the list that is open.
    list: Option<Vec<Vec<Inline>>>,
    /// The address of the link that is open, and its text so far.
    link: Option<(String, String)>,
    /// The mark that the paragraph being read plays to.
    stop: Option<String>,
    emphasis: bool,
    strong: bool,
}

/// The sections of a file of prose.
pub(crate) fn sections(markdown: &str) -> Result<Vec<Section>, String> {
    read(markdown).map_err(|(offset, problem)| format!("line {}: {problem}", line_at(markdown, offset)))
}

/// An error comes with its byte offset.
fn read(markdown: &str) -> Result<Vec<Section>, (usize, String)> {
    let options = Options::ENABLE_HEADING_ATTRIBUTES | Options::ENABLE_SMART_PUNCTUATION;
    let mut reader = Reader {
        done: Vec::new(),
        place: Place::Text,
        spans: Vec::new(),
        list: None,
        link: None,
        stop: None,
        emphasis: false,
        strong: false,
    };
    for (event, range) in Parser::new_ext(markdown, options).into_offset_iter() {
        reader.take(event).map_err(|problem| (range.start, problem))?;
    }
    Ok(reader.done)
}

impl Reader {
    fn take(&mut self, event: Event<'_>) -> Result<(), String> {
        match event {
            Event::Start(tag) => return self.open(tag),
            Event::End(tag) => return self.close(tag),
            // HTML is shown as it was typed.
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => match &mut self.link {
                Some((_, inside)) => inside.push_str(&text),
                None if self.strong => self.spans.push(Inline::Strong(text.into_string())),
                None if self.emphasis => self.spans.push(Inline::Emphasis(text.into_string())),
                None => self.spans.push(Inline::Text(text.into_string())),
            },
            Event::Code(text) => self.spans.push(Inline::Code(text.into_string())),
            Event::SoftBreak | Event::HardBreak => match &mut self.link {
                Some((_, inside)) => inside.push(' '),
                None => self.spans.push(Inline::Text(" ".to_owned())),
            },
            Event::Rule => self.place = Place::After,
            other => return Err(format!("nothing here can show {other:?}")),
        }
        Ok(())
    }

    fn open(&mut self, tag: Tag<'_>) -> Result<(), String> {
        match tag {
            Tag::Heading { level: HeadingLevel::H2, id: Some(id), classes, .. } => {
                self.place = Place::Text;
                let has = |wanted: &str| classes.iter().any(|class| &**class == wanted);
                let (is_deeper, opens_batch) = (has("deeper"), has("batch"));
                self.done.push(Section { id: id.into_string(), is_deeper, opens_batch, ..Section::default() });
            }
            Tag::Paragraph | Tag::HtmlBlock => {}
            Tag::BlockQuote(_) => self.place = Place::Question,
            Tag::List(_) if self.list.is_some() => return Err("a list can't contain another list".to_owned()),
            Tag::List(_) => self.list = Some(Vec::new()),
            Tag::Item => {}
            Tag::Emphasis => self.emphasis = true,
            Tag::Strong => self.strong = true,
            Tag::Link { dest_url, .. } => self.link = Some((dest_url.into_string(), String::new())),
            Tag::Heading { .. } => return Err("a heading starts a step, and looks like `## Title {#id}`".to_owned()),
            Tag::Image { .. } => return Err("images aren't supported".to_owned()),
            Tag::CodeBlock(_) => return Err("code blocks aren't supported; put code between single backticks".into()),
            other => return Err(format!("nothing here can show {other:?}")),
        }
        Ok(())
    }

    fn close(&mut self, tag: TagEnd) -> Result<(), String> {
        match tag {
            TagEnd::Emphasis => self.emphasis = false,
            TagEnd::Strong => self.strong = false,
            TagEnd::Link => {
                let Some((address, text)) = self.link.take() else { return Ok(()) };
                match address.strip_prefix("stop:") {
                    Some(mark) => self.stop = Some(mark.to_owned()),
                    None => self.spans.extend(special(address, text)?),
                }
            }
            TagEnd::Item => {
                let spans = std::mem::take(&mut self.spans);
                if let Some(list) = &mut self.list {
                    list.push(spans);
                }
            }
            TagEnd::List(_) => {
                let list = self.list.take().unwrap_or_default();
                self.put(Block::List(list))?;
            }
            TagEnd::Heading(_) => self.section()?.title = std::mem::take(&mut self.spans),
            TagEnd::Paragraph | TagEnd::HtmlBlock if self.list.is_none() => {
                let mut spans = std::mem::take(&mut self.spans);
                if let Some(Inline::Text(last)) = spans.last_mut().filter(|_| self.stop.is_some()) {
                    last.truncate(last.trim_end().len());
                }
                self.put(Block::Paragraph(spans))?;
            }
            TagEnd::BlockQuote(_) => self.place = Place::Text,
            _ => {}
        }
        Ok(())
    }

    /// The section that is being read; taken out so that the borrow ends here.
    fn section(&mut self) -> Result<&mut Section, String> {
        self.done.last_mut().ok_or_else(|| "begin with `## Title {#id}`".to_owned())
    }

    fn put(&mut self, block: Block) -> Result<(), String> {
        let (place, stop) = (self.place, self.stop.take());
        let section = self.section()?;
        match (place, block) {
            (Place::Text, block) => add(&mut section.text, block, stop),
            (Place::After, block) => add(&mut section.after, block, stop),
            (Place::Question, Block::Paragraph(spans)) if section.question.is_none() => section.question = Some(spans),
            (Place::Question, Block::List(items)) => section.wrong.extend(items.into_iter().map(wrong_text)),
            (Place::Question, _) => return Err(format!("`{}`: a question is one paragraph", section.id)),
        }
        Ok(())
    }
}

/// A paragraph belongs to the piece before it, unless that has its stop.
fn add(pieces: &mut Vec<PieceText>, block: Block, stop: Option<String>) {
    match pieces.last_mut().filter(|piece| piece.stop.is_none()) {
        Some(piece) => {
            piece.blocks.push(block);
            piece.stop = stop;
        }
        None => pieces.push(PieceText { blocks: vec![block], stop, program: None }),
    }
}

/// An item of the list in a question: the answer in front, if it is for one kind of them.
fn wrong_text(mut spans: Vec<Inline>) -> WrongText {
    let answer = match spans.first() {
        Some(Inline::Code(answer)) => Some(answer.clone()),
        _ => None,
    };
    if answer.is_some() {
        spans.remove(0);
        if let Some(Inline::Text(text)) = spans.first_mut() {
            *text = text.trim_start().to_owned();
        }
    }
    WrongText { answer, text: spans }
}

/// What a link stands for: a noun or a number.
fn special(address: String, text: String) -> Result<Vec<Inline>, String> {
    if let Some(subject) = address.strip_prefix('=') {
        // A topic's name can contain dots.
        let (quantity, partition) = subject.split_at(subject.find('@').unwrap_or(subject.len()));
        return Ok(vec![Inline::Value(quantity.replacen('.', " ", 1) + partition)]);
    }
    if address.starts_with("#/") {
        return Ok(vec![Inline::Link { address, text }]);
    }
    // Prose never links to another site, so a web address is spelled out.
    if address.starts_with("https://") || address.starts_with("http://") {
        return Ok(vec![Inline::Text(if text == address { text } else { format!("{text} ({address})") })]);
    }
    let named = |path| Setting::named(path).ok_or_else(|| format!("there is no setting `{path}`"));
    if let Some(path) = address.strip_prefix("setting:") {
        let setting = named(path)?;
        let value = Inline::Code(format!("{}={}", setting.name, setting.default));
        let words = setting.in_words().map(|words| Inline::Text(format!(" ({words})")));
        return Ok([value].into_iter().chain(words).collect());
    }
    if let Some(path) = address.strip_prefix("time:") {
        let setting = named(path)?;
        let words = setting.in_words().ok_or_else(|| format!("`{path}` is no length of time"))?;
        let (before, name, after) = (format!("{words} ("), setting.name.to_owned(), ")".to_owned());
        return Ok(vec![Inline::Text(before), Inline::Code(name), Inline::Text(after)]);
    }
    match ROLES.contains(&address.as_str()) {
        true => Ok(vec![Inline::Noun { role: address, text }]),
        false => {
            Err(format!("`{address}` can't be linked to; expected a number such as =lost, or {}", ROLES.join(", ")))
        }
    }
}

/// A line of words outside of any section, as a title.
pub(crate) fn line(markdown: &str) -> Result<Vec<Inline>, String> {
    let mut sections = read(&format!("## {markdown} {{#line}}")).map_err(|(_, problem)| problem)?;
    sections.pop().map(|section| section.title).ok_or_else(|| format!("`{markdown}` is no line of words"))
}
