// The source of embed.js, which defines <kafka-lab>. docs/embedding.md and docs/figures.md say what it does.
// The build bundles these modules into one classic script without dependencies.
import { KafkaLab } from "./element.js";
import { followProseLink } from "./prose_links.js";

// A page may load this script once for each embed.
if (!customElements.get("kafka-lab")) {
  customElements.define("kafka-lab", KafkaLab);
  // Captured, because many sites handle clicks on links themselves.
  document.addEventListener("click", followProseLink, { capture: true });
}
