# holds the lab against a real Kafka 4.3.1: files, compaction, chosen partitions, client code, and whole stories
# usage: ./lab interop segments|cleanings|partitions|programs
#        ./lab interop cluster [--write] [STORY…]
#        ./lab interop designs
#
#   segments     a broker starts on partition folders that the lab wrote, once as after a clean stop and once as after a
#                crash; real consumers read them, real producers append to them, and the lab reads all of it again
#   cleanings    a broker's log cleaner and the lab's clean the same compacted partitions and must leave the same
#                files; then a broker starts on the lab's, and real consumers read what is left
#   partitions   a real producer and the lab's send the same records: each key must be in the same partition, before and
#                after the topic grows, and without keys as many records must be in a row in one partition
#   programs     the client code of scene 01a runs against a broker, and must print and store what the lab says; the
#                Python one needs Python 3 and pip
#   designs      brokers, Kafka's tools and Java clients run with the configuration that the design canvas puts out
#                for its briefs, and what --describe prints must be read back as the same design
#   cluster      three brokers and three controllers play the lab's scripts, with crashes, frozen processes, cut
#                connections and groups of consumers; at each mark both must say the same of leaders, replicas, logs and
#                clients. Without the names of stories (tests/interop/scripts) all are played, which takes fourteen
#                minutes. --write keeps what the site's conformance page shows; what it has of other stories stays
#
# It needs a JDK 17 or newer and Maven, which gets Kafka's jars (54 MB, once). Without them it names what is missing and
# exits with 3. Everything only listens on 127.0.0.1. If something is wrong the folder it worked in is kept and named.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
more=() patience_s=300 results=
case "$*" in
  segments) verb=Segments ;;
  cleanings) verb=Cleanings ;;
  # Most of its time is spent starting things, where Java's optimising compiler only costs.
  designs) verb=Designs patience_s=900 && export JDK_JAVA_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' ;;
  partitions) verb=Partitions ;;
  programs) verb=Programs ;;
  cluster | cluster\ *)
    verb=Stories patience_s=1800
    shift
    [[ ${1:-} == --write ]] && results=tests/results/stories.json && shift
    for story in "$@"; do
      more+=("tests/interop/scripts/$story.lab")
      [[ -f ${more[-1]} ]] || wrong "there is no story '$story'; there are: $(cd tests/interop/scripts && echo *)"
    done
    ((${#more[@]})) || more=(tests/interop/scripts/*.lab)
    ;;
  *) wrong "'interop' takes one word, segments, cleanings, partitions, programs, designs or cluster, found '$*'" ;;
esac
began=$SECONDS
need_rust
need_jdk
need_kafka_jars
[[ $verb != Programs ]] || want_python_client

step "compiling the lab's part (a minute, once)" \
  cargo_native kafka-lab-tests --package kafka-lab --features kafka-lab/cli --example interop --bin kafka-lab
work=$(mktemp -d)
finish() {
  local code=$?
  if ((code == 0)); then rm -rf "$work"; else say "kept: $work" >&2; fi
}
trap finish EXIT
step "compiling the part with the broker" \
  javac -Xlint:all,-path,-processing,-classfile -d "$work/classes" -cp "$kafka_jars/*" tests/interop/java/src/*.java
# A minute is usual; a broker that never stops must not keep anybody waiting.
timeout --foreground "$patience_s" java -Xmx512m -Dinterop.log="$work/broker.log" \
  -Dlog4j2.configurationFile=tests/interop/java/log4j2.properties -cp "$work/classes:$kafka_jars/*" \
  "$verb" "$work" "$target/debug/examples/interop" "$target/debug/kafka-lab" "${results:-$work/results.json}" \
  "${more[@]}"
[[ $verb != Programs ]] || has_python_client || lacks "The Python programs were skipped: they need Python 3 and pip."
say "a real Kafka and the lab agree, $((SECONDS - began)) s"
