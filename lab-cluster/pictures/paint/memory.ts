// Keeps the last result for an object, so that a picture with one changed pod repaints one card. It dies with the
// object.

/** The inputs must include all that `make` reads. They are compared by identity. */
export function createMemory<T>(): (owner: object, inputs: readonly unknown[], make: () => T) => T {
  const known = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly result: T }>();
  return (owner, inputs, make) => {
    const last = known.get(owner);
    if (last?.inputs.length === inputs.length && inputs.every((input, index) => input === last.inputs[index]))
      return last.result;
    const result = make();
    known.set(owner, { inputs, result });
    return result;
  };
}
