# runs the benchmarks, natively and in the browser
# usage: ./lab bench [NAME [FILTER]]
#
#   NAME     a file in core/benches, or 'browser' for loading, seeks, frames and searches (default: all of those).
#            'loop' times ./lab serve in a fresh clone, and how long edits take to appear.
#            'pages' times each page's load and its main button.
#            'commands' times each of the program's commands on a small and a large input.
#            'against' builds the site, and measures it in turn with the hosted build in the folder FILTER.
#            'serve' compares kafka-lab serve with a real Kafka ('compare'), and follows its memory ('memory'). It
#            needs a JDK and Maven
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
if [[ $name == commands ]]; then
  need_rust
  need_browser_packages
  compile_optimised_program
  exec node tests/browser/bench/commands.mjs "$target/native/kafka-lab" "$@"
fi
if [[ $name == pages ]]; then
  need_browser_packages
  need_chromium
  site_is_fresh || build_site
  exec node tests/browser/bench/pages.mjs dist "$@"
fi
if [[ $name == against ]]; then
  other=${1:-}
  [[ $other == /* ]] || other=$came_from/$other
  [[ -n ${1:-} && -f $other/index.html ]] || wrong "'bench against' needs the folder of another hosted build"
  need_browser_packages
  need_chromium
  site_is_fresh || build_site
  exec node tests/browser/bench/against.mjs "$other" dist
fi
if [[ $name == serve ]]; then
  [[ compare == *"${1:-}"* || memory == *"${1:-}"* ]] || wrong "'bench serve' has 'compare' and 'memory', found '$1'"
  need_rust
  need_jdk
  need_kafka_jars
  compile_optimised_program
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  javac -proc:none -d "$work/classes" -cp "$kafka_jars/*" -sourcepath tests/interop/java/src \
    tests/interop/java/src/{ServeBench,Node}.java
  java -Xmx512m -Dinterop.log="$work/client.log" -Dlog4j2.configurationFile=tests/interop/java/log4j2.properties \
    -cp "$work/classes:$kafka_jars/*" ServeBench "$work" "$target/native/kafka-lab" "${1:-}"
  exit
fi
if [[ -n $name && $name != browser ]]; then
  names="$(basename -as .rs -- ./*/benches/*.rs | tr '\n' ' ')against browser commands loop pages serve"
  compgen -G "*/benches/$name.rs" >/dev/null ||
    wrong "there is no benchmark '$name'; there are: $names"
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
