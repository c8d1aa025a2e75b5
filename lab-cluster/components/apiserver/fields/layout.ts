// Recognises new objects that have the same fields as an earlier one, such as most events, or the pods of one template.
// Comparing their layouts takes much less time than finding their fields with the schema.

/** The keys and brackets of an object in order. Values count only inside lists, where they can identify items. */
type Layout = unknown[];

const RECENT_LIMIT = 16;
/** Larger objects are not remembered. */
const MAX_PARTS = 512;
const MAX_TEXT = 256;

const OBJECT = Symbol('object');
const LIST = Symbol('list');
const END = Symbol('end');
const SCALAR = Symbol('scalar');

/** The layout that is being described, up to `length`. All objects use the same array. */
const parts: Layout = [];
let length = 0;

/** Remembers a result for each of the last few layouts. */
export class LayoutCache<T> {
  readonly #recent: { readonly layout: Layout; readonly result: T }[] = [];

  /** `compute` must give equal results for objects with the same layout. */
  get(object: object, compute: () => T): T {
    length = 0;
    if (!describe(object, false)) return compute();
    const known = this.#recent.find(isDescribed);
    if (known !== undefined) return known.result;
    const layout = parts.slice(0, length);
    const result = compute();
    if (this.#recent.unshift({ layout, result }) > RECENT_LIMIT) this.#recent.pop();
    return result;
  }
}

/** Appends the layout of a value. Returns false if it is too large. */
function describe(value: unknown, isInList: boolean): boolean {
  if (length > MAX_PARTS) return false;
  if (typeof value !== 'object' || value === null) {
    if (isInList && typeof value === 'string' && value.length > MAX_TEXT) return false;
    parts[length++] = isInList || value === null || value === undefined ? value : SCALAR;
    return true;
  }
  if (Array.isArray(value)) {
    parts[length++] = LIST;
    for (let index = 0; index < value.length; index++) if (!describe(value[index], true)) return false;
  } else {
    parts[length++] = OBJECT;
    for (const key in value) {
      if (key.length > MAX_TEXT) return false;
      parts[length++] = key;
      if (!describe((value as Record<string, unknown>)[key], isInList)) return false;
    }
  }
  parts[length++] = END;
  return true;
}

function isDescribed({ layout }: { readonly layout: Layout }): boolean {
  if (layout.length !== length) return false;
  // Objects of one kind begin alike.
  for (let index = length - 1; index >= 0; index--) if (layout[index] !== parts[index]) return false;
  return true;
}
