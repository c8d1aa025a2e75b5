// Replaces `$(NAME)` in variables, commands and arguments; `$$` stands for a plain `$`, and unknown names stay as
// written.
// Models third_party/forked/golang/expansion/expand.go.

/**
 * Linux starts no program with more text in its arguments and variables. References that would exceed the limit stay as
 * written.
 */
const MAX_CHARACTERS = 2 * 1024 * 1024;

/** Expands the texts of one container, which share the limit. `values` may gain entries between calls. */
export function referenceExpander(values: Pick<ReadonlyMap<string, string>, 'get'>): (text: string) => string {
  let room = MAX_CHARACTERS;
  const valueOf = (written: string, name?: string): string => {
    if (name === undefined) return '$';
    const value = values.get(name);
    if (value === undefined || value.length > room) return written;
    room -= value.length;
    return value;
  };
  return (text) => {
    if (!text.includes('$')) return text;
    // After the last bracket no reference ends. A search there would take quadratic time.
    const end = text.lastIndexOf(')') + 1;
    const rest = text.slice(end).replaceAll('$$', () => '$');
    return text.slice(0, end).replace(/\$(?:\$|\(([^)]*)\))/g, valueOf) + rest;
  };
}

/** The names that a text refers to. `$$(NAME)` is an escape. */
export function referencesIn(text: string): readonly string[] {
  return text.includes('$(') ? [...text.matchAll(/(?<!\$)\$\(([A-Za-z_]\w*)\)/g)].map(([, name = '']) => name) : [];
}
