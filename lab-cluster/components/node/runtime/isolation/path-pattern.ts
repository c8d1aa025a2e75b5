// Matches paths with the patterns of AppArmor: `*`, `**`, `?`, `[a-z]` and `{a,b}`.

const MAX_ALTERNATIVES = 256;
const TOKEN = /\*\*|\[[^\]]+\]|./gs;

export function matchesPath(pattern: string, path: string): boolean {
  return alternativesOf(pattern).some((each) => matchesPlain(each, path));
}

function alternativesOf(pattern: string): readonly string[] {
  const pending = [pattern];
  const plain: string[] = [];
  for (const each of pending) {
    const braces = /\{([^{}]*)\}/.exec(each);
    if (braces === null) plain.push(each);
    else if (pending.length < MAX_ALTERNATIVES)
      pending.push(...(braces[1] ?? '').split(',').map((choice) => each.replace(braces[0], () => choice)));
  }
  return plain;
}

/** Keeps all lengths of the path that the tokens so far can match, so that many stars cost no exponential time. */
function matchesPlain(pattern: string, path: string): boolean {
  // `/tmp/**` means what is in the folder, and not the folder itself.
  const tokens = pattern.replace(/\/(\*+)$/, '/?$1').match(TOKEN) ?? [];
  let lengths = new Set([0]);
  for (const token of tokens) {
    const isStar = token.startsWith('*');
    const next = isStar ? lengths : new Set<number>();
    for (const length of lengths) if (length < path.length && accepts(token, path.charAt(length))) next.add(length + 1);
    lengths = next;
  }
  return lengths.has(path.length);
}

function accepts(token: string, character: string): boolean {
  if (token === '**') return true;
  if (token === '*' || token === '?') return character !== '/';
  if (token.length === 1) return token === character;
  const isNegated = token.startsWith('[^');
  const ranges = token.slice(isNegated ? 2 : 1, -1).match(/.-.|./gs) ?? [];
  return ranges.some((range) => range.charAt(0) <= character && character <= range.slice(-1)) !== isNegated;
}
