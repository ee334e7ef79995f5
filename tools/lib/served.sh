# The parts of './lab interop' in which real clients connect to 'kafka-lab serve'.
# shellcheck disable=SC2154 # interop.sh sets the variables.

franz_go_version=1.22.6
java_next_version=4.4.0

# save_result CLIENT SENTENCE — prints it, and with --write saves it for the conformance page.
save_result() {
  say "$1: $2"
  [[ $mode == write ]] || return 0
  printf '{\n  "client": "%s",\n  "result": "%s",\n  "date": "%s",\n  "command": "./lab interop %s"\n}\n' \
    "$1" "$2" "$(date -u +%F)" "$served" >"tests/results/clients/$served.json"
}

served_clients() {
  (need_kcat) || lacks "The clients' tests need kcat."
  want_python_client
  has_python_client || lacks "The clients' tests need Python 3 and pip."
  run_java ServedClients "$program" 4.3.1
  KAFKA_LAB=$program timeout "$patience_s" python3 -B -m unittest discover -v -s tests/interop/clients
  save_result "The Java client 4.3.1, confluent-kafka $confluent_kafka_version and kcat" \
    "Each one produced and consumed in a group while the leader crashed, and read every record once, in order. \
Java's share consumer got a released record again, and consumers with client.rack read from their own zone."
}

served_java-next() {
  need_jars tests/interop/java-next/pom.xml "the Java client $java_next_version (22 MB, once)"
  local kafka_jars=$jars
  run_java ServedClients "$program" "$java_next_version"
  save_result "The Java client $java_next_version" "Under both group protocols, it read every acknowledged record \
once, in order, across the leader's crash. Transactions, share groups and reads from followers worked too."
}

served_connect() {
  need_jars tests/interop/connect/pom.xml "MirrorMaker and the file connector (34 MB, once)"
  local kafka_jars="$kafka_jars/*:$jars"
  javac -Xlint:all,-path,-classfile -Werror -proc:none -d "$work/classes" -cp "$work/classes:$kafka_jars/*" \
    tests/interop/connect/{ExactlyOnceSource,Mirroring}.java
  run_java ExactlyOnceSource "$work" "$program"
  run_java Mirroring "$program"
  save_result "Kafka Connect and MirrorMaker 4.3.1" "In distributed mode, an exactly-once source delivered each of \
200 lines once, across the leader's crash and a restart of its task. MirrorMaker 2 copied records and checkpoints to \
a second cluster, where a group resumed from its translated offset."
}

served_franz-go() {
  local source
  command -v go >/dev/null || lacks "Go is missing: https://go.dev/doc/install"
  source=$(go mod download -json "github.com/twmb/franz-go@v$franz_go_version" | sed -n 's/.*"Dir": "\(.*\)".*/\1/p')
  step "compiling franz-go's tests (2 minutes, once)" go -C "$source" test -vet=off -c -o "$work/kgo.test" ./pkg/kgo
  step "compiling an optimised program (minutes, once)" compile_optimised_program
  export KGO_TEST_RECORDS=${KGO_TEST_RECORDS:-20000}
  run_java FranzGo "$target/native/kafka-lab" "$work/kgo.test" | tee "$work/output"
  ! grep -q -e '--- SKIP' "$work/output" || fail "franz-go skipped a test"
  save_result "franz-go $franz_go_version" "Its own TestGroupETL and TestTxnEtl passed unmodified: \
$(grep -c -e '--- PASS: .*/' "$work/output") subtests with $KGO_TEST_RECORDS records each."
}

# compile_streams_program CLASS — also adds the jars of Kafka Streams to kafka_jars.
compile_streams_program() {
  need_jars tests/interop/streams/pom.xml "Kafka Streams (90 MB, once)"
  kafka_jars="$kafka_jars/*:$jars"
  javac -Xlint:all,-path,-classfile -Werror -proc:none -d "$work/classes" -cp "$work/classes:$kafka_jars/*" \
    "tests/interop/streams/$1.java"
}

served_streams() {
  compile_streams_program WordCount
  run_java WordCount "$work" "$program" | tee "$work/output"
  save_result "Kafka Streams 4.3.1" "$(tail -1 "$work/output")"
}

served_transcripts() {
  # One transcript needs newer share requests and one command needs ListOffsets v11, which the lab doesn't serve.
  cp -R "$transcripts" "$work/supported"
  sed '/^\$ .*--time earliest-pending-upload/{N;d;}' "$transcripts/tiered-storage.txt" \
    >"$work/supported/tiered-storage.txt"
  local transcripts=$work/supported file
  for file in "$transcripts"/*.txt; do [[ $file == *share-options* ]] || more+=("$file"); done
  record_transcripts "$program"
  LAB_SERVED=1 compare_transcripts
  save_result "Kafka 4.3.1's command-line tools" "$(cat "${more[@]}" | grep -c '^\$ .*kafka-') commands printed the \
same as on a real cluster, apart from ids, times, addresses, a share group's lag and the level of streams.version."
}
