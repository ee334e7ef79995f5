# checks that the program can be installed from Git and from the packaged crates
# usage: ./lab crates
#
# Installs kafka-lab into a temporary folder from this clone's last commit, with and without '--features cli', and from
# the output of 'cargo package'. Each copy must play a script, read a real broker's log and start serving.
# The builds are unoptimised and share target/crates. Nothing is published.
source tools/lib/common.sh
source tools/lib/tools.sh

asked_for_help "$@" && { usage; exit; }
(($# == 0)) || wrong "'crates' takes no arguments"
need_rust
need_timeout

# shellcheck disable=SC2031 # A subshell in tools.sh sets its own target folder.
export CARGO_TARGET_DIR=$target/crates CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_OPT_LEVEL=0 CARGO_PROFILE_DEV_DEBUG=false
# A package has no profiles. With the same settings and versions, all three builds share their dependencies.
export CARGO_PROFILE_DEV_LTO=off
# Outside the clone, so that a package can't reach files that it doesn't contain.
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# install_and_try NAME ARGUMENT… — runs 'cargo install' with the arguments, then tries the installed program.
install_and_try() {
  local root=$scratch/$1 log=tests/fixtures/kafka-4.3.1/01-plain/create-time/plain-0/00000000000000000000.log
  local program=$root/bin/kafka-lab
  shift
  cargo install --locked --debug --root "$root" "$@" &&
    "$program" --version &&
    "$program" run core/tests/stories/one-record.lab | grep 'high watermark' &&
    "$program" dump "$log" | grep 'isvalid: true' &&
    timeout --preserve-status 5 "$program" serve --port 0 | grep '^bootstrap.servers='
}

from_git=(--git "file://$PWD" --rev "$(git rev-parse HEAD)" kafka-lab)
for folder in core/crates/*; do
  from_git+=(--config "profile.dev.package.kafka-lab-${folder##*/}.opt-level=0")
done
step "installing from Git" install_and_try git "${from_git[@]}"
step "installing from Git with --features cli" install_and_try git-cli "${from_git[@]}" --features cli

version=$(cargo pkgid kafka-lab)
version=${version##*[@#]}
packages=(kafka-lab) patches=()
for folder in core/crates/*; do
  name=kafka-lab-${folder##*/}
  packages+=("$name")
  patches+=(--config "patch.crates-io.$name.path='$scratch/$name-$version'")
done
# Installing the packages verifies them, and compiles each only once.
step "packaging ${#packages[@]} crates" cargo package --locked --allow-dirty --no-verify "${packages[@]/#/--package=}"
for name in "${packages[@]}"; do
  tar -xzf "$CARGO_TARGET_DIR/package/$name-$version.crate" -C "$scratch"
done
step "locking the unpacked crates" \
  cargo update --workspace --manifest-path "$scratch/kafka-lab-$version/Cargo.toml" "${patches[@]}"
step "installing from the packages" install_and_try packaged --path "$scratch/kafka-lab-$version" "${patches[@]}"
say "all three installations work"
