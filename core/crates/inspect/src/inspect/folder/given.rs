//! Which partitions there are among the files that somebody chose or dropped.

use std::collections::{BTreeMap, BTreeSet};

use super::answer::{FileGiven, FolderGiven};

/// Checkpoints of a broker, which lie beside its partitions' folders.
pub const CHECKPOINTS: [&str; 4] = [
    "replication-offset-checkpoint",
    "recovery-point-offset-checkpoint",
    "log-start-offset-checkpoint",
    "cleaner-offset-checkpoint",
];

/// All files of a data folder that say something of its partitions.
pub const BROKER_FILES: [&str; 6] = [
    "meta.properties",
    ".kafka_cleanshutdown",
    "replication-offset-checkpoint",
    "recovery-point-offset-checkpoint",
    "log-start-offset-checkpoint",
    "cleaner-offset-checkpoint",
];

/// Files that a partition has even if its log is lost.
const PARTITION_FILES: [&str; 2] = ["partition.metadata", "leader-epoch-checkpoint"];

/// The partitions' folders, by path, each with its broker's files. `files` are paths and sizes; a file's handle is its
/// place. One file by itself is a folder of its own.
#[must_use]
pub fn partitions(files: &[(String, u64)]) -> Vec<FolderGiven> {
    let folders = by_folder(files);
    if let [(path, _)] = files {
        let folder = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        return vec![FolderGiven { name: folder.to_owned(), files: folders.into_values().flatten().collect() }];
    }
    let partitions = folders.iter().filter(|(folder, own)| has_partition(folder, own)).map(|(folder, own)| {
        let mut files = own.clone();
        let beside = folders.get(above(folder)).filter(|_| !folder.is_empty());
        files.extend(beside.into_iter().flatten().filter(|file| is_brokers(file)).cloned());
        FolderGiven { name: (*folder).to_owned(), files }
    });
    shortened(partitions.collect())
}

/// The broker's data folder, if the files are from one: those in it, by their paths there. It is known by the broker's
/// files, or by many partitions in one folder.
#[must_use]
pub fn data_folder(files: &[(String, u64)]) -> Option<FolderGiven> {
    let folders = by_folder(files);
    let partitions = || folders.iter().filter(|(folder, own)| is_partition(folder) && has_partition(folder, own));
    let of_brokers = || folders.iter().filter(|(_, own)| own.iter().any(is_brokers)).map(|(folder, _)| *folder);
    let roots: BTreeSet<&str> = partitions().map(|(folder, _)| above(folder)).chain(of_brokers()).collect();
    let root = roots.first().filter(|_| roots.len() == 1)?;
    let is_whole = of_brokers().next().is_some() || !root.is_empty() && partitions().count() > 2;
    let is_partitions = folders.get(root).is_some_and(|own| has_partition(root, own));
    if !is_whole || is_partitions {
        return None;
    }
    let inside = (0..).zip(files).filter_map(|(handle, (path, size_bytes))| {
        let name = if root.is_empty() { path } else { path.strip_prefix(root)?.strip_prefix('/')? };
        Some(FileGiven { handle, name: name.to_owned(), size_bytes: *size_bytes })
    });
    let name = root.rsplit('/').next().unwrap_or_default().to_owned();
    Some(FolderGiven { name, files: inside.collect() })
}

impl FolderGiven {
    /// The folder of a partition in this data folder, with the broker's files.
    #[must_use]
    pub fn partition(&self, name: &str) -> FolderGiven {
        let own = self.files.iter().filter_map(|file| {
            let inside = file.name.strip_prefix(name)?.strip_prefix('/')?;
            Some(FileGiven { name: inside.to_owned(), ..*file })
        });
        let of_broker = self.files.iter().filter(|file| is_brokers(file)).cloned();
        FolderGiven { name: name.to_owned(), files: own.chain(of_broker).collect() }
    }
}

fn by_folder(files: &[(String, u64)]) -> BTreeMap<&str, Vec<FileGiven>> {
    let mut folders: BTreeMap<&str, Vec<FileGiven>> = BTreeMap::new();
    for (handle, (path, size_bytes)) in (0..).zip(files) {
        let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
        let file = FileGiven { handle, name: name.to_owned(), size_bytes: *size_bytes };
        folders.entry(folder).or_default().push(file);
    }
    folders
}

fn above(folder: &str) -> &str {
    folder.rsplit_once('/').map_or("", |(above, _)| above)
}

fn is_brokers(file: &FileGiven) -> bool {
    BROKER_FILES.contains(&file.name.as_str())
}

/// Whether the files in a folder are a partition's.
fn has_partition(folder: &str, own: &[FileGiven]) -> bool {
    let has_log = own.iter().any(|file| is_segment(&file.name));
    has_log || is_partition(folder) && own.iter().any(|file| PARTITION_FILES.contains(&file.name.as_str()))
}

/// Whether a folder is a partition's, by its name: `orders-0`, or `orders-0.0a1b-delete`.
#[must_use]
pub fn is_partition(folder: &str) -> bool {
    super::partition_name::partition_in(folder).is_some()
}

/// Whether it is a name as `00000000000000000042.log`.
#[must_use]
pub fn is_segment(name: &str) -> bool {
    name.strip_suffix(".log").is_some_and(|stem| stem.len() == 20 && stem.bytes().all(|b| b.is_ascii_digit()))
}

/// Takes the folders away that all have in common; of one only its own name is left.
#[must_use]
pub fn shortened(mut folders: Vec<FolderGiven>) -> Vec<FolderGiven> {
    let parts: Vec<Vec<String>> =
        folders.iter().map(|folder| folder.name.split('/').map(str::to_owned).collect()).collect();
    let is_shared = |at: &usize| {
        let first = parts.first().and_then(|parts| parts.get(*at));
        first.is_some() && parts.iter().all(|parts| parts.get(*at) == first)
    };
    let shared = (0..).take_while(is_shared).count();
    for (folder, parts) in folders.iter_mut().zip(&parts) {
        let from = shared.min(parts.len().saturating_sub(1));
        folder.name = parts.get(from..).unwrap_or_default().join("/");
    }
    folders
}

#[cfg(test)]
mod tests {
    use super::*;

    const SEGMENT: &str = "00000000000000000000.log";

    fn of(paths: &[&str]) -> Vec<(String, Vec<String>)> {
        let files: Vec<(String, u64)> = paths.iter().map(|path| ((*path).to_owned(), 1)).collect();
        let names = |folder: FolderGiven| (folder.name, folder.files.into_iter().map(|file| file.name).collect());
        partitions(&files).into_iter().map(names).collect()
    }

    fn file(folder: &str, name: &str) -> String {
        format!("{folder}/{name}")
    }

    #[test]
    fn files_are_told_apart_by_their_folders_and_get_their_brokers_files() {
        let paths = [
            file("run/broker-1/orders-0", SEGMENT),
            file("run/broker-1/orders-0", "leader-epoch-checkpoint"),
            file("run/broker-1", "replication-offset-checkpoint"),
            file("run/broker-1", "meta.properties"),
            file("run/broker-2/orders-0", SEGMENT),
            file("run", "cleaner.log"),
        ];
        let paths: Vec<&str> = paths.iter().map(String::as_str).collect();
        let names = |all: &[&str]| all.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        assert_eq!(
            of(&paths),
            [
                (
                    "broker-1/orders-0".to_owned(),
                    names(&[SEGMENT, "leader-epoch-checkpoint", "replication-offset-checkpoint", "meta.properties"])
                ),
                ("broker-2/orders-0".to_owned(), names(&[SEGMENT])),
            ]
        );
    }

    #[test]
    fn a_data_folder_is_known_by_its_brokers_files_or_its_many_partitions() {
        let found = |paths: &[String]| {
            let files: Vec<(String, u64)> = paths.iter().map(|path| (path.clone(), 1)).collect();
            let names = |folder: FolderGiven| folder.files.into_iter().map(|file| (file.handle, file.name)).collect();
            data_folder(&files).map(|folder| (folder.name.clone(), names(folder)))
        };
        let partition = |number: u32| file(&format!("var/data/orders-{number}"), SEGMENT);
        let meta = || "var/data/meta.properties".to_owned();
        let inside: Vec<(u32, String)> = vec![(1, file("orders-0", SEGMENT)), (2, "meta.properties".to_owned())];
        assert_eq!(found(&["var/notes.txt".to_owned(), partition(0), meta()]), Some(("data".to_owned(), inside)));
        assert!(found(&[partition(0), partition(1), partition(2)]).is_some());
        assert_eq!(found(&[partition(0), partition(1)]), None, "two are compared");
        assert_eq!(found(&["meta.properties".to_owned(), SEGMENT.to_owned()]), None, "a partition's and its broker's");
        let broker =
            |number: u32| [file(&format!("broker-{number}/a-0"), SEGMENT), format!("broker-{number}/meta.properties")];
        assert_eq!(found(&[broker(1), broker(2)].concat()), None, "two replicas");
    }

    #[test]
    fn files_without_folders_are_one_partition_and_a_file_alone_is_taken_as_it_is() {
        let both = of(&[SEGMENT, "00000000000000000000.index"]);
        assert_eq!(both.len(), 1);
        assert_eq!(both[0].1.len(), 2);
        assert_eq!(of(&["notes.txt"]).len(), 1);
        assert_eq!(of(&["a.index", "b.timeindex"]), []);
        assert_eq!(of(&["data/orders-0/partition.metadata", "data/x-1/y"])[0].0, "orders-0", "its log is lost");
        assert_eq!(of(&[&file("data/orders-0", SEGMENT), "data/x"])[0].0, "orders-0");
    }
}
