// Writes a short text that a regular expression matches. Simplified: it ignores lookarounds and back references.

const TOKEN =
  /\\.|\[(?:\\.|[^\]\\])*\]|\(\?[a-z]+\)|\((?:\?(?:[:=!]|<[=!]|P?<\w+>|[a-z]+:))?|(?:[*+?]|\{\d+,?\d*\})\??|./gs;
const TRIED_CHARACTERS = 'abcdefghijklmnopqrstuvwxyz1234567890ABCDEFGHIJKLMNOPQRSTUVWXYZ/-_.~ '.split('');
const MAX_LENGTH = 200;

interface Group {
  readonly parts: string[];
  /** A lookaround adds no text, and neither does an alternative after the first. */
  isSkipped: boolean;
}

export function exampleOf(pattern: string): string {
  const outer: Group[] = [];
  let group: Group = { parts: [], isSkipped: false };
  for (const token of pattern.match(TOKEN) ?? []) {
    if (token === '|') group.isSkipped = true;
    else if (token.startsWith('(') && !token.endsWith(')')) {
      outer.push(group);
      group = { parts: [], isSkipped: /[=!]$/.test(token) };
    } else if (token === ')') {
      const text = group.parts.join('');
      group = outer.pop() ?? { parts: [], isSkipped: false };
      if (!group.isSkipped) group.parts.push(text);
    } else if (!group.isSkipped) append(group.parts, token);
  }
  return [...outer, group].flatMap(({ parts }) => parts).join('');
}

function append(parts: string[], token: string): void {
  const count = leastRepeats(token);
  if (count === undefined) return void parts.push(characterFor(token));
  const last = parts.pop() ?? '';
  // A repeated dot means any text, and a client would remove `/.` from its path.
  parts.push((last === '.' ? 'a' : last).repeat(Math.min(count, MAX_LENGTH)).slice(0, MAX_LENGTH));
}

function leastRepeats(token: string): number | undefined {
  if (/^[*?]/.test(token)) return 0;
  if (token.startsWith('+')) return 1;
  return /^\{\d/.test(token) ? Number.parseInt(token.slice(1), 10) : undefined;
}

function characterFor(token: string): string {
  if (/^(?:[$^(]|\\[AbBzZ])/.test(token)) return '';
  if (!/^(?:\[.|\\[dDwWsS])/.test(token)) return token.slice(-1);
  try {
    const set = new RegExp(token);
    return TRIED_CHARACTERS.find((each) => set.test(each)) ?? '';
  } catch {
    return '';
  }
}
