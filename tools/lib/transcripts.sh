# Runs the transcripts' commands with Kafka's own tools.
# shellcheck disable=SC2154 # interop.sh sets the variables.

transcripts=tests/fixtures/transcripts

# record_transcripts [PROGRAM] — records the chosen ones into the working folder, on Kafka or on the lab's program.
record_transcripts() {
  local file
  ((${#more[@]})) || more=("$transcripts"/*.txt)
  cp "$transcripts"/*.txt "$work"
  for file in "${more[@]}"; do
    step "recording ${file##*/}" record_transcript "$work/${file##*/}" "$@"
  done
}

record_transcript() (
  local logging=$PWD/tests/interop/java
  cd "$(mktemp -d "$work/cluster.XXXXXX")" || exit
  timeout --foreground "$patience_s" java -Xmx512m -cp "$work/classes:$kafka_jars/*" \
    -Dlog4j2.configurationFile="$logging/tools-log4j2.properties" Transcript "$1" "$logging/log4j2.properties" "${@:2}"
)

# Compares the recordings with the output of 'kafka-lab shell', which the Rust tests compare with Kafka's.
compare_transcripts() {
  LAB_TRANSCRIPTS=$work cargo test --quiet --locked --test it -- shell::transcripts
}
