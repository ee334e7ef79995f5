//! What differs between two designs for one brief.

use super::{NodeId, System};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub name: String,
    pub left: String,
    pub right: String,
}

impl System {
    /// Boxes are matched by their place in the structure, so their names can differ.
    #[must_use]
    pub fn differences(&self, other: &System) -> Vec<Difference> {
        let title = |system: &System, node| match node {
            NodeId::Topic(_) | NodeId::Worker(_) => system.topology.heading(node),
            _ => system.name(node),
        };
        let input = |system: &System, node| {
            let names = system.topology.inputs(node).map(|it| system.name(it));
            names.reduce(|one, other| format!("{one} and {other}")).unwrap_or("nothing".to_owned())
        };
        let (mut differences, mut unmatched) = (Vec::new(), other.boxes().collect::<Vec<_>>());
        let mut add = |name, left: String, right: String| {
            differences.extend((left != right).then_some(Difference { name, left, right }))
        };
        for node in self.boxes() {
            let Some(index) = unmatched.iter().position(|it| other.topology.role(*it) == self.topology.role(node))
            else {
                add(title(self, node), format!("from {}", input(self, node)), "none".to_owned());
                continue;
            };
            let there = unmatched.remove(index);
            add(format!("{}: input", title(self, node)), input(self, node), input(other, there));
            let in_use =
                [self.topology.settings(node, &self.context), other.topology.settings(there, &other.context)].concat();
            for setting in self.topology.all_settings(node).into_iter().filter(|it| in_use.contains(it)) {
                add(
                    format!("{}: {}", title(self, node), setting.name()),
                    setting.label(&self.get(node, setting)),
                    setting.label(&other.get(there, setting)),
                );
            }
        }
        for node in unmatched {
            add(title(other, node), "none".to_owned(), format!("from {}", input(other, node)));
        }
        differences
    }
}
