# plays random runs with faults, and checks the invariants after every step
# usage: ./lab soak --seeds A..B [--steps N] [--progress RUNS] [--parts]
#
#   --seeds A..B      plays one run for each seed from A to B-1
#   --steps N         the length of each run (default: 200)
#   --progress RUNS   reports progress after every RUNS runs
#   --parts           compares the built-in rules with the ten parts' reference versions instead
#
# If interrupted, it prints the seed to continue from. If a guarantee is broken although its assumptions held, it prints
# the script and exits with 1.
source tools/lib/common.sh
source tools/lib/tools.sh

asked_for_help "$@" && { usage; exit; }
(($#)) || wrong "which seeds? --seeds 0..10000"
exec bash tools/lab/cli.sh soak "$@"
