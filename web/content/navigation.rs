//! The site's pages, grouped by what people come to do.

pub(super) const LABEL: &str = "Site";
pub(super) const TOOLS: &str = "Tools";
pub(super) const MENU: &str = "Menu";

/// A page's address, name and description.
pub(super) type Page = [&'static str; 3];

/// The manual isn't part of the app, so its address is a file's name.
pub(super) const MANUAL: Page = ["index.html", "Manual", "Read the guides and the reference."];

/// Each group's class, name and pages.
pub(super) const GROUPS: [(&str, &str, &[Page]); 4] = [
    (
        "menu-learn",
        "Learn",
        &[
            ["#/contents", "Contents", "The course, and two shorter routes."],
            ["#/review", "My Kafka", "Run the parts that you have built."],
            ["#/opening-day", "Opening day", "Get your parts through a day of trouble."],
            MANUAL,
            ["#/glossary", "Glossary", "Look up a Kafka term."],
            ["#/conformance", "Compared with real Kafka", "See how this simulator is checked."],
        ],
    ),
    (
        "menu-practise",
        "Practise",
        &[
            ["#/drills", "On-call drills", "Start from an alert, and fix the cluster."],
            ["#/sandbox", "Sandbox", "Build a running cluster, then break it."],
            ["#/09", "Design a system", "Meet a brief, and survive its failures."],
            ["#/clients", "Write a client", "Run programs in Python or Java."],
        ],
    ),
    (
        "menu-check",
        "Check your cluster",
        &[
            ["#/incidents", "Incidents", "Paste an error, and watch what causes it."],
            ["#/audit", "Audit your cluster", "Find the risks in your real configuration."],
            ["#/checker", "Break my settings", "Search for a failure that loses a record."],
            ["#/segments", "Log file inspector", "Look inside a real broker's files."],
        ],
    ),
    (
        "menu-teach",
        "Teach",
        &[
            ["#/teachers", "For teachers", "Present, embed or grade the course."],
            ["#/author", "Lesson editor", "Turn a run into a lesson of your own."],
        ],
    ),
];
