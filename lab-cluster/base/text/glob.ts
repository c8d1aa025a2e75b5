// Patterns of file names: those of .helmignore (Go's filepath.Match), and those of `.Files.Glob`, which add `**` and
// `{a,b}`. VS Code and the GitOps tools have nearly the same ones.

type Step = { readonly repeats: boolean; readonly accepts: (sign: string) => boolean };

const MAX_ALTERNATIVES = 1000;
const PART = /\*\*|\\.|\[(?:\\.|[^\]\\])+\]|./gsu;

/** Undefined if the pattern is malformed. A match takes time in proportion to the lengths of pattern and name. */
export function compileGlob(pattern: string, dialect: 'filepath' | 'files'): ((name: string) => boolean) | undefined {
  const alternatives = (dialect === 'files' ? expandBraces(pattern) : [pattern]).map((text) => text.match(PART) ?? []);
  if (alternatives.some((parts) => parts.some((part) => part === '[' || part === '\\'))) return undefined;
  const compiled = alternatives.map((parts) => parts.map((part) => stepOf(part, dialect === 'files' ? '!' : '^')));
  return (name) => compiled.some((steps) => matches(steps, name));
}

/** `*` stays within a name, and `**` stands for any number of folders, also for none. */
export function globTest(pattern: string): (path: string) => boolean {
  return compileGlob(pattern.replaceAll('**/', '{**/,}'), 'files') ?? (() => false);
}

/** For a single path. `globTest` is faster for many. */
export function matchesGlob(pattern: string, path: string): boolean {
  return globTest(pattern)(path);
}

/** Turns `a.{b,c}` into `a.c` and `a.b`. */
export function expandBraces(pattern: string): readonly string[] {
  const done: string[] = [];
  const pending = [pattern];
  for (let text = pending.pop(); text !== undefined && done.length < MAX_ALTERNATIVES; text = pending.pop()) {
    const group = /(?<!\\)\{([^{}]*)\}/.exec(text);
    if (group === null) done.push(text);
    else
      for (const choice of group[1]?.split(',') ?? [])
        pending.push(text.slice(0, group.index) + choice + text.slice(group.index + group[0].length));
  }
  return done;
}

function stepOf(part: string, negation: string): Step {
  if (part === '**') return { repeats: true, accepts: () => true };
  if (part === '*' || part === '?') return { repeats: part === '*', accepts: (sign) => sign !== '/' };
  if (!part.startsWith('['))
    return { repeats: false, accepts: (sign) => sign === (part.startsWith('\\') ? part.slice(1) : part) };
  const isNegated = part[1] === negation;
  const ranges = [...part.slice(isNegated ? 2 : 1, -1).matchAll(/\\?(.)(?:-\\?(.))?/gsu)];
  return {
    repeats: false,
    accepts: (sign) => ranges.some(([, low = '', high = low]) => sign >= low && sign <= high) !== isNegated,
  };
}

function matches(steps: readonly Step[], name: string): boolean {
  const closed = (states: Set<number>): Set<number> => {
    for (const at of states) if (steps[at]?.repeats === true) states.add(at + 1);
    return states;
  };
  let states = closed(new Set([0]));
  for (const sign of name) {
    const next = new Set<number>();
    for (const at of states) if (steps[at]?.accepts(sign) === true) next.add(steps[at].repeats ? at : at + 1);
    if (next.size === 0) return false;
    states = closed(next);
  }
  return states.has(steps.length);
}
