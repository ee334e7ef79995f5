# holds the lab against a real Kafka 4.3.1: files, compaction, chosen partitions, client code, stories, random scripts
# usage: ./lab interop segments|cleanings|partitions|programs
#        ./lab interop cluster [--write] [STORY…]
#        ./lab interop random [--write] [--seeds A..B]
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
#                clients. Without the names of stories (tests/interop/scripts) all are played, which takes 20 minutes
#   random       real clients and brokers play a random script for each seed from A to B-1 (default: 0..100, a quarter
#                of an hour). Logs, reads, positions, committed offsets and errors must match the lab's after every
#                step. A script that differs is printed with both results
#
# --write saves Kafka's outcomes in tests/interop/recorded, where the Rust tests compare the lab with them, and updates
# the conformance page's results. Recordings of other stories and seeds are kept.
#
# It needs a JDK 17 or newer and Maven, which gets Kafka's jars (54 MB, once). Without them it names what is missing and
# exits with 3. Everything only listens on 127.0.0.1. If something is wrong the folder it worked in is kept and named.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
more=() patience_s=300 mode=check
case "$*" in
  segments) verb=Segments ;;
  cleanings) verb=Cleanings ;;
  # Most of its time is spent starting things, where Java's optimising compiler only costs.
  designs) verb=Designs patience_s=900 && export JDK_JAVA_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' ;;
  partitions) verb=Partitions ;;
  programs) verb=Programs ;;
  cluster | cluster\ *)
    verb=Stories patience_s=2400
    shift
    [[ ${1:-} == --write ]] && mode='write' && shift
    for story in "$@"; do
      more+=("tests/interop/scripts/$story.lab")
      [[ -f ${more[-1]} ]] || wrong "there is no story '$story'; there are: $(cd tests/interop/scripts && echo *)"
    done
    ((${#more[@]})) || more=(tests/interop/scripts/*.lab)
    ;;
  random | random\ *)
    verb=RandomScripts seeds=0..100
    shift
    while (($#)); do
      case $1 in
        --write) mode='write' ;;
        --seeds) seeds=${2:-} && shift ;;
        *) wrong "'interop random' takes --write and --seeds A..B, found '$1'" ;;
      esac
      shift || true
    done
    count=0
    [[ $seeds =~ ^([0-9]{1,9})\.\.([0-9]{1,9})$ ]] && count=$((10#${BASH_REMATCH[2]} - 10#${BASH_REMATCH[1]}))
    ((count > 0)) || wrong "--seeds takes a range with at least one seed, such as 0..100, found '$seeds'"
    more=("$seeds") patience_s=$((900 + 30 * count))
    export JDK_JAVA_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
    ;;
  *) wrong "'interop' takes segments, cleanings, partitions, programs, designs, cluster or random, found '$*'" ;;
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
  "$verb" "$work" "$target/debug/examples/interop" "$target/debug/kafka-lab" "$mode" "${more[@]}"
[[ $verb != Programs ]] || has_python_client || lacks "The Python programs were skipped: they need Python 3 and pip."
say "a real Kafka and the lab agree, $((SECONDS - began)) s"
