// Finds the named templates that a chart calls, and that none of its files defines.
import type { ChartFile } from '../../../clients/helm/chart/chart.ts';

const CALL = /\b(?:include|template)\s+"([\w./-]+)"([^|}\n]*)/g;
const DEFINITION = /\{\{-?\s*(?:define|block)\s+"([^"]+)"/;
const COMMENT = /\{\{-?\s*\/\*.*?(?:\*\/|$)/gs;

/** Simplified: a definition reaches to the next one. */
export function definitionsIn(files: readonly ChartFile[]): ReadonlyMap<string, string> {
  return new Map(
    files.toReversed().flatMap(({ text }) => {
      const [, ...parts] = text.replace(COMMENT, '').split(DEFINITION);
      return parts.flatMap((name, at) => (at % 2 === 0 ? [[name, parts[at + 1] ?? ''] as const] : []));
    }),
  );
}

export function unknownHelpers(files: readonly ChartFile[]): readonly string[] {
  const known = definitionsIn(files);
  return [...new Set(files.flatMap(({ text }) => callsIn(text).map(({ name }) => name)))].filter((name) => !known.has(name));
}

/** The calls of unknown helpers that a text reaches, each with its argument, in a fixed order. */
export function unknownCalls(text: string, known: ReadonlyMap<string, string>): readonly string[] {
  const calls = reachedTexts(text, known).flatMap(callsIn);
  return [...new Set(calls.flatMap(({ name, argument }) => (known.has(name) ? [] : `${name} ${argument}`)))].sort();
}

/** The text itself, and the definitions that it calls directly or through others. */
export function reachedTexts(text: string, known: ReadonlyMap<string, string>): readonly string[] {
  const texts = new Set([text]);
  for (const each of texts) for (const { name } of callsIn(each)) texts.add(known.get(name) ?? text);
  return [...texts];
}

function callsIn(text: string): readonly { readonly name: string; readonly argument: string }[] {
  return [...text.replace(COMMENT, '').matchAll(CALL)].map(([, name = '', argument = '']) => ({
    name,
    argument: argument.replace(/[\s()$.-]/g, ''),
  }));
}
