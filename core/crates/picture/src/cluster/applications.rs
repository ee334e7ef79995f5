//! What a client's card says about its handler, its service and its database.

use kafka_lab_sim::application::{DatabaseName, DatabaseRole, Handler, OutageKind, SaveMode};

use super::{Note, Source};
use crate::narration::count;
use crate::world::Producer;

impl Source<'_> {
    pub(super) fn handler_notes(self, handler: &Handler) -> Vec<Note> {
        let mut notes = Vec::from_iter(handler.settings.service.and_then(|service| self.outage_note(service.name)));
        notes.extend(handler.settings.output.map(|it| Note::WritesTo(self.world.names().resolve(it))));
        notes.extend(handler.settings.database.into_iter().flat_map(|(name, _)| self.row_notes(name)));
        if handler.settings.operator.has_changelog() {
            let keys = handler.stores.values().map(|store| store.entries.size()).sum();
            let is_restoring = handler.stores.keys().any(|id| !handler.is_restored(*id));
            notes.push(if is_restoring { Note::Restoring(keys) } else { Note::Detail(count(keys, "key")) });
        }
        notes.extend(handler.retrying().map(|backoff| backoff.failed_attempts).max().map(Note::Retrying));
        notes
    }

    fn outage_note(self, service: DatabaseName) -> Option<Note> {
        Some(match self.world.services().get(&service)?.outage_at(self.now)?.kind {
            OutageKind::Down => Note::ServiceDown(service),
            OutageKind::NoReply => Note::ServiceSilent(service),
        })
    }

    pub(super) fn application_notes(self, producer: &Producer) -> Vec<Note> {
        let outbox = |name| self.world.databases().get(&name).map(|it| Note::InOutbox(it.outbox.size()));
        match producer.database_role() {
            Some((name, DatabaseRole::Saves(SaveMode::DualWrite))) => self.row_notes(name),
            Some((name, DatabaseRole::Saves(SaveMode::Outbox))) => {
                self.row_notes(name).into_iter().chain(outbox(name)).collect()
            }
            Some((name, DatabaseRole::Relays(_))) => Vec::from_iter(outbox(name)),
            None => {
                let consumer = self.world.handler_with(producer.id);
                Vec::from_iter(consumer.map(|id| Note::PartOf(self.world.names().resolve(id))))
            }
        }
    }

    fn row_notes(self, name: DatabaseName) -> Vec<Note> {
        let Some(database) = self.world.databases().get(&name) else { return Vec::new() };
        let duplicates = (database.duplicates() > 0).then(|| Note::DuplicateRows(database.duplicates()));
        [Note::Rows(name, database.rows.len())].into_iter().chain(duplicates).collect()
    }
}
