// Remembers the last result of a pure function. Equal inputs return the identical value, so that nothing renders again.

export function memo<Inputs extends readonly unknown[], Result>(
  compute: (...inputs: Inputs) => Result,
): (...inputs: Inputs) => Result {
  let last: { readonly inputs: Inputs; readonly result: Result } | undefined;
  return (...inputs) => {
    if (
      last !== undefined &&
      last.inputs.length === inputs.length &&
      last.inputs.every((input, index) => Object.is(input, inputs[index]))
    ) {
      return last.result;
    }
    const result = compute(...inputs);
    last = { inputs, result };
    return result;
  };
}

/** Returns the earlier value if the new one has the same JSON text. For small values that are computed often. */
export function keepEqual<Value>(): (value: Value) => Value {
  let text = '';
  let kept: Value | undefined;
  return (value) => {
    const next = JSON.stringify(value);
    if (kept === undefined || next !== text) {
      text = next;
      kept = value;
    }
    return kept;
  };
}
