//! What is wrong with a toy's description.

use super::When;
use super::game::Game;
use super::template::fill;
use crate::cast::Cast;
use crate::command::Script;
use crate::frame::Term;
use crate::goal::{Condition, Quantity, Target};

impl Game {
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let toy = &self.toy;
        let is_quantity = |name: &str| self.worlds[0].quantity(name).is_some_and(|it| it.is_live());
        let known = |name: &str| (self.dial_value(name).is_some() || is_quantity(name)).then(String::new);
        let texts = toy.conditionals().map(|it| &it.text).chain(toy.win.iter().map(|it| &it.make));
        let templates = texts.chain(toy.controls.iter().map(|control| &control.script));
        let mut unknown: Vec<_> = toy.whens().flat_map(|when| self.unknown_in(when)).collect();
        unknown.extend(templates.filter(|text| fill(&text.replace("{n}", ""), &known).contains('{')));
        unknown.extend(toy.readout.figures.iter().map(|figure| &figure.quantity).filter(|name| !is_quantity(name)));
        unknown.extend(toy.picture.terms.iter().filter(|name| Term::ALL.iter().all(|term| term.name() != *name)));
        let scripts = toy.scripts(&self.positions).into_iter().flat_map(|script| Script::parse(&script).problems);
        let mut problems: Vec<_> = scripts.map(|problem| format!("script, {problem}")).collect();
        problems.extend(Cast::new(&toy.cast).err());
        problems.extend(unknown.into_iter().map(|text| format!("can't read `{text}`")));
        problems
    }

    fn unknown_in<'a>(&self, when: &'a When) -> Vec<&'a String> {
        let toy = &self.toy;
        let is_readable = |line: &String| self.goals.get(line).is_some_and(|goal| goal.0.iter().all(is_live));
        let mut unknown: Vec<_> = when.run.iter().chain(&when.other).filter(|line| !is_readable(line)).collect();
        unknown.extend(when.done.iter().chain(&when.open).filter(|id| toy.tasks.iter().all(|task| task.id != **id)));
        unknown.extend(
            when.after
                .iter()
                .filter(|name| toy.controls.iter().all(|control| control.id != **name) && self.action(name).is_none()),
        );
        for (id, values) in &when.dials {
            let dial = toy.controls.iter().find(|control| control.id == *id);
            unknown.extend(values.iter().filter(|value| dial.is_none_or(|dial| !dial.values.contains(value))));
        }
        unknown
    }
}

fn is_live(condition: &Condition) -> bool {
    match condition {
        Condition::Number { left, right: Target::Quantity(right), .. } => left.is_live() && right.is_live(),
        Condition::Number { left, .. } => Quantity::is_live(left),
        Condition::Runs { .. } => true,
    }
}
