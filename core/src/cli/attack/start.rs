//! The file that a teacher hands out for a part.

use crate::parts::attack::promises;
use crate::parts::{Part, describe, naive_version};

const COMMENT_COLUMNS: usize = 80;

pub(super) fn file(part: Part) -> String {
    let about = describe(part);
    let mut paragraphs = vec![format!("{} (scene {}). {}", about.title, part.scene(), about.when), String::new()];
    paragraphs.extend(about.inputs.iter().map(|(name, meaning)| format!("- {name}: {meaning}")));
    paragraphs.extend([format!("- Result: {}", about.result), String::new(), "It must keep these promises:".into()]);
    paragraphs.extend(promises(part).iter().map(|promise| format!("- {promise}.")));
    paragraphs.extend([String::new(), "This version is wrong. To see why, run: kafka-lab attack FILE".into()]);
    paragraphs.iter().map(|paragraph| comment(paragraph)).collect::<String>() + naive_version(part)
}

fn comment(paragraph: &str) -> String {
    let (mut text, mut line_start) = ("//".to_owned(), 0);
    for word in paragraph.split_whitespace() {
        if text.len() - line_start + word.len() >= COMMENT_COLUMNS {
            line_start = text.len() + 1;
            text += if paragraph.starts_with('-') { "\n//  " } else { "\n//" };
        }
        text.extend([" ", word]);
    }
    text + "\n"
}
