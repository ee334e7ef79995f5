# Runs the checks of `./lab test` and adds up their results.
# shellcheck shell=bash

passed=0 failed=0 skipped=0 summary="" last_status=0
check_log=$(mktemp)

# Each background job leads a process group, which Ctrl-C doesn't reach.
clean_up() {
  local job
  rm -f "$check_log"
  for job in $(jobs -pr); do kill -- "-$job" 2>/dev/null || true; done
}
trap clean_up EXIT

# check WHAT COMMAND… — runs a linter or a build.
check() {
  run_logged "$@"
  record "$1" 0 $((last_status != 0)) 0
}

# run_tests WHAT COMMAND… — runs a test runner, and counts the tests that it reports. It must report at least one.
run_tests() {
  local counts
  run_logged "$@"
  read -r -a counts <<<"$(reported_counts)"
  if ((last_status == 0 && counts[0] + counts[1] + counts[2] == 0)); then
    say "no test ran"
    last_status=1
  fi
  # A command that fails without a failed test, such as a compiler, counts as one failure.
  ((last_status == 0 || counts[1] > 0)) || counts[1]=1
  record "$1" "${counts[@]}"
}

# optional_test WHAT COMMAND… — the command is one test. Exit status 3 means that a tool is missing (see `lacks`).
optional_test() {
  run_logged "$@"
  case $last_status in
    0) record "$1" 1 0 0 ;;
    3) record "$1" 0 0 1 ;;
    *) record "$1" 0 1 0 ;;
  esac
}

last_check_passed() { ((last_status == 0)); }

# The command isn't used as a condition, because bash would then ignore `set -e` inside it.
run_logged() {
  printf '\n== %s\n' "$1"
  check_started=$SECONDS
  set +e
  (set -e; "${@:2}") 2>&1 | tee "$check_log"
  last_status=${PIPESTATUS[0]}
  set -e
}

# Prints "PASSED FAILED SKIPPED", from the closing lines of Cargo's and Node's test runners.
reported_counts() {
  awk '/^test result: / { passed += $4; failed += $6; skipped += $8 }
    /^ℹ pass / { passed += $3 }
    /^ℹ (fail|cancelled) / { failed += $3 }
    /^ℹ (skipped|todo) / { skipped += $3 }
    END { print passed + 0, failed + 0, skipped + 0 }' "$check_log"
}

# record WHAT PASSED FAILED SKIPPED
record() {
  local outcome=ok line
  passed=$((passed + $2)) failed=$((failed + $3)) skipped=$((skipped + $4))
  (($4 == 0)) || outcome="$4 skipped"
  (($3 == 0)) || outcome=FAILED
  line="$1: $outcome, $((SECONDS - check_started)) s"
  printf '== %s\n' "$line"
  summary+=$line$'\n'
}

# Prints the totals. Fails if a check failed, or if a test was skipped in CI.
summarize() {
  printf '\n%s\n%d min %d s\n' "$summary" $((SECONDS / 60)) $((SECONDS % 60))
  printf '%d passed, %d failed, %d skipped\n' "$passed" "$failed" "$skipped"
  if [[ ${CI:-} == true ]] && ((skipped > 0)); then fail "CI must run every test. Install the missing tools."; fi
  ((failed == 0))
}
