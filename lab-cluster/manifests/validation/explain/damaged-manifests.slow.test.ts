// Tests the sentences on every rule that the API server's cases cover, and on valid manifests with random damage.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { parse, stringify } from 'yaml';
import { builtInCatalog } from '../../../api/catalog.ts';
import { checkManifest } from '../../../api/check-manifest.ts';
import { formAt, type Typed } from '../../../api/field-lookup.ts';
import type { Kind } from '../../../api/kind.ts';
import { kinds } from '../../../api/registry.ts';
import { answerCases } from '../../../testing/fixtures/object-cases.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { objectSnippets, proposedText } from '../assist/snippets.ts';
import type { FieldPath } from '../field-ranges.ts';
import { readManifest } from '../read-manifest.ts';
import { explainMistake } from './explain-mistake.ts';
import { findMistakes } from './find-mistakes.ts';
import { scalarTypeAt } from './shapes.ts';

const JARGON =
  /unmarshal|Go struct|\bv1\.[A-Z]|\[\]\w|map\[|\bregex\b|\[a-z0-9\]|\[object |`undefined`|in body|strconv|(?:Invalid|Required) value/;

const cases: (readonly [Kind, unknown])[] = kinds.map((kind) => [
  kind,
  { apiVersion: kind.apiVersion, kind: kind.kind, metadata: { name: 'a' } },
]);
const folder = join(import.meta.dirname, '../../../api/tests/testdata');
for (const name of readdirSync(folder))
  answerCases(readFileSync(join(folder, name), 'utf8'), (kind, object) => cases.push([kind, object]));

const catalogWith = (kind: Typed) => () =>
  Object.assign(Object.create(builtInCatalog) as typeof builtInCatalog, { kindOf: () => kind });
const isError = ({ severity }: { readonly severity: string }): boolean => severity === 'error';
const errorsIn = (text: string, kind: Typed) =>
  readManifest(text, checkManifest, 'manifest', catalogWith(kind), 'command').problems.filter(isError);
const textOf = (object: unknown): string =>
  stringify(object, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false });
const isPlain = (sentence: string | undefined, field: string): boolean =>
  sentence !== undefined &&
  !JARGON.test(sentence) &&
  !(/\..*\..*\[/.test(field) && sentence.includes(field)) &&
  !sentence.startsWith(`${field}:`);

const snippets = objectSnippets
  .flatMap(({ body }) => proposedText(body).split('---\n'))
  .map((text) => parse(text) as Typed);
const valid = [...snippets.map((object) => [object, object] as const), ...cases].filter(
  ([kind, object]) =>
    formAt(kind, []) !== undefined &&
    JSON.stringify(object).length < 1000 &&
    checkManifest(object, catalogWith(kind)).length === 0,
);

test('explains every error of the cases in plain words, and rejects the same objects as the server', () => {
  const faults = cases.flatMap(([kind, object]) => {
    const catalogFor = catalogWith(kind);
    const findings = checkManifest(object, catalogFor);
    const mistakes = findMistakes(object, findings, { check: checkManifest, catalogFor }).filter(({ finding }) =>
      isError(finding),
    );
    expect(mistakes.length > 0).toBe(findings.some(isError));
    return mistakes
      .filter((each) => !isPlain(explainMistake(each), each.finding.field))
      .map((each) => explainMistake(each));
  });
  expect(faults).toEqual([]);
});

function pathsIn(value: unknown, path: FieldPath = []): readonly FieldPath[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const own = [...path, Array.isArray(value) ? Number(key) : key];
    return [own, ...pathsIn(inner, own)];
  });
}

/** Misspells the field, or gives it another type. */
function damage(kind: Typed, object: unknown, path: FieldPath, misspells: boolean): void {
  const [owner, key] = [valueAt(object, path.slice(0, -1)) as Record<string, unknown>, String(path.at(-1))];
  const value = owner[key];
  if (misspells && formAt(kind, path.slice(0, -1)) === 'struct') {
    delete owner[key];
    owner[key.charAt(0) + key] = value;
  } else if (Array.isArray(value)) owner[key] = value.length === 1 ? value[0] : true;
  else
    owner[key] =
      /^(?:integer|boolean)$/.test(scalarTypeAt(kind, path)) && typeof value !== 'object'
        ? JSON.stringify(value)
        : [value];
}

test('gives k plain messages for k independent mistakes, in every kind', async () => {
  const choices = fc.array(fc.tuple(fc.nat(), fc.boolean()), { minLength: 1, maxLength: 4 });
  const samples = [...new Set(valid.map(([{ kind }]) => kind))].map((name, seed) => {
    const examples = fc.constantFrom(...valid.filter(([{ kind }]) => kind === name));
    return fc.sample(fc.tuple(examples, choices), { seed, numRuns: 10 });
  });
  const faults = (await Promise.all(samples)).flat().flatMap(([[kind, original], picks]) => {
    const object = structuredClone(original);
    const paths = pathsIn(object).filter(
      (path) => !/^(?:apiVersion|kind|status)$/.test(String(path[0])) && path.join() !== 'metadata',
    );
    const damaged: FieldPath[] = [];
    for (const [index, misspells] of picks) {
      const path = paths[index % paths.length] ?? [];
      const alone = structuredClone(original);
      damage(kind, alone, path, misspells);
      if (
        damaged.some((other) => isBelow(path, other) || isBelow(other, path)) ||
        !checkManifest(alone, catalogWith(kind)).some(isError)
      )
        continue;
      damage(kind, object, path, misspells);
      damaged.push(path);
    }
    const errors = errorsIn(textOf(object), kind);
    const isRight =
      errors.length === damaged.length && errors.every(({ explanation, code }) => isPlain(explanation, code));
    return isRight
      ? []
      : [`${JSON.stringify(object)} ${damaged.join(' ')}: ${errors.map(({ explanation }) => explanation).join(' | ')}`];
  });
  expect(faults).toEqual([]);
});

test('gives one message for one line with wrong indentation or punctuation', async () => {
  const slips: readonly (readonly [RegExp, string])[] = [
    [/^/, ' '],
    [/^/, '  '],
    [/^ /, ''],
    [/^ {2}/, ''],
    [/^ +/, '\t'],
    [/: /, ':'],
    [/:/, ''],
    [/- /, '-'],
    [/- /, '  '],
  ];
  const choices = fc.noBias(fc.tuple(fc.constantFrom(...snippets), fc.nat(), fc.constantFrom(...slips)));
  const picks = await fc.sample(choices, { seed: 1, numRuns: 600 });
  const faults = picks.flatMap(([object, index, [pattern, replacement]]) => {
    const lines = textOf(object).split('\n');
    const at = index % (lines.length - 1);
    const line = lines[at]?.replace(pattern, replacement) ?? '';
    const errors = errorsIn(lines.with(at, line).join('\n'), object);
    return errors.length <= 1
      ? []
      : [`${object.kind} ${lines[at - 1]}⏎${line}: ${errors.map(({ explanation }) => explanation).join(' | ')}`];
  });
  expect(faults).toEqual([]);
});
