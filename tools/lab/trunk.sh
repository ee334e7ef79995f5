# builds the lab with a stock Trunk, and tests the result in Chromium
# usage: ./lab trunk [--release]
#
# Installs Trunk in the cache folder if it isn't on PATH.
# To work with Trunk, install it (cargo install trunk) and run: trunk serve
source tools/lib/common.sh
source tools/lib/tools.sh

asked_for_help "$@" && { usage; exit; }
release=""
[[ ${1:-} == --release ]] && { release=--release; shift; }
(($#)) && wrong "'trunk' does not know '$1'"

need_rust
need_wasm_target
need_chromium
need_trunk
need_wasm_opt
need_browser_packages
# Trunk takes colours from an environment variable that others set to a number.
step "trunk build $release" env -u NO_COLOR trunk build --offline ${release:+"$release"}
exec env LAB_TRUNK="$PWD/target/trunk" node --test --test-reporter=spec tests/browser/trunk.check.mjs
