//! An author's colours, as values for the style sheet's tokens. Text and thin lines stay readable on any of them.

/// The bands of machines. All but the first are also the colour of their wires.
const BANDS: [&str; 5] = ["machine", "leader", "follower", "producer", "consumer"];
const MARKS: [&str; 2] = ["high-watermark", "danger"];
const GROUNDS: [&str; 3] = ["background", "body", "track"];
const KEYS: [&str; 5] = ["key-1", "key-2", "key-3", "key-4", "key-5"];
/// WCAG's least contrast for text.
const CONTRAST_MIN: f64 = 4.5;
/// Black and white have the same contrast with a colour of this luminance.
const LUMINANCE_MIDDLE: f64 = 0.179;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Colors(Vec<(&'static str, Rgb)>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Rgb([u8; 3]);

impl Colors {
    /// Reads `name=#RRGGBB,…`.
    pub(super) fn parse(list: &str) -> Option<Colors> {
        let color = |item: &str| {
            let (name, value) = item.split_once('=')?;
            let mut names = BANDS.into_iter().chain(MARKS).chain(GROUNDS).chain(KEYS);
            Some((names.find(|known| *known == name)?, Rgb::parse(value)?))
        };
        list.split(',').filter(|item| !item.is_empty()).map(color).collect::<Option<_>>().map(Colors)
    }

    /// Custom properties for the root element.
    pub(super) fn tokens(&self) -> Vec<(String, String)> {
        let background = self.0.iter().find(|(name, _)| *name == GROUNDS[0]).map(|(_, color)| *color);
        let readable = |color: Rgb| background.map_or(color, |background| color.readable_on(background)).hex();
        let mut tokens = Vec::new();
        let mut set = |name: &str, value| tokens.push((format!("--{name}"), value));
        for &(name, color) in &self.0 {
            if BANDS.contains(&name) || KEYS.contains(&name) {
                let ink = if color.luminance() > LUMINANCE_MIDDLE { "--key-ink" } else { "--band-ink" };
                set(&format!("on-{name}"), format!("var({ink})"));
            }
            if BANDS.contains(&name) {
                set(&format!("band-{name}"), color.hex());
            }
            if let Some(index) = KEYS.iter().position(|key| *key == name) {
                set(&format!("key-{index}"), color.hex());
                set(&format!("key-{index}-edge"), color.mixed(0, 0.28).hex());
            } else if name == GROUNDS[0] {
                set("stage", color.hex());
                set("paper", color.hex());
            } else if GROUNDS.contains(&name) {
                set(name, color.hex());
            } else if name != BANDS[0] {
                set(name, readable(color));
            }
        }
        tokens
    }
}

impl Rgb {
    fn parse(text: &str) -> Option<Rgb> {
        let digits =
            text.strip_prefix('#').filter(|it| it.len() == 6 && it.bytes().all(|it| it.is_ascii_hexdigit()))?;
        let [_, red, green, blue] = u32::from_str_radix(digits, 16).ok()?.to_be_bytes();
        Some(Rgb([red, green, blue]))
    }

    fn hex(self) -> String {
        let [red, green, blue] = self.0;
        format!("#{red:02x}{green:02x}{blue:02x}")
    }

    /// WCAG's relative luminance, with a plain gamma in place of sRGB's curve.
    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|channel| (f64::from(channel) / 255.0).powf(2.2));
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    fn contrast(self, other: Rgb) -> f64 {
        let ratio = (self.luminance() + 0.05) / (other.luminance() + 0.05);
        ratio.max(1.0 / ratio)
    }

    /// With this share of a grey.
    fn mixed(self, grey: u8, share: f64) -> Rgb {
        Rgb(self.0.map(|channel| (f64::from(channel) * (1.0 - share) + f64::from(grey) * share).round() as u8))
    }

    /// No darker or lighter than it has to be.
    fn readable_on(self, background: Rgb) -> Rgb {
        let extreme = if background.luminance() > LUMINANCE_MIDDLE { 0 } else { u8::MAX };
        let mut shades = (0..=20).map(|step| self.mixed(extreme, f64::from(step) / 20.0));
        shades.find(|shade| shade.contrast(background) >= CONTRAST_MIN).unwrap_or(Rgb([extreme; 3]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WHITE: Rgb = Rgb([255; 3]);
    const PALE: Rgb = Rgb([255, 240, 160]);
    const DARK: Rgb = Rgb([40, 20, 120]);

    fn token(colors: &[(&str, Rgb)], name: &str) -> String {
        let list: Vec<_> = colors.iter().map(|(name, color)| format!("{name}={}", color.hex())).collect();
        let tokens = Colors::parse(&list.join(",")).unwrap().tokens();
        tokens.into_iter().find(|(token, _)| token == name).unwrap().1
    }

    #[test]
    fn a_band_keeps_its_colour_and_gets_text_and_wires_that_can_be_read() {
        let colors = [("background", WHITE), ("leader", PALE), ("producer", DARK), ("key-1", DARK)];
        assert_eq!(token(&colors, "--band-leader"), PALE.hex());
        assert_eq!(token(&colors, "--on-leader"), "var(--key-ink)");
        assert!(Rgb::parse(&token(&colors, "--leader")).unwrap().contrast(WHITE) >= CONTRAST_MIN);
        assert_eq!((token(&colors, "--producer"), token(&colors, "--key-0")), (DARK.hex(), DARK.hex()));
        assert_eq!(token(&colors, "--on-key-1"), "var(--band-ink)");
    }

    #[test]
    fn nothing_but_a_colour_reaches_the_style_sheet() {
        for list in ["leader=red", "leader=#+12345", "leader=url(x)", &format!("ink={}", DARK.hex())] {
            assert_eq!(Colors::parse(list), None, "{list}");
        }
    }
}
