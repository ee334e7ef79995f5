//! The measures of the three arrangements.

/// Three arrangements, chosen by the stage's own width.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SizeClass {
    /// Under 560 px: a phone, or an embedded frame (the smallest supported is 360).
    Phone,
    /// Up to 880 px: a tablet, or a stage beside prose on a small screen.
    Middle,
    Wide,
}

impl SizeClass {
    #[must_use]
    pub fn of_width(width_px: f64) -> Self {
        match width_px {
            w if w < 560.0 => SizeClass::Phone,
            w if w < 880.0 => SizeClass::Middle,
            _ => SizeClass::Wide,
        }
    }
}

/// The measures of one arrangement, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Metrics {
    pub cell_width: f64,
    pub cell_height: f64,
    /// From one offset's column to the next.
    pub pitch: f64,
    /// Where the column of the first offset begins when nothing is scrolled.
    pub tape_x: f64,
    /// Where names begin.
    pub name_x: f64,
    /// The width at the right in which messages travel.
    pub lane: f64,
    pub top: f64,
    pub ruler: f64,
    /// Above the flags: a row for the name, where there is no room at the left.
    pub name_row: f64,
    pub flag_row: f64,
    /// Under the cells: epochs and, on a phone, readers too.
    pub epoch_row: f64,
    /// Under the epochs: readers. 0 puts them beside the epochs.
    pub reader_row: f64,
    /// Under the readers, where a log is compacted: what is clean, and what the cleaner notes.
    pub clean_row: f64,
    pub tape_gap: f64,
    pub producer_row: f64,
    /// The same where there are several: then what is said under a record that it holds is spared.
    pub producers_row: f64,
    pub consumer_row: f64,
    pub controller_row: f64,
    /// The least width of a table.
    pub table_width: f64,
    pub table_line: f64,
    /// Rows that a table has room for; there is room for them from the first on, so that nothing jumps.
    pub table_lines: usize,
}

impl Metrics {
    #[must_use]
    pub fn of_width(width_px: f64) -> &'static Self {
        match SizeClass::of_width(width_px) {
            SizeClass::Phone if width_px < 440.0 => &PHONE,
            SizeClass::Phone => &NARROW,
            SizeClass::Middle => &MIDDLE,
            SizeClass::Wide => &WIDE,
        }
    }

    /// The same for three replicas or more, and nothing above them.
    pub(super) fn of_replicas(width_px: f64) -> &'static Self {
        if SizeClass::of_width(width_px) == SizeClass::Wide { &WIDE_REPLICAS } else { Self::of_width(width_px) }
    }

    /// The same for logs that are each a partition's. `has_flags`: marks fly above them.
    pub(super) fn of_lanes(width_px: f64, has_flags: bool) -> &'static Self {
        match SizeClass::of_width(width_px) {
            SizeClass::Phone if has_flags => &PHONE_FLAGS,
            SizeClass::Middle if has_flags => &MIDDLE_FLAGS,
            SizeClass::Wide if has_flags => &WIDE_FLAGS,
            SizeClass::Phone => &PHONE_LANES,
            SizeClass::Middle => &MIDDLE_LANES,
            SizeClass::Wide => &WIDE_LANES,
        }
    }
}

static WIDE: Metrics = Metrics {
    cell_width: 54.0,
    cell_height: 46.0,
    pitch: 57.0,
    tape_x: 184.0,
    name_x: 46.0,
    lane: 156.0,
    top: 20.0,
    ruler: 28.0,
    name_row: 0.0,
    flag_row: 20.0,
    epoch_row: 22.0,
    reader_row: 18.0,
    clean_row: 50.0,
    tape_gap: 14.0,
    producer_row: 52.0,
    producers_row: 36.0,
    consumer_row: 30.0,
    controller_row: 26.0,
    table_width: 208.0,
    table_line: 19.0,
    table_lines: 5,
};

/// Closer together, so that the story has room under them in a window 900 px high.
static WIDE_REPLICAS: Metrics = Metrics {
    top: 8.0,
    epoch_row: 20.0,
    reader_row: 14.0,
    tape_gap: 4.0,
    producer_row: 30.0,
    producers_row: 26.0,
    consumer_row: 24.0,
    controller_row: 24.0,
    ..WIDE
};

static MIDDLE: Metrics = Metrics {
    cell_width: 48.0,
    cell_height: 44.0,
    pitch: 51.0,
    tape_x: 164.0,
    name_x: 34.0,
    lane: 136.0,
    top: 14.0,
    ruler: 26.0,
    name_row: 0.0,
    flag_row: 20.0,
    epoch_row: 20.0,
    reader_row: 18.0,
    clean_row: 48.0,
    tape_gap: 8.0,
    producer_row: 48.0,
    producers_row: 32.0,
    consumer_row: 28.0,
    controller_row: 24.0,
    table_width: 190.0,
    table_line: 18.0,
    table_lines: 5,
};

/// Arranged as on a phone, with the cells and the air that a wide one has: one of two stages beside each other.
static NARROW: Metrics = Metrics {
    cell_width: 54.0,
    cell_height: 46.0,
    pitch: 57.0,
    lane: 84.0,
    ruler: 26.0,
    name_row: 22.0,
    flag_row: 18.0,
    epoch_row: 18.0,
    tape_gap: 16.0,
    producer_row: 32.0,
    producers_row: 30.0,
    consumer_row: 28.0,
    controller_row: 40.0,
    ..PHONE
};

static PHONE: Metrics = Metrics {
    cell_width: 41.0,
    cell_height: 40.0,
    pitch: 44.0,
    tape_x: 16.0,
    name_x: 14.0,
    lane: 80.0,
    top: 4.0,
    ruler: 20.0,
    name_row: 17.0,
    flag_row: 16.0,
    epoch_row: 15.0,
    reader_row: 0.0,
    clean_row: 46.0,
    tape_gap: 2.0,
    producer_row: 26.0,
    producers_row: 26.0,
    consumer_row: 24.0,
    controller_row: 38.0,
    table_width: 150.0,
    table_line: 18.0,
    table_lines: 4,
};

/// Several partitions, with marks above their logs.
static WIDE_FLAGS: Metrics = Metrics { flag_row: 20.0, ..WIDE_LANES };
static MIDDLE_FLAGS: Metrics = Metrics { flag_row: 20.0, ..MIDDLE_LANES };
static PHONE_FLAGS: Metrics = Metrics { flag_row: 16.0, ..PHONE_LANES };

/// Several partitions: nothing flies above their logs, and no epochs stand under them, so that more fit on a stage.
static WIDE_LANES: Metrics = Metrics { flag_row: 14.0, epoch_row: 6.0, tape_gap: 6.0, ..WIDE };
static MIDDLE_LANES: Metrics = Metrics { flag_row: 14.0, epoch_row: 6.0, tape_gap: 4.0, ..MIDDLE };
static PHONE_LANES: Metrics = Metrics { cell_height: 36.0, flag_row: 8.0, ..PHONE };
