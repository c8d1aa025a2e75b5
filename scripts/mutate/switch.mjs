// The switch that planted code calls as the global `__fault`. It turns one fault on, and counts how often each fault is
// reached.
// @ts-check

export class FaultSwitch {
  /** The number of the fault that is on. */
  active = -1;
  /** After this many hits of the active fault, the code counts as an endless loop. */
  hitsLeft = Number.POSITIVE_INFINITY;
  onEndlessLoop = () => {};
  /** @type {Set<number>} The faults whose `+` joined strings. They are not faults of arithmetic, and are left out. */
  joinsText = new Set();
  /** @type {unknown} The left operand of the last `&&` or `||`. */
  left;

  /** @param {number} count */
  constructor(count) {
    this.hits = new Float64Array(count);
  }

  /** @param {number} id */
  isOn(id) {
    this.hits[id] = (this.hits[id] ?? 0) + 1;
    if (id !== this.active) return false;
    if (--this.hitsLeft < 0) this.onEndlessLoop();
    return true;
  }

  /** @type {(id: number, operator: '&&' | '||', left: unknown) => boolean} */
  needsRight(id, operator, left) {
    this.left = left;
    return Boolean(left) === ((operator === '&&') !== this.isOn(id));
  }

  /** @type {(id: number, a: number, b: number) => number} */
  add(id, a, b) {
    const sum = a + b;
    if (typeof sum === 'string') this.joinsText.add(id);
    return this.isOn(id) ? a - b : sum;
  }
}
