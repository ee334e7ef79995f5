// The element's public face: its attributes and its methods.
import { EMBED_OPTIONS, FIGURE_OPTIONS, isOn } from "./address.js";
import { Figure } from "./figure/figure.js";
import { Panel } from "./panel.js";
import { PageTheme } from "./theme.js";

/** @import { Fields } from "./frame.js" */

/** A host that listens for these may be waiting for them. */
const START_EVENTS = ["kafka-lab-ready", "kafka-lab-attempt"];

export class KafkaLab extends HTMLElement {
  static observedAttributes = ["src", "scene", "script", "figure", "theme", "label", "height", "loading", "caption",
    "loop", ...new Set([...EMBED_OPTIONS, ...FIGURE_OPTIONS])];

  #shadow = this.attachShadow({ mode: "open" });
  #theme = new PageTheme(this, () => this.#view.followTheme());
  /** @type {Panel | Figure} */
  #view = this.#createView();
  /** Unlike `isConnected`, this is false while an upgrade reports the first attributes. */
  #isShown = false;
  #isWanted = false;

  connectedCallback() {
    if (!this.isConnected || this.#isShown) return;
    this.#isShown = true;
    this.#theme.watch();
    this.#view.connect();
  }

  disconnectedCallback() {
    this.#isShown = false;
    this.#theme.unwatch();
    this.#view.disconnect();
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} now
   */
  attributeChangedCallback(name, before, now) {
    if (before === now) return;
    if (name === "height") this.style.height = /^\d+$/.test(now ?? "") ? `${now}px` : now ?? "";
    if (name === "figure") this.#replaceView();
    else if (name !== "theme" && name !== "loading") this.#view.attributeChanged(name);
    // A host that keeps the attempt expects to hear of it.
    if (name === "attempt" || (name === "loading" && now?.toLowerCase() === "eager")) this.#want();
  }

  /**
   * @param {string} type
   * @param {EventListenerOrEventListenerObject} listener
   * @param {boolean | AddEventListenerOptions} [options]
   */
  addEventListener(type, listener, options) {
    super.addEventListener(type, listener, options);
    if (START_EVENTS.includes(type)) this.#want();
  }

  /**
   * Plays on from where the stage stands, to its end or to a mark.
   * @param {{ to?: string }} [goal]
   */
  play(goal) {
    this.#view.command("play", goal?.to ? { to: goal.to } : {});
  }

  pause() {
    this.#view.command("pause");
  }

  /**
   * Goes to a moment, as a number or { moment }, to a step or a mark, { beat }, or to a { fraction } of a figure.
   * @param {number | Fields} place
   */
  seek(place) {
    this.#view.command("seek", typeof place === "number" ? { moment: place } : place);
  }

  /**
   * Runs commands of the script language at the moment that is shown, and plays what comes of them.
   * @param {string} commands
   */
  do(commands) {
    this.#view.command("do", { commands });
  }

  /**
   * Shows another scene, another step, a script or a link's run: { scene, beat, script } or { scene, beat, run }.
   * @param {Fields} what
   */
  load(what) {
    this.#view.command("load", what);
  }

  /**
   * Resumes from the `attempt` or `full` of an attempt event. Without one, starts a new attempt.
   * @param {string | null} [attempt]
   */
  restore(attempt) {
    if (this.getAttribute("attempt") === (attempt ?? "")) this.#view.attributeChanged("attempt");
    else this.setAttribute("attempt", attempt ?? "");
  }

  /**
   * Tells the reader that the decision event with this `detail.id` has been stored.
   * @param {number} id
   */
  acknowledge(id) {
    this.#view.command("ack", { answers: id });
  }

  #want() {
    if (this.#isWanted) return;
    this.#isWanted = true;
    this.#view.want();
  }

  #createView() {
    return new (isOn(this, "figure") ? Figure : Panel)(this, this.#shadow, this.#theme);
  }

  #replaceView() {
    if (this.#view instanceof Figure === isOn(this, "figure")) return;
    this.#view.disconnect();
    this.#view = this.#createView();
    if (this.#isWanted) this.#view.want();
    if (this.#isShown) this.#view.connect();
  }
}
