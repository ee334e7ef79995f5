// Keeps a page true while a browser's translator is at work on it.
//
// The app holds on to its text nodes, and a translator replaces them. So the translator's changes are recorded, and
// just before the app writes to a translated block, that block gets the app's own nodes back. The translator then finds
// a whole new sentence. Until a translator shows itself, nothing is intercepted.
(() => {
  const { insertBefore, removeChild } = Node.prototype;
  /** @type {WeakMap<Node, Node[]>} An element's children, as the app left them. */
  const originalChildren = new WeakMap();
  /** @type {WeakMap<Node, string>} For text that was translated in place. */
  const originalText = new WeakMap();
  /** @type {WeakMap<Node, Node>} */
  const originalParent = new WeakMap();
  /** @type {WeakMap<Node, Node>} From a translated block, and from each inline element in it, to that block. */
  const blockOf = new WeakMap();

  /** @param {Node} node */
  const isInline = (node) => node instanceof HTMLElement && getComputedStyle(node).display === "inline";
  /** @param {Node} node */
  const childrenOf = (node) => originalChildren.get(node) ?? [...node.childNodes];

  /** @type {(node: Node, block: Node) => void} */
  function markTranslated(node, block) {
    blockOf.set(node, block);
    for (const child of childrenOf(node)) {
      originalParent.set(child, node);
      if (isInline(child)) markTranslated(child, block);
    }
  }

  /** @param {MutationRecord[]} records The translator's changes. Undoing them on paper gives the app's version. */
  function record(records) {
    /** @type {Map<Node, Node[]>} */
    const before = new Map();
    for (const { type, target, previousSibling, addedNodes, removedNodes } of records.toReversed()) {
      if (type !== "childList" || originalChildren.has(target)) continue;
      const children = before.get(target) ?? [...target.childNodes];
      children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, addedNodes.length, ...removedNodes);
      before.set(target, children);
    }
    before.forEach((children, parent) => originalChildren.set(parent, children));
    const changed = new Set(before.keys());
    for (const { type, target, oldValue } of records) {
      if (type !== "characterData" || originalText.has(target) || !target.parentNode) continue;
      originalText.set(target, oldValue ?? "");
      changed.add(target.parentNode);
    }
    for (let block of changed) {
      while (isInline(block) && block.parentNode) block = block.parentNode;
      markTranslated(block, block);
    }
  }

  /** @type {(node: Node, block: Node) => void} Nodes that are in place stay there, and so keep the focus. */
  function restore(node, block) {
    const children = childrenOf(node);
    originalChildren.delete(node);
    blockOf.delete(node);
    const own = new Set(children);
    for (const child of [...node.childNodes]) if (!own.has(child)) removeChild.call(node, child);
    children.forEach((child, index) => {
      if (node.childNodes[index] !== child) insertBefore.call(node, child, node.childNodes[index] ?? null);
      if (child instanceof Text && originalText.has(child)) child.data = originalText.get(child) ?? "";
      originalText.delete(child);
      originalParent.delete(child);
      if (blockOf.get(child) === block) restore(child, block);
    });
  }

  /**
   * Wraps a method or a setter with which the app changes the page.
   * @param {object} prototype
   * @param {string} name
   * @param {(node: Node, argument: Node) => (Node | null)[]} affected The elements whose contents it changes.
   */
  function intercept(prototype, name, affected) {
    const property = Object.getOwnPropertyDescriptor(prototype, name) ?? {};
    const write = property.set ?? property.value;
    /** @type {(this: Node, ...values: Node[]) => unknown} */
    function intercepted(...values) {
      record(observer.takeRecords());
      for (const element of affected(this, values[0])) {
        const block = element && blockOf.get(element);
        if (block) restore(block, block);
      }
      // These aren't the translator's. A write can also run an event handler, which writes too.
      observer.takeRecords();
      const result = write.apply(this, values);
      observer.takeRecords();
      return result;
    }
    Object.defineProperty(prototype, name, { [property.set ? "set" : "value"]: intercepted });
  }

  function startIntercepting() {
    isTranslated = true;
    // Leptos inserts a node beside one that it knows, so it asks for that one's parent.
    const actualParent = Object.getOwnPropertyDescriptor(Node.prototype, "parentNode")?.get;
    Object.defineProperty(Node.prototype, "parentNode", {
      get() { return originalParent.get(this) ?? actualParent?.call(this); },
    });
    for (const name of ["appendChild", "insertBefore", "removeChild"]) {
      intercept(Node.prototype, name, (parent, child) => [parent, child.parentNode]);
    }
    for (const prototype of [Element.prototype, CharacterData.prototype]) {
      intercept(prototype, "remove", (node) => [node.parentNode]);
    }
    intercept(Node.prototype, "nodeValue", (node) => [node.parentNode]);
    intercept(Node.prototype, "textContent", (node) => [node instanceof Text ? node.parentNode : node]);
    intercept(Element.prototype, "innerHTML", (element) => [element]);
  }

  const root = document.documentElement;
  const language = root.lang;
  let isTranslated = false;
  /** @param {MutationRecord} change Translators change the page's language, or wrap text in `<font>`, or both. */
  const isTranslation = ({ type, addedNodes }) =>
    (type === "attributes" ? root.lang !== language : addedNodes[0] instanceof HTMLFontElement);
  const observer = new MutationObserver((records) => {
    if (!isTranslated && records.some(isTranslation)) startIntercepting();
    if (isTranslated) record(records);
  });
  addEventListener("DOMContentLoaded", () => {
    observer.observe(root, { attributeFilter: ["lang"] });
    observer.observe(document.body, { childList: true, characterDataOldValue: true, subtree: true });
    if (root.lang !== language) startIntercepting();
  });
})();
