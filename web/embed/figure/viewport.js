// Tells where a figure is in relation to the viewport. One that is hidden counts as far away.

/**
 * The gap between the two keeps a figure at the edge from being loaded and released in turns. Chromium adds the root's
 * margin to the scroll margin, so they count twice there.
 */
const NEAR_MARGIN = "140px";
const FAR_MARGIN = "200px";
/** Figures that the reader only scrolls past aren't loaded. */
const SETTLE_MS = 100;
const MOSTLY = 0.6;
const THRESHOLDS = [0, 0.1, 0.2, 0.3, 0.4, 0.5, MOSTLY, 0.8, 1];

export class Viewport {
  isNear = false;
  isFar = true;
  /** The share that is in view: of the figure, or of the window if that is lower. Undefined while none is. */
  #share = /** @type {number | undefined} */ (undefined);
  #element;
  #onSight;
  #observers;
  /** @type {number | undefined} */
  #settling;

  /**
   * @param {Element} element
   * @param {{ onDistance: () => void, onSight: () => void }} listeners
   */
  constructor(element, { onDistance, onSight }) {
    this.#element = element;
    this.#onSight = onSight;
    const settle = () => {
      clearTimeout(this.#settling);
      this.#settling = window.setTimeout(onDistance, SETTLE_MS);
    };
    this.#observers = [
      observer(within(NEAR_MARGIN), ({ isIntersecting }) => {
        this.isNear = isIntersecting;
        settle();
      }),
      observer(within(FAR_MARGIN), ({ isIntersecting }) => {
        this.isFar = !isIntersecting;
        settle();
      }),
      observer({ threshold: THRESHOLDS }, ({ isIntersecting, intersectionRatio, intersectionRect }) => {
        this.#share = isIntersecting ? Math.max(intersectionRatio, intersectionRect.height / innerHeight) : undefined;
        onSight();
      }),
    ];
  }

  get isOffScreen() {
    return document.hidden || this.#share === undefined;
  }

  get isMostlyInView() {
    // A ratio is sometimes reported a hair under the threshold that it has crossed.
    return !document.hidden && (this.#share ?? 0) > MOSTLY - 0.01;
  }

  watch() {
    for (const observer of this.#observers) observer.observe(this.#element);
    document.addEventListener("visibilitychange", this.#onSight);
  }

  unwatch() {
    for (const observer of this.#observers) observer.disconnect();
    document.removeEventListener("visibilitychange", this.#onSight);
    clearTimeout(this.#settling);
    [this.isNear, this.isFar, this.#share] = [false, true, undefined];
  }
}

/** @param {string} margin */
const within = (margin) => ({ rootMargin: margin, scrollMargin: margin });

/**
 * @param {IntersectionObserverInit} options
 * @param {(entry: IntersectionObserverEntry) => void} onLatest
 */
const observer = (options, onLatest) =>
  new IntersectionObserver((entries) => onLatest(entries[entries.length - 1]), options);
