// Warns about duplicate keys in a map. kubectl accepts them and uses the last one, but they are usually a mistake.
import { code } from './explain/words.ts';
import { type Pair, visit } from 'yaml';
import { keyText, type YamlDocument } from '../../clients/kubectl/yaml-documents.ts';
import { offsetOfLine } from '../../clients/kubectl/yaml-text.ts';
import { rangeOf } from './field-ranges.ts';
import type { Fix, Problem } from './manifest-types.ts';

/** No further map is searched after this many problems. */
const MAX_PROBLEMS = 20;

export function duplicateProblems(text: string, document: YamlDocument): readonly Problem[] {
  const problems: Problem[] = [];
  visit(document, {
    Map(position, map) {
      const seen = new Map<string, Pair>();
      for (const pair of map.items) {
        const key = keyText(pair);
        const range = rangeOf(pair.key);
        if (key === undefined || key === '<<' || range === undefined) continue;
        const earlier = seen.get(key);
        seen.set(key, pair);
        if (earlier === undefined) continue;
        const mayStartItem = typeof position === 'number' && earlier === map.items[0];
        const repair = mayStartItem ? 'Start a new item with `- `, or remove one' : 'Merge the two, or remove one';
        const message = `${JSON.stringify(key)} is already set in this map: only the last one counts.`;
        const explanation = `${code(key)} appears twice. ${repair}. Only the last one counts.`;
        problems.push({
          ...range,
          severity: 'warning',
          code: 'yaml',
          message,
          explanation,
          fixes: map.flow === true ? [] : removalFix(text, key, earlier),
        });
      }
      return problems.length < MAX_PROBLEMS ? undefined : visit.BREAK;
    },
  });
  return problems;
}

/** The fix that removes the entry without effect. Only offered if the entry starts its line. */
function removalFix(text: string, key: string, entry: Pair): readonly Fix[] {
  const start = rangeOf(entry.key)?.start ?? 0;
  const line = offsetOfLine(text, start);
  if (text.slice(line, start).trim() !== '') return [];
  const { value } = entry;
  const end = Math.max(rangeOf(value)?.end ?? start, start);
  // The range of a block ends at the start of the next line.
  const endsAtLineStart = end > start && text[end - 1] === '\n';
  const newline = text.indexOf('\n', end);
  const next = endsAtLineStart ? end : newline < 0 ? text.length : newline + 1;
  return [
    {
      title: `Remove the \`${key}\` that has no effect`,
      changes: [{ start: line, end: next, text: '' }],
      isLastResort: true,
    },
  ];
}
