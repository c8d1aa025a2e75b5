// Finds the script in a command line of Python or Node.js.

/** `app.py` of `python3 -u app.py`. Undefined if the command line contains its program, or needs none. */
export function scriptOf([program = '', ...operands]: readonly string[]): string | undefined {
  if (!/(?:^|\/)(?:python[\d.]*|node|nodejs)$/.test(program)) return undefined;
  const first = operands.findIndex((word) => !word.startsWith('-'));
  return operands.slice(0, first).some((word) => /^-(?:[a-zA-Z]*[cmep]|-eval|-print)$/.test(word))
    ? undefined
    : operands[first];
}
