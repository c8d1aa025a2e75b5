// Reads a Corefile, the configuration of CoreDNS: servers for zones, each with its plugins.
// Simplified: it knows no snippets and no environment variables, and only servers on port 53 answer.
import { OTHER_PLUGINS, setupProblem, SIMULATED_PLUGINS } from './corefile-rules.ts';
import type { IsBefore, PluginBlock, ServerBlock } from './corefile-types.ts';

export type Corefile =
  { readonly ok: true; readonly servers: readonly ServerBlock[] } | { readonly ok: false; readonly problem: string };

const KNOWN = new Set(`${SIMULATED_PLUGINS} ${OTHER_PLUGINS}`.split(/\s+/));

/** Without `isBefore`, it reads the file as the newest CoreDNS does. */
export function readCorefile(text: string, path: string, isBefore: IsBefore = () => false): Corefile {
  const servers: ServerBlock[] = [];
  let plugins: PluginBlock[] | undefined;
  let inner: (readonly string[])[] | undefined;
  for (const [index, line] of text.split('\n').entries()) {
    const words = wordsOf(line);
    const [first = ''] = words;
    if (words.length === 0) continue;
    const opens = words.at(-1) === '{';
    const rest = opens ? words.slice(0, -1) : words;
    if (first === '}') {
      if (inner !== undefined) inner = undefined;
      else if (plugins !== undefined) plugins = undefined;
      else return fail(path, index, "Unexpected '}' because no matching opening brace");
    } else if (inner !== undefined) inner.push(rest);
    else if (plugins === undefined) {
      if (!opens) return fail(path, index, `Expected '{', but '${first}' has none`);
      plugins = [];
      servers.push({ zones: rest.map(zoneOf), port: Number(/:(\d+)$/.exec(first)?.[1] ?? 53), plugins });
    } else {
      if (!KNOWN.has(first)) return fail(path, index, `Unknown directive '${first}'`);
      const lines: (readonly string[])[] = [];
      plugins.push({ name: first, line: index + 1, options: rest.slice(1), lines });
      if (opens) inner = lines;
    }
  }
  if (plugins !== undefined) return fail(path, text.trimEnd().split('\n').length - 1, "Unexpected EOF, expecting '}'");
  const problem = setupProblem(servers, path, isBefore);
  return problem === undefined ? { ok: true, servers } : { ok: false, problem };
}

function fail(path: string, index: number, why: string): Corefile {
  return { ok: false, problem: `${path}:${index + 1} - Error during parsing: ${why}` };
}

function wordsOf(line: string): readonly string[] {
  return [...line.replace(/(^|\s)#.*$/, '').matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
}

/** `.:53` is the root, `dns://example.org:53` a zone. */
function zoneOf(word: string): string {
  return word
    .replace(/^\w+:\/\//, '')
    .replace(/:\d+$/, '')
    .replace(/\.$/, '')
    .toLowerCase();
}
