// Tests that typing does not wait for an outdated reading, and that no document takes much longer than others of its
// length.
import { expect, test } from 'vitest';
import { checkManifest } from '../../lab-cluster/index.ts';
import { costOf, growthOf, MAX_GROWTH } from '../../lab-cluster/testing/growth.ts';
import { finished, ManifestReader } from '../../lab-cluster/manifests/validation/manifest-reader.ts';
import { OpenManifests } from './open-manifests.ts';
import { ReadingSlices } from './reading-slices.ts';

const document = (index: number): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c-${index}\ndata:\n  a: "${index}"\n`;
const DOCUMENTS = 3_000;
const file = Array.from({ length: DOCUMENTS }, (_, index) => document(index)).join('---\n');

/** Counts the documents that were read by the calls of the check. */
function slices(onRead: (count: number) => void = () => {}): { readonly readings: ReadingSlices; read(): number } {
  let read = 0;
  const reader = new ManifestReader((value) => {
    onRead(++read);
    return checkManifest(value);
  });
  return { readings: new ReadingSlices(new OpenManifests(reader)), read: () => read };
}

test('a cancelled reading ends at once, and the next one does not read the same documents again', async () => {
  const { readings, read } = slices((count) => {
    if (count === 10) readings.cancel('f');
  });
  expect(await readings.read('f', { whole: file })).toBe('lost');
  expect(read(), 'it was cancelled before its end').toBeLessThan(DOCUMENTS);
  const second = await readings.read('f', { whole: file });
  expect(second).toMatchObject({ reading: { problems: [] } });
  expect(read()).toBe(DOCUMENTS);
});

test('reads a small file during the reading of a large one', async () => {
  const { readings } = slices();
  const order: string[] = [];
  const large = readings.read('large', { whole: file }).then(() => order.push('large'));
  const small = readings.read('small', { whole: document(1) }).then(() => order.push('small'));
  await Promise.all([large, small]);
  expect(order).toEqual(['small', 'large']);
});

const SIZE = 1_000_000;
const many = (part: string, size = SIZE): string => part.repeat(Math.ceil(size / part.length));

/**
 * Returns the time to read a text of a size. For a text of the full `SIZE`, it also checks the reading against
 * `answer`.
 */
const costAt =
  (textOf: (size: number) => string, answer: object) =>
  async (size: number): Promise<number> => {
    const text = textOf(size);
    let read: unknown;
    const ms = await costOf(async () => (read = await slices().readings.read('f', { whole: text })));
    if (size === SIZE) expect(read).toMatchObject(answer);
    return ms;
  };

test.each<[string, (size: number) => string]>([
  ['a list in one line', (size) => `kind: Pod\na: [${many('1,', size)}1]`],
  ['a map in one line', (size) => `kind: Pod\na: {${many('a,', size)}}`],
  ['lists in lists', (size) => `kind: Pod\na:\n${many('- - - - 1\n', size)}`],
  ['short lines', (size) => `kind: Pod\n${many('a: 1\n', size)}`],
  ['empty lines', (size) => `kind: Pod\n${many('\n', size)}`],
])('stops reading %s of a megabyte, and reports that', async (_, textOf) => {
  const problems = [{ severity: 'information', message: expect.stringContaining('too many parts') }];
  const manifestOf = (size: number): string => `apiVersion: v1\n${textOf(size)}`;
  expect(await growthOf(SIZE, costAt(manifestOf, { reading: { problems } }))).toBeLessThan(MAX_GROWTH);
});

test('reads a megabyte of text in one field completely', async () => {
  const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: |\n${many('    { "a": [1, 2, 3] },\n')}`;
  expect(await slices().readings.read('f', { whole: text })).toMatchObject({
    reading: { problems: [], documents: [{ name: 'a' }] },
  });
});

test('the time for a megabyte of documents that are not manifests grows only with their length', async () => {
  const nothing = { reading: { documents: [], problems: [] } };
  expect(
    await growthOf(
      SIZE,
      costAt((size) => many('---\na: 1\n', size), nothing),
    ),
  ).toBeLessThan(MAX_GROWTH);
});

test.each([
  ['fields of metadata', '  a: b\n'],
  ['fields, each deeper than the one above', '  a: b c: d\n'],
  ['list items', '  - - a\n'],
  ['open quotes', '  a: "b\n'],
  ['open templates', '  a: {{ b\n'],
  ['templates', '  {{ if a }}\n'],
  ['comments and blanks', '  #\n   \n'],
  ['non-breaking spaces', ' \u00a0 \n'],
])('the time for a broken manifest with many %s grows only with its length', async (_, line) => {
  const reader = new ManifestReader(checkManifest);
  const costOfSize = (size: number): Promise<number> => {
    const text = `apiVersion: v1\nkind: Pod\nmetadata:\n${many(line, size)}x: [\n`;
    return costOf(() => finished(reader.read(`${size}`, text)));
  };
  expect(await growthOf(96_000, costOfSize)).toBeLessThan(MAX_GROWTH);
});
