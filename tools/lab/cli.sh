# runs the kafka-lab command-line program
# usage: ./lab cli ARGUMENT…
#
# File names are relative to your current folder. './lab cli help' prints the program's own help.
source tools/lib/common.sh
source tools/lib/tools.sh

need_rust
program=$target/cli/kafka-lab
if [[ ! -x $program ]]; then say "compiling the command-line program (a few minutes, once)" >&2; fi
cargo build --quiet --locked --profile cli --package kafka-lab --features cli --bin kafka-lab
cd "$came_from"
exec "$program" "$@"
