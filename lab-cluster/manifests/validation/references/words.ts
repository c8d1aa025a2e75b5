// Finds a name in a text. Pure.

/** The offsets at which the text has the name as a whole word. A hyphen continues a name. */
export function wordOffsets(text: string, name: string): readonly number[] {
  return offsetsOf(text, name).filter((at) => !/[\w-]/.test(text.charAt(at - 1) + text.charAt(at + name.length)));
}

export function offsetsOf(text: string, part: string): readonly number[] {
  const offsets: number[] = [];
  for (let at = part === '' ? -1 : text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length))
    offsets.push(at);
  return offsets;
}
