// Quick fixes that carry out what the author meant: rename a field, add or remove a level, or replace a value.
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { isScalar } from 'yaml';
import { valueAt } from '../../../clients/kubectl/values.ts';
import type { YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { dotted, entriesAt } from '../assist/known-objects.ts';
import { type FieldPath, placeOf, type Range } from '../field-ranges.ts';
import { blockOf, hasDash, type Line, linesOf, shifted } from '../layout/lines.ts';
import type { Fix } from '../manifest-types.ts';
import { isOnlyHome } from './field-homes.ts';
import { isTypo } from './intents.ts';
import type { Mistake } from './mistake-types.ts';
import { couldBeAt, isWrongType } from './shapes.ts';

export function intentFixes(text: string, document: YamlDocument, mistake: Mistake): readonly Fix[] {
  const { intent, finding } = mistake;
  const { key, value, node, complete } = placeOf(document, finding.path);
  if (!complete)
    return dotted(finding.path) === 'metadata.name' && node === document.contents ? metadataFixes(text, mistake) : [];
  if (intent.type === 'rename') {
    // A second key of that name would replace the first one.
    if (key === undefined || placeOf(document, [...finding.path.slice(0, -1), intent.name]).complete) return [];
    const isCertain =
      isSlip(String(mistake.path.at(-1)), intent.name) &&
      couldBeAt(mistake.kind, [...mistake.path.slice(0, -1), intent.name], valueAt(mistake.object, mistake.path));
    return [{ ...replacement(text, key, intent.name), isCertain }];
  }
  if (intent.type === 'move') return moveFixes(text, document, mistake, intent.home);
  if (intent.type === 'unwrap') {
    const [line, ...inner] = blockAt(linesOf(text), document, mistake);
    const isTaken = entriesAt(mistake.object, mistake.path).some(
      ([name]) => placeOf(document, [...finding.path.slice(0, -1), name]).complete,
    );
    if (isTaken || line === undefined || inner[0] === undefined || line.value !== '') return [];
    const removal = { start: line.start, end: text.indexOf('\n', line.end) + 1, text: '' };
    return [
      {
        title: `Remove the line \`${line.key}:\``,
        changes: [removal, ...shifted(inner, line.indent - inner[0].indent)],
        isCertain: true,
      },
    ];
  }
  if (intent.type !== 'replace' || value === undefined || !isScalar(node) || typeof node.value !== 'string') return [];
  if (typeof intent.value === 'string') {
    // `128MB` may be meant as `128M` or `128Mi`, and an unknown kind may be a custom one.
    const isCertain =
      finding.severity === 'error' &&
      !isWrongType(finding) &&
      (dotted(mistake.path) === 'apiVersion' || isSlip(node.value, intent.value));
    return [{ ...replacement(text, value, intent.value), isCertain }];
  }
  if (!isWrongType(finding) || typeof intent.value === 'object') return [];
  const written = /^0[0-7]{3}$/.test(node.value) ? node.value : JSON.stringify(intent.value);
  return [{ title: `Change to \`${written}\``, changes: [{ ...value, text: written }], isCertain: true }];
}

/** Two other letters can make another word: `minSurge` is not a misspelt `maxSurge`, nor `HTTP` a misspelt `SCTP`. */
function isSlip(written: string, name: string): boolean {
  const missing = name.toLowerCase().split('');
  for (const letter of written.toLowerCase()) if (missing.includes(letter)) missing.splice(missing.indexOf(letter), 1);
  return isTypo(written, name) && missing.length <= 1;
}

function metadataFixes(text: string, { kind }: Mistake): readonly Fix[] {
  const end = linesOf(text).find(({ key, column }) => key === 'kind' && column === 0)?.end;
  const lines = `\nmetadata:\n  name: ${kind.kind.toLowerCase()}-1`;
  return end === undefined
    ? []
    : [{ title: 'Add `metadata` with a name', changes: [{ start: end, end, text: lines }] }];
}

function replacement(text: string, range: Range, word: string): Fix {
  const quote = /^["']/.exec(text.slice(range.start, range.end))?.[0] ?? '';
  return { title: `Change to \`${word}\``, changes: [{ ...range, text: `${quote}${word}${quote}` }] };
}

/** The lines of a field. Empty if its first line has something else before it. */
function blockAt(lines: readonly Line[], document: YamlDocument, { finding }: Mistake): readonly Line[] {
  const { key } = placeOf(document, finding.path);
  const line = lines.find(({ start, column }) => start + column === key?.start);
  return line === undefined || hasDash(line) || /^["']/.test(line.content) ? [] : blockOf(lines, line);
}

function moveFixes(text: string, document: YamlDocument, mistake: Mistake, home: FieldPath): readonly Fix[] {
  const { path, object, others } = mistake;
  const [parent, lines] = [path.slice(0, -1), linesOf(text)];
  const blocks = [mistake, ...others].map((each) => blockAt(lines, document, each));
  const [first, ...rest] = blocks.flat();
  if (first === undefined || blocks.some((block) => block.length === 0)) return [];
  const levels = home.slice(parent.length);
  const isNew = isBelow(home, parent) && valueAt(object, home.slice(0, parent.length + 1)) === undefined;
  if (isNew && !levels.includes(0) && rest.every((line, at) => line.index === first.index + at + 1)) {
    const head = levels.map((level, depth) => `${' '.repeat(first.indent + 2 * depth)}${level}:\n`).join('');
    const insertion = { start: first.start, end: first.start, text: head + '  '.repeat(levels.length) };
    return [
      {
        title: `Insert \`${dotted(levels)}:\` above \`${first.key}\``,
        changes: [insertion, ...shifted(rest, 2 * levels.length)],
        isCertain: isOnlyHome(mistake),
      },
    ];
  }
  return [];
}
