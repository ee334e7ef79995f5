# runs the kafka-lab command-line program
# usage: ./lab cli ARGUMENT…
#
# File names are relative to your current folder. './lab cli help' prints the program's own help.
# This is the build that the tests use. './lab release' makes an optimised one.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

need_rust
program=$target/debug/kafka-lab
if [[ ! -x $program ]]; then say "compiling the command-line program (a few minutes, once)" >&2; fi
cargo_native --bin kafka-lab
cd "$came_from"
exec "$program" "$@"
