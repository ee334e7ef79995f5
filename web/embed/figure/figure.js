// A figure: a frame with only the picture, and a row under it. It holds a frame only while it is near the viewport.
import { FIGURE_OPTIONS, isOn, labAddress, optionsOf } from "../address.js";
import { documentParsed, hasAllChildren, nameOf, stillOf } from "../children.js";
import { Frame } from "../frame.js";
import { create, setAttributes, setText } from "./dom.js";
import { Playback } from "./playback.js";
import { Row } from "./row.js";
import { adoptStyles } from "./styles.js";
import { Viewport } from "./viewport.js";

/**
 * @import { Fields, Message } from "../frame.js"
 * @import { PageTheme } from "../theme.js"
 * @import { State } from "./playback.js"
 */

/** These can change without starting the figure again. */
const LIVE_ATTRIBUTES = ["caption", "loop", "label", "height"];
const NOT_LOADED = "This figure couldn’t be loaded. Press Play to try again.";

export class Figure {
  #element;
  #shadow;
  #theme;
  #frame;
  #viewport;
  #playback;
  #row = new Row((type, fields) => this.command(type, fields));
  #standIn = create("slot");
  #picture = create("div", { class: "picture" }, this.#standIn);
  #description = create("span", { id: "description", hidden: "" });
  #box = create("div", { class: "figure", role: "figure" }, this.#picture, this.#row.element, this.#description);
  #isConnected = false;
  /** The page has asked for it from afar, so it keeps its frame until the reader has come by. */
  #isWanted = false;
  /** The page has loaded something that the attributes don't describe, which a new frame wouldn't show. */
  #isReplaced = false;
  #hasFailed = false;
  /** The frame's latest `ready` message. */
  #about = /** @type {Fields | undefined} */ (undefined);
  /** @type {string | undefined} */
  #refusal;
  /** A frame whose own page didn't arrive has no way of saying so. */
  #onOnline = () => {
    if (this.#frame.isOpen && (this.#frame.isIncomplete || !this.#playback.state?.drawn)) this.#loadAgain();
  };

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
      look: () => theme.ofFigure(),
      options: () => ({ figure: "1", ...optionsOf(element, FIGURE_OPTIONS) }),
      mount: (iframe) => this.#mount(iframe),
      fail: (note) => this.#fail(note),
      receive: (message) => this.#receive(message),
    });
    this.#viewport = new Viewport(element, {
      onDistance: () => this.#loadOrRelease(),
      onSight: () => {
        this.#playback.followViewport();
        this.#render();
      },
    });
    this.#playback = this.#createPlayback();
  }

  connect() {
    this.#isConnected = true;
    adoptStyles(this.#shadow);
    this.#shadow.replaceChildren(this.#box);
    this.#viewport.watch();
    addEventListener("online", this.#onOnline);
    this.followTheme();
    this.#render();
    if (!hasAllChildren(this.#element)) documentParsed().then(() => this.#render());
    this.#loadOrRelease();
  }

  disconnect() {
    this.#isConnected = false;
    if (this.#isReplaced) this.#restart();
    this.#viewport.unwatch();
    removeEventListener("online", this.#onOnline);
    this.#release();
    this.#shadow.replaceChildren();
    this.#shadow.adoptedStyleSheets = [];
  }

  /** Loads it, however far from the viewport it is. */
  want() {
    this.#isWanted = this.#viewport.isFar;
    if (this.#isConnected) this.#frame.open();
  }

  /**
   * @param {string} type
   * @param {Fields} fields
   */
  command(type, fields = {}) {
    if (this.#frame.isIncomplete && type !== "pause") this.#loadAgain();
    this.#refusal = undefined;
    this.#isReplaced ||= type === "load";
    this.#playback.commanded(type, fields);
    // A page that pauses all of its figures shouldn't load them all.
    if (type !== "pause") this.want();
    this.#frame.send(type, fields);
    this.#render();
  }

  /** @param {string} name */
  attributeChanged(name) {
    if (!LIVE_ATTRIBUTES.includes(name)) this.#restart();
    this.#render();
  }

  followTheme() {
    if (!this.#isConnected) return;
    const look = this.#theme.ofFigure();
    // The still follows this, and a browser paints a frame opaque unless both have the same scheme.
    this.#box.style.colorScheme = look.theme;
    this.#box.style.setProperty("--on-accent", look.onAccent ?? null);
    this.#frame.sendLook(look);
  }

  #createPlayback() {
    return new Playback(this.#element, this.#frame, this.#viewport, () => this.#render());
  }

  #restart() {
    const wasOpen = this.#frame.isOpen;
    this.#frame.reset();
    this.#release();
    this.#playback.cancelLoop();
    this.#playback = this.#createPlayback();
    this.#about = this.#refusal = undefined;
    this.#isReplaced = false;
    if (wasOpen && this.#isConnected) this.#frame.open();
  }

  #loadAgain() {
    this.#release();
    this.#frame.open();
  }

  #loadOrRelease() {
    const { isNear, isFar } = this.#viewport;
    if (isNear || this.#isWanted) this.#frame.open();
    if (!isFar) this.#isWanted = false;
    const isEager = this.#element.getAttribute("loading")?.toLowerCase() === "eager";
    // An experiment exists only in its frame.
    const mustStay = this.#isWanted || isEager || this.#isReplaced || this.#playback.state?.forked;
    if (isFar && !mustStay) this.#release();
  }

  #release() {
    this.#playback.suspend();
    this.#frame.close();
    this.#picture.querySelector("[role=alert]")?.remove();
    this.#hasFailed = false;
    this.#render();
  }

  /** @param {HTMLIFrameElement} iframe */
  #mount(iframe) {
    this.#picture.append(iframe);
    this.followTheme();
    this.#render();
  }

  /** @param {HTMLElement} [note] */
  #fail(note) {
    this.#hasFailed = true;
    if (note) this.#picture.append(note);
    this.#render();
  }

  /** @param {Message} message */
  #receive(message) {
    if (message.type === "ready") {
      this.#about = message;
      this.#hasFailed = false;
      if (!this.#playback.state?.drawn) this.#playback.restore();
    } else if (message.type === "state") {
      this.#playback.receive(/** @type {Message & State} */ (message));
    } else if (message.type === "error" && message.fatal) {
      this.#hasFailed = true;
    } else if (message.type === "error" && /^(do|play|seek)/.test(message.place)) {
      this.#refusal = String(message.message).replace(/`([^`]*)`/g, "“$1”");
    }
    this.#render();
  }

  #render() {
    if (!this.#isConnected) return;
    const { state, action } = this.#playback;
    const still = stillOf(this.#element);
    const name = nameOf(this.#element) || this.#about?.title || "Kafka figure";
    setAttributes(this.#box, { "aria-label": name, "aria-describedby": "description" });
    setText(this.#description, still?.alt ?? "");
    this.#box.classList.toggle("has-still", still !== null);
    this.#renderPicture(name);
    const { isIncomplete } = this.#frame;
    this.#row.show({
      state,
      action: isIncomplete ? "play" : action,
      caption: this.#caption(),
      refusal: isIncomplete ? NOT_LOADED : this.#refusal,
      link: this.#link(),
      isDisabled: this.#hasFailed && !isIncomplete,
    });
  }

  /** @param {string} name */
  #renderPicture(name) {
    const { iframe } = this.#frame;
    // A frame paints nothing until it has been on screen, and a screenshot of the whole page would show the gap.
    const hasBeenSeen = this.#box.classList.contains("is-live") || !this.#viewport.isOffScreen;
    const hasPicture = hasBeenSeen && this.#playback.state?.drawn === true;
    const isLive = this.#hasFailed ? this.#picture.childElementCount > 1 : hasPicture;
    const root = /** @type {Document | ShadowRoot} */ (this.#element.getRootNode());
    // The link that stands in is about to be hidden.
    if (isLive && root.activeElement !== this.#element && this.#element.contains(root.activeElement)) this.#row.focus();
    this.#box.classList.toggle("is-live", isLive);
    if (!iframe) return;
    setAttributes(iframe, { title: name });
    // A mistake's text can be selected. Otherwise the wheel, a swipe and Tab all pass over a picture without buttons.
    const hasControls = isOn(this.#element, "experiments") || this.#element.getAttribute("beat") === "opener";
    iframe.inert = !isLive || !(this.#hasFailed || hasControls);
  }

  /** The author's caption for the latest mark that has one, or else for the whole figure, or else the lab's. */
  #caption() {
    const { mark, caption = "" } = this.#playback.state ?? {};
    /** @type {string[]} */
    const marks = this.#about?.marks ?? [];
    const passed = marks.slice(0, mark ? marks.lastIndexOf(mark) + 1 : 0).reverse();
    const attributes = [...passed.map((name) => `caption-${name}`), "caption"];
    return attributes.map((name) => this.#element.getAttribute(name)).find((text) => text !== null) ?? caption;
  }

  #link() {
    const [route, lab] = [this.#about?.link, labAddress(this.#element)];
    if (lab && route?.startsWith("#")) return new URL(route, lab).href;
    return this.#element.querySelector("a")?.href;
  }
}
