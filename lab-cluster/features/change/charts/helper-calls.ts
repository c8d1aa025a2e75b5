// Finds the named templates that a chart calls.
import type { ChartFile } from '../../../clients/helm/chart/chart.ts';

const CALL = /\b(?:include|template)\s+"([\w./-]+)"/g;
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

/** The text itself, and the definitions that it calls directly or through others. */
export function reachedTexts(text: string, known: ReadonlyMap<string, string>): readonly string[] {
  const texts = new Set([text]);
  for (const each of texts)
    for (const [, name = ''] of each.replace(COMMENT, '').matchAll(CALL)) texts.add(known.get(name) ?? text);
  return [...texts];
}
