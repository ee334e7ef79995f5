# runs the everyday checks; 'release' adds the hosted site, other browsers and a real Kafka
# usage: ./lab test [PART…]
#
# Without a part, the everyday checks:
#   rust       every Rust test
#   scenes     every scene in Chromium, and live reload, on the development build
#   lint       rustfmt, Clippy, ESLint, tsc, ShellCheck and Ruff
# 'release' stands for:
#   interop    files, compaction, partitioning, client code and three stories, against a real Kafka
#   trunk      the lab as a stock Trunk builds it, in Chromium
#   site       lints the app as wasm, builds dist/ and prints the sizes of its parts
#   browser    the hosted site in Chromium, Firefox and WebKit
# Also:
#   all        the everyday checks, then 'release'
#   full       doesn't sample: slow tests try all of their seeds, scenes, sizes and input devices. It applies to the
#              other parts that you name, or else to all
#   native     lint and rust
#   features   the Chromium tests of single features, on the development build ('browser' runs them on the hosted site)
#   FILE       one tests/browser/…/*.test.mjs, on the development build
#   fuzz       60 seconds of new inputs
#
# A failure doesn't stop the later parts, and nothing is retried. Tests that need a missing JDK, Maven or WebKit are
# counted as skipped. With CI=true, a skip fails the run.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh
source tools/lib/report.sh

asked_for_help "$@" && { usage; exit; }
everyday=(rust scenes lint) release=(interop trunk site browser) parts=()
(($#)) || set -- "${everyday[@]}"
[[ $* != full ]] || set -- full all
for word in "$@"; do
  case $word in
    all) parts+=("${everyday[@]}" "${release[@]}") ;;
    full) export LAB_FULL=1 ;;
    release) parts+=("${release[@]}") ;;
    native) parts+=(rust lint) ;;
    lint | rust | scenes | features | site | browser | trunk | interop | fuzz) parts+=("$word") ;;
    *.test.mjs)
      [[ $word == /* ]] || word=$came_from/$word
      [[ -f $word ]] || wrong "there is no file '$word'"
      parts+=("$word")
      ;;
    *) wrong "'test' does not know '$word'" ;;
  esac
done

test_lint() {
  need_dev_tools
  need_shellcheck
  need_ruff
  check "rustfmt" cargo fmt --all --check
  check "Clippy" clippy_native
  check "ESLint" tools/node_modules/.bin/eslint --config tools/eslint.config.mjs tools tests/browser web
  check "tsc" tools/node_modules/.bin/tsc --project tools
  check "ShellCheck" shellcheck --shell=bash --external-sources lab .ci/run tools/lab/*.sh tools/lib/*.sh \
    tools/release/*.sh web/content/clients/*/*.sh
  check "Ruff" ruff check --quiet --no-cache tests tools web
}

test_rust() {
  need_rust
  check "Rust tests" cargo test --quiet --locked --workspace --no-fail-fast
  export LAB_TESTS_BUILT=1
}

# browser_tests SITE FILE… — a test that fails before it closes its browser must not keep the run from ending.
browser_tests() {
  LAB_TARGET=$target LAB_SITE=$1 \
    node --test --test-concurrency=2 --test-force-exit --test-reporter=spec "${@:2}"
}

# The attached page's test starts a cluster and real clients.
need_served_cluster() {
  need_kcat
  check "the command-line program" cargo_native --bin kafka-lab
}

# on_dev_build WHAT FILE…
on_dev_build() {
  need_dev_tools
  need_browser_packages
  need_chromium
  want_headless_shell
  [[ $2 != */embed_hosts.test.mjs ]] || need_mkdocs
  [[ $* != */attached.test.mjs* ]] || need_served_cluster
  [[ -z ${dev_site_job:-} ]] || wait "$dev_site_job" || true
  dev_site_job=""
  check "the development build" build_dev_site
  if last_check_passed; then check "$1" browser_tests "$dev_site" "${@:2}"; fi
}

test_scenes() { on_dev_build "scenes in Chromium" tests/browser/{scenes,dev}/*.test.mjs; }

test_features() { on_dev_build "features in Chromium" tests/browser/features/*.test.mjs; }

test_site() {
  need_dev_tools
  check "Clippy, as the browser gets the app" clippy_wasm
  check "the hosted site" bash tools/lab/build.sh
}

test_browser() {
  need_build_tools
  need_browser_packages
  need_chromium
  want_headless_shell
  need_firefox
  need_mkdocs
  need_mdbook
  want_webkit
  if ! site_is_fresh; then
    test_site
    last_check_passed || return 0
  fi
  check "the development build, to compare its content" build_dev_site
  check "the bare core, natively and as wasm" build_test_measures
  need_served_cluster
  need_npm_packages tools
  check "the hosted site in browsers" browser_tests "$PWD/dist" tests/browser/{features,release}/*.test.mjs
}

test_trunk() { check "a stock Trunk" bash tools/lab/trunk.sh; }

test_interop() {
  optional_test "real clients on the served lab" bash tools/lab/interop.sh clients
  optional_test "the fault examples" bash tools/lab/interop.sh faults
  optional_test "a real Kafka's files" bash tools/lab/interop.sh segments
  optional_test "a real Kafka's log cleaner" bash tools/lab/interop.sh cleanings
  optional_test "a real Kafka's partitions" bash tools/lab/interop.sh partitions
  optional_test "the course's client programs" bash tools/lab/interop.sh programs
  # ./lab interop cluster plays all of the stories.
  optional_test "stories on a real cluster" bash tools/lab/interop.sh cluster acks-all dead-leader acks-1-lost
}

test_fuzz() { check "fuzzing" bash tools/lab/fuzz.sh --seconds 60; }

# in_background BUILD… — runs these functions in turn, at the lowest priority.
in_background() {
  need_dev_tools
  need_crates
  set -m
  # shellcheck disable=SC2016 # the inner shell expands it
  nice -n 19 bash -c 'source tools/lib/common.sh; source tools/lib/build.sh; for build; do "$build" || true; done' \
    precompile "$@" </dev/null >/dev/null 2>&1 &
  set +m
}

# Parts of this build use only one core, so it starts early, at normal priority. It waits for the first test to run,
# because it would otherwise take Cargo's lock from the tests' build.
build_dev_site_during_tests() {
  need_dev_tools
  set -m
  {
    until grep -q '^running ' "$check_log"; do sleep 1; done
    build_dev_site
  } </dev/null >/dev/null 2>&1 &
  dev_site_job=$!
  set +m
}

# Our crates mostly compile one after another, and a real Kafka mostly waits. So the later parts' builds fill the gaps.
# Each part still runs its own build, which finds the work done or reports its errors.
precompile() {
  local current=$1 later=" ${*:2} "
  if [[ $current == rust && $later == *" lint "* ]]; then in_background clippy_native; fi
  if [[ $current == rust && $later == *" scenes "* ]]; then build_dev_site_during_tests; fi
  if [[ $current == lint && $later == *" trunk site "* ]]; then
    if site_is_cached; then
      in_background clippy_wasm
    else
      in_background compile_app
      in_background clippy_wasm compile_worker
    fi
  fi
}

for index in "${!parts[@]}"; do
  part=${parts[index]}
  precompile "${parts[@]:index}"
  if [[ $part == /* ]]; then on_dev_build "${part##*/}" "$part"; else "test_$part"; fi
done
summarize
