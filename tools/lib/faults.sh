# './lab interop faults': the examples of docs/faults.md, on the fixtures for pytest and JUnit.
# shellcheck disable=SC2154 # interop.sh sets the variables.

pytest_version=9.2.0

need_pytest() {
  local home=$cache/pytest-$pytest_version
  export PYTHONPATH=$home${PYTHONPATH:+:$PYTHONPATH}
  [[ ! -e $home/done ]] || return 0
  step "installing pytest (seconds, once)" \
    python3 -m pip install -U --only-binary :all: --target "$home" "pytest==$pytest_version"
  touch "$home/done"
}

served_faults() {
  local tests=$PWD/tests/interop/faults settings=$PWD/tests/interop/java/log4j2.properties classpath
  want_python_client
  has_python_client || lacks "The fault examples need Python 3 and pip."
  need_pytest
  need_jars "$tests/pom.xml" "JUnit (3 MB, once)"
  classpath="$work/faults:$kafka_jars/*:$jars/*"
  javac -Xlint:all,-path,-classfile -Werror -proc:none -d "$work/faults" -cp "$classpath" "$tests"/*.java
  export KAFKA_LAB=$program PYTEST_DISABLE_PLUGIN_AUTOLOAD=1
  # The recordings of failed tests go to the working folder.
  (
    cd "$work" || exit
    # Both mostly wait, so they run side by side.
    timeout "$patience_s" python3 -B -m pytest -q -p no:cacheprovider "$tests" &
    timeout "$patience_s" java -Xmx512m -Dinterop.log=client.log -Dlog4j2.configurationFile="$settings" \
      -cp "$classpath" org.junit.platform.console.ConsoleLauncher execute --disable-banner --fail-if-no-tests \
      --details=summary --select-class FaultExamplesTest
    wait $!
  )
}
