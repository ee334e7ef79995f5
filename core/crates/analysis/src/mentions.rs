//! Which machines a caption or a question names. A picture that is short of room keeps those in detail.

/// The words of some sentences, in lower case.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mentions(Vec<String>);

fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
}

fn is_number(word: &str) -> bool {
    word.chars().all(|letter| letter.is_ascii_digit())
}

impl Mentions {
    #[must_use]
    pub fn new(text: &str) -> Self {
        Mentions(words(text).collect())
    }

    /// `name` is a label or a role, such as "checkout", "broker 3" or "leader". "Brokers 2 and 3" includes broker 3,
    /// and so does "the brokers".
    #[must_use]
    pub fn includes(&self, name: &str) -> bool {
        let mut stem: Vec<String> = words(name).collect();
        let number = stem.pop_if(|word| is_number(word));
        let is_same = |(said, word): (&String, &String)| said == word || said.strip_suffix('s') == Some(word);
        let is_named_at = |(start, said): (usize, &[String])| {
            let rest = self.0[start + stem.len()..].iter();
            let list = rest.take_while(|word| is_number(word) || matches!(word.as_str(), "and" | "or"));
            let numbers: Vec<&String> = list.filter(|word| is_number(word)).collect();
            said.iter().zip(&stem).all(is_same)
                && number.as_ref().is_none_or(|number| numbers.is_empty() || numbers.contains(&number))
        };
        !stem.is_empty() && self.0.windows(stem.len()).enumerate().any(is_named_at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_in_lists_plurals_and_possessives() {
        let mentions = Mentions::new("Brokers 2 and 3 follow. Checkout's write reached both followers, and packing 1.");
        for name in ["broker 2", "broker 3", "checkout", "follower", "packing 1", "packing"] {
            assert!(mentions.includes(name), "{name}");
        }
        for name in ["broker 1", "leader", "packing 2", "check", "", "3"] {
            assert!(!mentions.includes(name), "{name}");
        }
    }

    #[test]
    fn a_kind_without_a_number_names_each_of_them() {
        assert!(Mentions::new("The controllers vote.").includes("controller 2"));
    }
}
