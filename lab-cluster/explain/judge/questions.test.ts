// Tests the whole answer of the judge for small sets of objects. A case in testdata/ asks about the first object of its
// line. The answers are model-labelled. A case without a date has been in its state for a long time.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { printPath } from '../../api/shared/schema/field-path.ts';
import { stepCommand } from '../../base/text/remedy.ts';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { flagsOf, type NamedFacts, variantFacts } from '../../testing/fixtures/variant-facts.ts';
import { type Cause, chainOf } from './cause.ts';
import { rulingOn } from './settled/ruling.ts';
import { adviceForFiles } from './why-types.ts';
import { type Why, whyOf } from './why.ts';
import path from 'node:path';

const FOLDER = path.join(import.meta.dirname, 'testdata');

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' ');
const unlessSame = (text: string | undefined, usual: string | undefined): string | undefined =>
  text === usual ? undefined : text;

function causeText({ name, origin, object, container, field, mistake }: Cause): string {
  return joined(name, mistake?.name, `(${origin}) in`, object.name, container, printPath(field));
}

function adviceFacts(why: Why): NamedFacts {
  const { repair, remedy, reminder } = why;
  if (why.standing !== undefined) expect(repair?.text).toBe(why.next || undefined);
  const forFiles = unlessSame(adviceForFiles(why), why.next);
  const harm = unlessSame(repair?.harm, 'none');
  return {
    next: joined(harm && `[${harm}]`, forFiles === '' ? '[in the cluster]' : '', why.next),
    'for files': forFiles,
    remedy: remedy && `${remedy.label}: ${remedy.steps.map(stepCommand).join('; ')}`,
    reminder: reminder?.state,
  };
}

function factsOf(line: string): NamedFacts {
  const { first, source } = readObjectLine(line);
  const why = whyOf(source, first);
  const { cause, place, short, assumptions = [] } = why;
  // Otherwise the objects of the case lack a field that every stored object has.
  expect(
    assumptions.filter(({ name }) => name === 'bug'),
    line,
  ).toEqual([]);
  const { state, mistake, absent } = rulingOn(first, why, source);
  const isPlaceObvious = place?.object.uid === cause?.object.uid && place?.path.length === 0;
  return {
    text: why.text,
    verdict: joined(why.verdict, why.standing, flagsOf(why), '/', state, mistake?.name, absent),
    cause: chainOf(cause).map(causeText).join(', behind it '),
    place: isPlaceObvious ? undefined : place && joined(place.object.name, printPath(place.path)),
    evidence: cause?.evidence.map((each) => (why.text.includes(each) ? 'as quoted' : each)).join(' | '),
    steps: why.steps
      .map((step) => joined(why.faults?.includes(step) ? '[fault]' : '', step === why.outcome ? '[outcome]' : '', step))
      .join(' | '),
    ...adviceFacts(why),
    assumes: assumptions.map((each) => joined(each.name, flagsOf(each))).join(', '),
    remarked: why.remarked?.map(({ name }) => name).join(', '),
    short: unlessSame(short?.text, why.text),
    headline: unlessSame(short?.headline, short?.cause ?? short?.symptom),
  };
}

test.each(readdirSync(FOLDER))('gives the verdict, the cause and the advice for each case in %s', (name) =>
  expectCaseFile(path.join(FOLDER, name), (line) => variantFacts(line, factsOf)),
);

// No typed cause fits these states well, so only their words are fixed.
test.each([
  [
    'Job j | Event e: involvedObject: {uid: j}, reason: FailedCreate, message: kubelab simulates at most 5 pods',
    '--pod-limit',
  ],
])('explains %s', (line, words) => {
  const { text, next } = factsOf(line);
  expect(`${text} ${next}`).toContain(words);
});

test('assumes a result if a question throws', () => {
  const { first, source } = readObjectLine('Pod p');
  const why = whyOf({ ...source, list: () => expect.fail('no list') }, first);
  expect(why).toMatchObject({ verdict: 'assumed', isProblem: false, assumptions: [{ name: 'bug', isStated: true }] });
});
