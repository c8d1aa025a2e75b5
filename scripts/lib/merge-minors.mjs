// Merges the Go types of several minor releases. A field or a definition that not all of them have gets `since=` or
// `until=`.

/** `described` has the packages of each minor, oldest first. */
export function mergeMinors(minors, described) {
  const merged = {};
  for (const path of new Set(described.flatMap(Object.keys))) {
    const entries = described.map((packages) => packages[path]);
    const types = (sort) => {
      const names = [...new Set(entries.flatMap((entry) => Object.keys(entry?.[sort] ?? {})))].sort();
      const partsOf = (name) => entries.map((entry) => entry?.[sort][name] && [entry[sort][name]].flat());
      return Object.fromEntries(names.map((name) => [name, mergeParts(minors, partsOf(name))]));
    };
    const marked = (sort) => [...new Set(entries.flatMap((entry) => entry?.[sort] ?? []))].sort();
    merged[path] = {
      structs: types('structs'),
      named: types('named'),
      atomic: marked('atomic'),
      unions: marked('unions'),
    };
  }
  return merged;
}

/**
 * `lists` has the parts of one type in each minor, or undefined where the type is absent. A changed field follows its
 * older form.
 */
function mergeParts(minors, lists) {
  const parts = [];
  for (const [index, texts = []] of lists.entries()) {
    let place = 0;
    for (const text of texts) {
      const known = parts.findIndex((part) => part.text === text && part.last === index - 1);
      if (known >= 0) {
        parts[known].last = index;
        place = known + 1;
        continue;
      }
      const isGone = (part) => part !== undefined && (part.last < index - 1 || !texts.includes(part.text));
      const older = parts.findLastIndex((part) => nameOf(part.text) === nameOf(text));
      if (older >= 0) place = older + 1;
      else while (isGone(parts[place])) place++;
      parts.splice(place++, 0, { text, first: index, last: index });
    }
  }
  const marked = parts.map(({ text, first, last }) => {
    // Only a kind says when it appears itself. Other types are reached through marked fields.
    const [from, to] =
      text === '+TypeMeta' ? [0, lists.length - 1] : [lists.findIndex(Boolean), lists.findLastIndex(Boolean)];
    return `${text}${first > from ? ` since=${minors[first]}` : ''}${last < to ? ` until=${minors[last]}` : ''}`;
  });
  return marked.join('; ');
}

function nameOf(text) {
  return text.split(/[?! ]/)[0];
}
