//! A toy's conditions and templates.

/// A reading's or a dial's value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Value {
    pub(super) number: i64,
    pub(super) text: String,
}

impl From<i64> for Value {
    fn from(number: i64) -> Value {
        Value { number, text: number.to_string() }
    }
}

/// Looks up a name. `None` if there is no such name.
pub(super) type Scope<'a> = &'a dyn Fn(&str) -> Option<Value>;

pub(super) struct Comparison<'a> {
    pub(super) left: i64,
    pub(super) sign: &'a str,
    pub(super) right: i64,
}

impl<'a> Comparison<'a> {
    /// `None` if the condition is malformed, or has an unknown name.
    pub(super) fn evaluate(condition: &'a str, scope: Scope<'_>) -> Option<Comparison<'a>> {
        let operand = |word: &str| word.parse().ok().or_else(|| Some(scope(word)?.number));
        let mut words = condition.split(' ');
        let (left, sign, right) = (operand(words.next()?)?, words.next()?, operand(words.next()?)?);
        (words.next().is_none() && ["=", "<", "<=", ">", ">="].contains(&sign)).then_some(Comparison {
            left,
            sign,
            right,
        })
    }

    pub(super) fn holds(&self) -> bool {
        match self.sign {
            "<" => self.left < self.right,
            "<=" => self.left <= self.right,
            ">" => self.left > self.right,
            ">=" => self.left >= self.right,
            _ => self.left == self.right,
        }
    }
}

pub(super) fn holds(condition: &str, scope: Scope<'_>) -> bool {
    Comparison::evaluate(condition, scope).is_some_and(|it| it.holds())
}

pub(super) fn all_hold(conditions: &[String], scope: Scope<'_>) -> bool {
    conditions.iter().all(|condition| holds(condition, scope))
}

/// Replaces each `{name}`. An unknown one stays. `{name|order|orders}` adds the noun that fits the number.
pub(super) fn fill(template: &str, scope: Scope<'_>) -> String {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, (inner, after))) = rest.split_once('{').and_then(|(a, b)| Some((a, b.split_once('}')?))) {
        let mut parts = inner.split('|');
        let filled = parts.next().and_then(scope).map(|value| match parts.nth(usize::from(value.number != 1)) {
            Some(noun) => format!("{} {noun}", value.text),
            None => value.text,
        });
        text.push_str(before);
        text.push_str(&filled.unwrap_or_else(|| format!("{{{inner}}}")));
        rest = after;
    }
    text + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scope(name: &str) -> Option<Value> {
        [("one", 1), ("two", 2)].into_iter().find(|(known, _)| *known == name).map(|(_, number)| number.into())
    }

    #[test]
    fn a_template_agrees_its_nouns_and_keeps_unknown_names() {
        assert_eq!(fill("{one|order|orders}, {two|is|are} {three}", &scope), "1 order, 2 are {three}");
    }

    #[test]
    fn a_malformed_condition_never_holds() {
        assert!(holds("one < two", &scope) && holds("two = 2", &scope));
        assert!(["one > two", "three >= 0", "one <> 2", "one < 2 3", ""].iter().all(|it| !holds(it, &scope)));
    }
}
