# './lab interop billing' and './lab interop consumer': consumers whose work fails. Both replace this shell.
# shellcheck disable=SC2154 # interop.sh sets the variables.

need_judge() {
  want_python_client
  has_python_client || lacks "The judge needs Python 3 and pip."
  [[ -z ${KAFKA_LAB:-} ]] || return 0
  need_rust
  step "compiling the program (minutes, once)" cargo_native --bin kafka-lab
  export KAFKA_LAB=$program
}

need_broker() {
  need_jdk
  need_kafka_jars
  compile_broker_classes
  export BROKER_CLASSPATH="$classes:$kafka_jars/*"
}

test_billing() {
  need_judge
  need_broker
  need_python_venv
  need_curl
  exec python3 -B tests/interop/failing_work/suite.py "$@"
}

judge_consumer() {
  local judge=$PWD/tests/interop/failing_work/judge.py
  need_judge
  [[ " $* " != *" --cluster"[=\ ]"kafka "* ]] || need_broker
  cd "$came_from" || exit
  exec python3 -B "$judge" "$@"
}
