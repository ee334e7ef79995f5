// An embed with the lab's own controls. It loads once, and takes the height that its frame asks for.
import { EMBED_OPTIONS, optionsOf } from "./address.js";
import { nameOf } from "./children.js";
import { Frame } from "./frame.js";
import { hasScript } from "./script.js";

/**
 * @import { Fields, Message } from "./frame.js"
 * @import { PageTheme } from "./theme.js"
 */

const HEIGHT_MIN_PX = 420;
const HEIGHT_MAX_PX = 20_000;
/** What most frames ask for. It is `EmbedSpec::HEIGHT_PX` in the app. */
const USUAL_HEIGHT_PX = 700;
/** How near the viewport an embed starts to load. */
const NEAR_VIEWPORT = { rootMargin: "400px", scrollMargin: "400px" };
/** The percentages only take effect if the page gives the element a height. */
const BOX_STYLE = { display: "block", width: "100%", minHeight: "100%", maxHeight: "100%", border: "0" };

/** Leaves room for the host's header. A phone has little to spare. */
const roomPx = () => Math.max(HEIGHT_MIN_PX, innerHeight - (innerWidth <= 640 ? 24 : 96));

export class Panel {
  #element;
  #shadow;
  #theme;
  #frame;
  /** Keeps the frame's place, and shows the link inside, until the reader comes near. */
  #placeholder = document.createElement("div");
  #isConnected = false;
  #isWanted = false;
  #fits = false;
  /** @type {Fields | undefined} */
  #requested;
  /** @type {string | undefined} */
  #latestAttempt;
  #onResize = () => this.#resize();
  #sizes = new ResizeObserver(() => this.#sendFit());
  #nearness = new IntersectionObserver((entries) => {
    // A host may hide an embed until it is ready.
    if (entries.at(-1)?.isIntersecting || this.#element.getClientRects().length === 0) this.want();
  }, NEAR_VIEWPORT);

  /**
   * @param {HTMLElement} element
   * @param {ShadowRoot} shadow
   * @param {PageTheme} theme
   */
  constructor(element, shadow, theme) {
    this.#element = element;
    this.#shadow = shadow;
    this.#theme = theme;
    this.#frame = new Frame(element, {
      look: () => theme.ofEmbed(),
      options: () => this.#options(),
      mount: (iframe) => this.#mount(iframe),
      fail: (note) => shadow.replaceChildren(note ?? document.createElement("slot")),
      receive: (message) => this.#receive(message),
    });
    Object.assign(this.#placeholder.style, BOX_STYLE);
    this.#placeholder.append(document.createElement("slot"));
  }

  connect() {
    this.#isConnected = true;
    this.#element.style.display = "block";
    addEventListener("resize", this.#onResize);
    this.#start();
  }

  disconnect() {
    this.#isConnected = false;
    removeEventListener("resize", this.#onResize);
    this.#sizes.disconnect();
    this.#nearness.disconnect();
    this.#frame.reset();
    this.#shadow.replaceChildren();
  }

  /** Loads it, however far from the viewport it is. */
  want() {
    this.#isWanted = true;
    this.#nearness.disconnect();
    if (this.#isConnected) this.#frame.open();
  }

  /**
   * @param {string} type
   * @param {Fields} [fields]
   */
  command(type, fields) {
    this.want();
    this.#frame.send(type, fields);
  }

  /** @param {string} name */
  attributeChanged(name) {
    if (name === "attempt" || name === "scene") this.#latestAttempt = undefined;
    if (!this.#isConnected || ["caption", "loop", "from", "to"].includes(name)) return;
    const beat = this.#element.getAttribute("beat");
    if (name === "height") this.#sendFit();
    else if (name === "label") this.#name();
    else if (name === "beat" && beat && this.#frame.isReady) this.#frame.send("load", { beat });
    else this.#start();
  }

  followTheme() {
    if (this.#frame.iframe) this.#frame.sendLook(this.#theme.ofEmbed());
  }

  #start() {
    this.#frame.reset();
    this.#requested = undefined;
    this.#shadow.replaceChildren(this.#placeholder);
    this.#resize();
    if (this.#isWanted) this.#frame.open();
    else this.#nearness.observe(this.#element);
  }

  #options() {
    const options = optionsOf(this.#element, EMBED_OPTIONS);
    this.#fits = this.#element.hasAttribute("height");
    if (this.#fits) options.fit = "1";
    // A frame that is rebuilt, for example because the element was moved, must not lose the reader's work.
    if ("attempt" in options && this.#latestAttempt) options.attempt = this.#latestAttempt;
    return options;
  }

  /** @param {HTMLIFrameElement} iframe */
  #mount(iframe) {
    Object.assign(iframe.style, BOX_STYLE);
    this.#name();
    this.#shadow.replaceChildren(iframe);
    this.#resize();
    this.#sizes.disconnect();
    this.#sizes.observe(iframe);
  }

  #name() {
    const fallback = `Build your own Kafka, scene ${this.#element.getAttribute("scene") ?? ""}`;
    if (this.#frame.iframe) this.#frame.iframe.title = nameOf(this.#element) || fallback;
  }

  /** @param {Message} message */
  #receive(message) {
    if (message.type === "attempt") this.#latestAttempt = message.full;
    if (message.type === "resize" && message.height > 0) {
      this.#requested = message;
      this.#resize();
    }
  }

  /** What the frame is going to ask for, so that the page doesn't move when it does. See `View::sizing` in the app. */
  #expectedRequest() {
    const scene = hasScript(this.#element) ? "sandbox" : this.#element.getAttribute("scene");
    const isDrillList = scene === "drills" && !this.#element.getAttribute("beat");
    const growsWithContent = scene === "incidents" || isDrillList;
    return { height: growsWithContent ? HEIGHT_MIN_PX : USUAL_HEIGHT_PX, flexible: true };
  }

  #resize() {
    const { height, flexible } = this.#requested ?? this.#expectedRequest();
    const box = this.#frame.iframe ?? this.#placeholder;
    box.style.height = `${Math.min(height, flexible ? roomPx() : HEIGHT_MAX_PX)}px`;
    this.#sendFit();
  }

  /** If the frame doesn't get the height that it asked for, the page has chosen one. */
  #sendFit() {
    if (!this.#frame.iframe) return;
    const { offsetHeight, style } = this.#frame.iframe;
    const fit = this.#element.hasAttribute("height") || Math.abs(offsetHeight - parseFloat(style.height)) > 1;
    if (offsetHeight === 0 || fit === this.#fits) return;
    this.#fits = fit;
    this.#frame.send("fit", { fit });
  }
}
