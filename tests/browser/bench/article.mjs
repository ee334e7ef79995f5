// An article with six pictures, either as figures or as embeds of the same steps.

const NAMES = "broker 1=London, broker 2=Dublin, broker 3=Paris";
const FARE = `<script type="text/plain">
version 4
cluster brokers=3
topic rides partitions=1 replication.factor=3
wait 200
producer taxi-app acks=1
mark healthy
send taxi-app key=cab7 value=start
wait 1s
mark isolated
cut 1-2 both=true
cut 1-3 both=true
send taxi-app key=cab7 value=paid
wait 1s
mark crash
crash 1
wait 12s
mark lost
send taxi-app key=cab9 value=start
wait 2s
</script>`;

const SECTIONS = [
  ["One record", `The leader appends the record, and the followers come and fetch it.
    <a href="#f1" data-kafka-play>Watch it travel</a>, or
    <a href="#f1" data-kafka-do="cut London-Paris both=true; send taxi app key=ada; wait 2s">cut off Paris</a>.`,
  `scene="04" beat="pull" names="${NAMES}, checkout=taxi app"`],
  ["A follower falls behind", `Networks fail. While one follower is out of reach, nothing new is committed, and every
    writer waits for it. <a href="#f2" data-kafka-play>Cut the link</a> and watch the high watermark stand still.`,
  `scene="04" beat="slow" names="${NAMES}, checkout=taxi app"`],
  ["Forgetting", `We only care where each cab is now. Compaction throws away every record that a later one has
    replaced, and leaves the offsets alone.`, 'scene="05a" beat="clean"'],
  ["Two histories", `An old leader can come back with records that nobody else has. It asks where its epoch ended,
    and cuts its log there.`, 'scene="06" beat="stamp"'],
  ["Sharing the work", `Readers come and go too. In a cooperative rebalance, only the partitions that move have to
    stop.`, 'scene="07" beat="cooperative"'],
  ["The night we lost a fare", `We ran with <code>acks=1</code>. All was
    <a href="#f6" data-kafka-play="isolated">healthy</a> until the leader was
    <a href="#f6" data-kafka-play="crash">cut off</a>. Then it <a href="#f6" data-kafka-play="lost">crashed</a>, and the
    fare was <a href="#f6" data-kafka-play>gone</a>.`, `names="${NAMES}"`, FARE],
];

/** `kind` is "figures" or "embeds". */
export function article(labAddress, kind) {
  const sections = SECTIONS.map(([heading, text, attributes, script = ""], index) => {
    const frame = kind === "figures" ? "figure" : script ? "" : "experiments only";
    return `<h2>${heading}</h2><p>${text}</p>
      <figure><kafka-lab id="f${index + 1}" ${frame} ${attributes}>${script}</kafka-lab></figure>`;
  });
  return `<!doctype html><html lang="en"><meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Three copies of a taxi ride</title><link rel="icon" href="data:,">
    <script src="${labAddress}embed.js"></script>
    <style>
      :root { color-scheme: light dark; }
      body { margin: 0; background: light-dark(#fff, #10131c); color: light-dark(#1b1d24, #dfe3ee); }
      main { max-width: 680px; margin: 0 auto; padding: 32px 16px; font: 19px/1.6 Helvetica, Arial, sans-serif; }
      h1 { font-size: 40px; line-height: 1.15; }
      figure { margin: 24px 0; }
      a { color: light-dark(#6a35d0, #b99cff); }
    </style>
    <main><h1>Three copies of a taxi ride</h1>
    <p>When a cab finishes a ride, our app writes one small record to Kafka. Losing it means a driver isn't paid, so
      Kafka keeps three copies. This is the story of how they stay the same.</p>
    ${sections.join("\n")}
    <p>Thanks for reading.</p></main>`;
}
