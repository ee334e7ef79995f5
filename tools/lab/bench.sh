# runs the benchmarks, natively and in the browser
# usage: ./lab bench [NAME [FILTER]]
#
#   NAME     a file in core/benches, or 'browser' for loading, seeks, frames and searches (default: all of those).
#            'loop' times ./lab serve in a fresh clone, and how long edits take to appear
#   FILTER   runs only the benchmarks whose names contain this
#
# Timings vary between runs, so compare figures from the same run.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
name=${1:-}
[[ $# -gt 0 ]] && shift
if [[ $name == loop ]]; then
  need_browser_packages
  need_chromium
  exec node tests/browser/bench/loop.mjs
fi
if [[ -n $name && $name != browser ]]; then
  compgen -G "*/benches/$name.rs" >/dev/null ||
    wrong "there is no benchmark '$name'; there are: $(basename -as .rs -- ./*/benches/*.rs | tr '\n' ' ')browser loop"
fi

need_rust
if [[ $name != browser ]]; then
  cargo bench --locked --profile native --workspace --features kafka-lab/cli --bench "${name:-*}" -- "$@"
fi
if [[ -z $name || $name == browser ]]; then
  need_build_tools
  need_browser_packages
  need_chromium
  site_is_fresh || build_site
  build_measures
  build_worker_measures
  LAB_TARGET=$target node --test --test-concurrency=1 --test-reporter=spec tests/browser/bench/*.test.mjs
fi
