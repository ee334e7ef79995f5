// The lab in an iframe, and the messages to and from it. An embed and a figure each have one.
import { frameAddress, labAddress } from "./address.js";
import { documentParsed, hasAllChildren } from "./children.js";
import { DownloadError, ScriptError, fetchScript, inlineScript } from "./script.js";

/**
 * @import { Look } from "./theme.js"
 *
 * @typedef {Record<string, any>} Fields
 * @typedef {Fields & { type: string }} Message
 *
 * @typedef {object} Holder What shows the frame.
 * @property {() => Look} look
 * @property {() => Record<string, string>} options
 * @property {(iframe: HTMLIFrameElement) => void} mount
 * @property {(note?: HTMLElement) => void} fail There will be no iframe. Without a note, the element's children stay.
 * @property {(message: Message) => void} receive Called before the commands that waited for `ready` are sent.
 */

const NAMESPACE = "kafka-lab";
const VERSION = 1;

export class Frame {
  /** @type {HTMLIFrameElement | undefined} */
  iframe;
  isReady = false;
  /** A download has failed since it was opened. */
  isIncomplete = false;
  #element;
  #holder;
  #origin = "";
  /** @type {AbortController | undefined} */
  #opened;
  /** @type {[string, Fields][]} */
  #waiting = [];
  #sent = 0;
  /** A frame that shows a mistake is never ready, but still follows the theme. */
  #isListening = false;
  /** @type {Look | undefined} */
  #look;
  /** @type {string | undefined} */
  #fetchedScript;

  /**
   * @param {HTMLElement} element
   * @param {Holder} holder
   */
  constructor(element, holder) {
    this.#element = element;
    this.#holder = holder;
  }

  get isOpen() {
    return this.#opened !== undefined;
  }

  /** Mounts the iframe at once, unless it has to wait for a script. */
  async open() {
    if (this.isOpen) return;
    const { signal } = (this.#opened = new AbortController());
    try {
      if (!hasAllChildren(this.#element)) await documentParsed();
      const file = this.#element.getAttribute("script");
      const script = file ? this.#fetchedScript ?? await fetchScript(file, signal) : inlineScript(this.#element);
      if (signal.aborted) return;
      if (file) this.#fetchedScript = script;
      this.#mount(script, signal);
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      if (signal.aborted) return;
      this.isIncomplete = error instanceof DownloadError;
      this.#holder.fail(noteOf(error.message));
      const fields = { message: error.message, place: "?script", answers: null, fatal: true };
      this.#dispatch({ ns: NAMESPACE, v: VERSION, id: 0, type: "error", ...fields });
    }
  }

  /** Frees the engine. Commands that are still waiting go to the next iframe. */
  close() {
    this.#opened?.abort();
    this.iframe?.remove();
    this.#opened = this.iframe = undefined;
    this.isReady = this.isIncomplete = this.#isListening = false;
  }

  /** Closes it, and forgets all that belongs to what it showed. */
  reset() {
    if (this.isOpen) this.#waiting = [];
    this.#fetchedScript = undefined;
    this.close();
  }

  /**
   * @param {string} type
   * @param {Fields} fields
   */
  send(type, fields = {}) {
    if (this.isReady) this.#post(type, fields);
    else this.#waiting.push([type, fields]);
  }

  /** @param {Look} look */
  sendLook(look) {
    if (!this.#isListening || (look.theme === this.#look?.theme && look.colors === this.#look.colors)) return;
    this.#look = look;
    this.#post("theme", themeFields(look));
  }

  /**
   * @param {string | undefined} script
   * @param {AbortSignal} signal
   */
  #mount(script, signal) {
    const lab = labAddress(this.#element);
    if (!lab) {
      console.warn(`kafka-lab: can't find the lab; src is ${this.#element.getAttribute("src")}`);
      return this.#holder.fail();
    }
    this.#origin = lab.origin;
    this.#look = this.#holder.look();
    const options = { ...themeFields(this.#look), ...this.#holder.options(), ...(script !== undefined && { script }) };
    const scene = script === undefined ? this.#element.getAttribute("scene") ?? "tracer" : "sandbox";
    const iframe = (this.iframe = document.createElement("iframe"));
    iframe.name = this.#name();
    iframe.sandbox = "allow-scripts allow-same-origin allow-forms allow-downloads";
    iframe.allow = "clipboard-write";
    iframe.src = frameAddress(lab, scene, options);
    addEventListener("message", (event) => this.#receive(event), { signal });
    this.#holder.mount(iframe);
  }

  /** The lab saves each frame's work under its name, which is hashed to keep the page's address private. */
  #name() {
    const element = this.#element;
    const root = /** @type {ParentNode} */ (element.getRootNode());
    const place = element.id || [...root.querySelectorAll(element.localName)].indexOf(element);
    const hash = [...location.href.split("#")[0]].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) >>> 0, 0);
    return `${NAMESPACE}-${hash}-${place}`;
  }

  /**
   * @param {string} type
   * @param {Fields} fields
   */
  #post(type, fields) {
    this.#sent += 1;
    const message = { ...fields, ns: NAMESPACE, v: VERSION, id: this.#sent, type };
    this.iframe?.contentWindow?.postMessage(message, this.#origin);
  }

  /** @param {MessageEvent} event */
  #receive({ source, origin, data: message }) {
    if (source !== this.iframe?.contentWindow || origin !== this.#origin) return;
    if (message?.ns !== NAMESPACE || message.v !== VERSION || typeof message.type !== "string") return;
    if (message.type === "ready") this.isReady = true;
    // From web/site/recovery.js. The app's own messages are counted from 1.
    if (message.type === "error" && message.place === "load" && message.id === 0) this.isIncomplete = true;
    if (message.type === "ready" || message.fatal) {
      this.#isListening = true;
      this.sendLook(this.#holder.look());
    }
    this.#holder.receive(message);
    if (this.isReady) for (const [type, fields] of this.#waiting.splice(0)) this.#post(type, fields);
    if (this.#dispatch(message) && message.type === "key") this.#press(message);
  }

  /**
   * Returns false if the page cancels the event.
   * @param {Message} message
   */
  #dispatch(message) {
    const init = { bubbles: true, cancelable: true, composed: true, detail: message };
    return this.#element.dispatchEvent(new CustomEvent(`${NAMESPACE}-${message.type}`, init));
  }

  /**
   * Repeats a key that the lab doesn't use. If the page acts on it, the page gets the keyboard back.
   * @param {Fields} message
   */
  #press({ key, code, keyCode, shiftKey }) {
    if (this.#element.shadowRoot?.activeElement !== this.iframe) return;
    const init = { key, code, keyCode, which: keyCode, shiftKey, bubbles: true, cancelable: true, composed: true };
    if (this.#element.dispatchEvent(new KeyboardEvent("keydown", init))) return;
    this.iframe?.blur();
    window.focus();
  }
}

/** @param {Look} look */
const themeFields = ({ theme, colors }) => ({ theme, ...(colors && { colors }) });

/** @param {string} text */
function noteOf(text) {
  const note = Object.assign(document.createElement("div"), { role: "alert", textContent: text });
  // By the CSSOM, which a page's content security policy leaves alone.
  note.style.cssText = "display: grid; align-content: safe center; box-sizing: border-box; height: 100%; " +
    "padding: 16px 24px; border: 1px dashed; border-radius: 7px; font-size: 15px; overflow-wrap: anywhere";
  return note;
}
