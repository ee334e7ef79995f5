// <kafka-lab scene="02">: a stage of the lab in your page. What it takes and says: docs/embedding.md. No dependency.
(() => {
  "use strict";
  const NAMESPACE = "kafka-lab";
  const VERSION = 1;
  // What goes into the frame's address as it stands. `beat` and `theme` may change while the frame is there.
  const OPTIONS = ["beat", "panels", "controls", "autoplay", "lang", "text", "run", "at", "brief", "design", "surprise",
    "params", "only", "storage", "attempt", "pass", "activity", "experiments"];
  const SWITCHES = ["controls", "autoplay", "only", "storage", "experiments"];
  const OWN_SCRIPT = document.currentScript?.src ?? document.querySelector('script[src$="/embed.js"]')?.src;
  const FIRST_HEIGHT_PX = 420;
  const HEIGHT_MOST_PX = 20_000;
  // A page that adapts to its frame leaves this much of the window for the host's header. A phone has
  // little to spare.
  const windowMargin = () => (innerWidth <= 640 ? 24 : 96);
  // How near the viewport an embed starts to load.
  const NEAR_VIEWPORT = { rootMargin: "400px", scrollMargin: "400px" };
  // A host that listens for these may be waiting for them.
  const START_EVENTS = ["kafka-lab-ready", "kafka-lab-attempt"];
  const system = matchMedia("(prefers-color-scheme: dark)");

  class KafkaLab extends HTMLElement {
    static observedAttributes = ["src", "scene", "theme", "label", "height", "loading", ...OPTIONS];

    #frame;
    #origin;
    #isReady = false;
    #waiting = [];
    #sent = 0;
    #shadow = this.attachShadow({ mode: "open" });
    #hear = (event) => this.#receive(event);
    #follow = () => this.#sendTheme();
    #hostStyle = new MutationObserver(this.#follow);
    #sizes = new ResizeObserver(() => this.#sendFit());
    #fits = false;
    #requested;
    #fitWindow = () => this.#resize();
    #latestAttempt;
    #isWanted = false;
    #nearness = new IntersectionObserver((entries) => {
      // A host may hide an embed until it is ready.
      if (entries.at(-1).isIntersecting || this.getClientRects().length === 0) this.#want();
    }, NEAR_VIEWPORT);

    connectedCallback() {
      this.style.display = "block";
      addEventListener("resize", this.#fitWindow);
      addEventListener("message", this.#hear);
      system.addEventListener("change", this.#follow);
      // A theme switch may change any attribute of any ancestor.
      for (let ancestor = this; ancestor; ancestor = ancestor.parentElement ?? ancestor.getRootNode().host) {
        this.#hostStyle.observe(ancestor, { attributes: true });
      }
      if (this.#isWanted) this.#build();
      else this.#wait();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#hear);
      system.removeEventListener("change", this.#follow);
      removeEventListener("resize", this.#fitWindow);
      this.#hostStyle.disconnect();
      this.#sizes.disconnect();
      this.#nearness.disconnect();
      this.#shadow.replaceChildren();
      this.#frame = undefined;
    }

    attributeChangedCallback(name, before, now) {
      if (before === now) return;
      if (name === "height") this.style.height = /^\d+$/.test(now) ? `${now}px` : now;
      if (name === "attempt" || name === "scene") this.#latestAttempt = undefined;
      // A host that keeps the attempt expects to hear of it.
      const isEager = name === "attempt" || (name === "loading" && now?.toLowerCase() === "eager");
      if (isEager && !this.#frame) return this.#want();
      if (!this.#frame || name === "loading") return;
      if (name === "theme") this.#sendTheme();
      else if (name === "height") this.#sendFit();
      else if (name === "label") this.#frame.title = this.#title();
      else if (name === "beat" && now && this.#isReady) this.load({ beat: now });
      else this.#build();
    }

    addEventListener(type, ...rest) {
      super.addEventListener(type, ...rest);
      if (START_EVENTS.includes(type)) this.#want();
    }

    /** Plays on from where the stage stands. */
    play() { this.#command("play"); }

    pause() { this.#command("pause"); }

    /** To a moment, as a number or { moment }, or to the beginning of a step, { beat }. */
    seek(place) { this.#command("seek", typeof place === "number" ? { moment: place } : place); }

    /** Another scene, another step, a script or a link's run: { scene, beat, script } or { scene, beat, run }. */
    load(what) { this.#command("load", what); }

    /** Resumes from the `attempt` or `full` of an attempt event. Without one, starts a new attempt. */
    restore(attempt) {
      this.#latestAttempt = undefined;
      if (this.getAttribute("attempt") !== (attempt ?? "")) this.setAttribute("attempt", attempt ?? "");
      else if (this.#frame) this.#build();
      this.#want();
    }

    /** Tells the reader that the decision event with this `detail.id` has been stored. */
    acknowledge(id) { this.#command("ack", { answers: id }); }

    // Keeps the frame's place, and shows the link inside, until the reader comes near.
    #wait() {
      const place = document.createElement("div");
      Object.assign(place.style, { height: `${FIRST_HEIGHT_PX}px`, minHeight: "100%", maxHeight: "100%" });
      place.append(document.createElement("slot"));
      this.#shadow.replaceChildren(place);
      this.#nearness.observe(this);
    }

    #want() {
      if (this.#isWanted) return;
      this.#isWanted = true;
      this.#nearness.disconnect();
      // Otherwise it is about to be connected.
      if (this.#shadow.firstChild) this.#build();
    }

    #command(type, fields) {
      this.#want();
      this.#send(type, fields);
    }

    #build() {
      const base = this.getAttribute("src") ?? OWN_SCRIPT;
      let address;
      try {
        address = labAddress(base);
      } catch {
        // The link inside stays in sight.
        this.#shadow.replaceChildren(document.createElement("slot"));
        console.warn(`kafka-lab: can't find the lab; src is ${base}`);
        return;
      }
      this.#origin = address.origin;
      this.#lastTheme = this.#theme();
      this.#isReady = false;
      this.#waiting = [];
      this.#fits = this.hasAttribute("height");
      this.#requested = { height: FIRST_HEIGHT_PX };
      address.hash = `/embed/v1/${encodeURIComponent(this.getAttribute("scene") ?? "tracer")}?${this.#query()}`;
      const frame = document.createElement("iframe");
      // The lab saves each frame's work under its name, which is hashed to keep the page's address private.
      const place = this.id || [...this.getRootNode().querySelectorAll(this.localName)].indexOf(this);
      const hash = [...location.href.split("#")[0]].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) >>> 0, 0);
      frame.name = `${NAMESPACE}-${hash}-${place}`;
      frame.sandbox = "allow-scripts allow-same-origin allow-forms allow-downloads";
      frame.allow = "clipboard-write";
      frame.title = this.#title();
      // By the CSSOM, which a page's content security policy leaves alone.
      // The percentages only take effect if the page gives the element a height.
      Object.assign(frame.style,
        { display: "block", width: "100%", minHeight: "100%", maxHeight: "100%", border: "0" });
      frame.src = address.href;
      this.#frame = frame;
      this.#shadow.replaceChildren(frame);
      this.#resize();
      this.#sizes.disconnect();
      this.#sizes.observe(frame);
    }

    #resize() {
      if (!this.#frame) return;
      const { height, flexible } = this.#requested;
      const room = Math.max(FIRST_HEIGHT_PX, innerHeight - windowMargin());
      this.#frame.style.height = `${Math.min(height, flexible ? room : HEIGHT_MOST_PX)}px`;
      this.#sendFit();
    }

    // If the frame doesn't get the height that it asked for, the page has chosen one.
    #sendFit() {
      const { offsetHeight, style } = this.#frame;
      const fit = this.hasAttribute("height") || Math.abs(offsetHeight - parseFloat(style.height)) > 1;
      if (offsetHeight === 0 || fit === this.#fits) return;
      this.#fits = fit;
      this.#send("fit", { fit });
    }

    // Repeats a key that the lab doesn't use. If the page acts on it, the page gets the keyboard back.
    #press({ key, code, keyCode, shiftKey }) {
      if (this.#shadow.activeElement !== this.#frame) return;
      const init = { key, code, keyCode, which: keyCode, shiftKey, bubbles: true, cancelable: true, composed: true };
      if (this.dispatchEvent(new KeyboardEvent("keydown", init))) return;
      this.#frame?.blur();
      window.focus();
    }

    #query() {
      const query = new URLSearchParams({ theme: this.#theme() });
      // A page from a file or in a sandbox has no origin to be known by.
      if (origin !== "null") query.set("origin", origin);
      for (const name of OPTIONS.filter((name) => this.hasAttribute(name))) {
        const value = this.getAttribute(name);
        query.set(name, SWITCHES.includes(name) && value !== "0" && value !== "false" ? "1" : value);
      }
      for (const name of SWITCHES) if (query.get(name) === "false") query.set(name, "0");
      if (this.#fits) query.set("fit", "1");
      // A frame that is rebuilt, for example because the element was moved, must not lose the reader's work.
      if (query.has("attempt") && this.#latestAttempt) query.set("attempt", this.#latestAttempt);
      return query;
    }

    #title() {
      const inside = this.textContent.trim();
      return this.getAttribute("label") || inside || `Build your own Kafka, scene ${this.getAttribute("scene") ?? ""}`;
    }

    // What the host page is drawn in: its own color-scheme if it has settled on one, else the reader's system.
    #theme() {
      const asked = this.getAttribute("theme") ?? "auto";
      if (asked !== "auto") return asked;
      const schemes = getComputedStyle(this).colorScheme.split(" ").filter((word) => /^(light|dark)$/.test(word));
      if (schemes.length === 1) return schemes[0];
      return system.matches ? "dark" : "light";
    }

    #lastTheme;
    #sendTheme() {
      const theme = this.#theme();
      if (this.#frame && theme !== this.#lastTheme) this.#send("theme", { theme });
      this.#lastTheme = theme;
    }

    #send(type, fields = {}) {
      if (!this.#isReady) {
        this.#waiting.push([type, fields]);
        return;
      }
      this.#sent += 1;
      const message = { ...fields, ns: NAMESPACE, v: VERSION, id: this.#sent, type };
      this.#frame?.contentWindow?.postMessage(message, this.#origin);
    }

    #receive(event) {
      if (!this.#frame || event.source !== this.#frame.contentWindow || event.origin !== this.#origin) return;
      const message = event.data;
      if (message?.ns !== NAMESPACE || message.v !== VERSION || typeof message.type !== "string") return;
      if (message.type === "resize" && message.height > 0) {
        this.#requested = message;
        this.#resize();
      }
      if (message.type === "attempt") this.#latestAttempt = message.full;
      if (message.type === "ready" && !this.#isReady) {
        this.#isReady = true;
        for (const [type, fields] of this.#waiting.splice(0)) this.#send(type, fields);
      }
      const init = { bubbles: true, cancelable: true, composed: true, detail: message };
      const isAllowed = this.dispatchEvent(new CustomEvent(`kafka-lab-${message.type}`, init));
      if (message.type === "key" && isAllowed) this.#press(message);
    }
  }

  // `src` may name this script, the lab's page, or its folder with or without a slash.
  function labAddress(src) {
    const address = new URL(src, document.baseURI);
    if (/\.html?$/.test(address.pathname)) return address;
    if (src !== OWN_SCRIPT && !/(\/|\.js)$/.test(address.pathname)) address.pathname += "/";
    return new URL(".", address);
  }

  if (!customElements.get("kafka-lab")) customElements.define("kafka-lab", KafkaLab);
})();
