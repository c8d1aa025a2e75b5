// Tests how the zip archives of a class are unpacked: their names, their limits, and damage.
import { Transform } from 'node:stream';
import { type Zippable, zipSync } from 'fflate/browser';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Archives } from './archives.ts';
import { sizeProblem } from './file-limits.ts';

const MIB = 1 << 20;
const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const zip = (files: Zippable): Buffer => Buffer.from(zipSync(files, { mtime: '2026-01-01' }));
const edited = (packed: Buffer, from: string, to: string): Buffer =>
  bytes(packed.toString('latin1').replaceAll(from, to));
const many = (count: number, suffix = '', content: Uint8Array = bytes('x')): Zippable =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`f${index}${suffix}`, [content, { level: 0 }]]));
const listed = async (packed: Uint8Array, archives = new Archives()): Promise<readonly string[]> =>
  (await archives.unpack('c.zip', packed)).map(
    (given) => `${given.file}: ${'text' in given ? given.text : given.problem}`,
  );

/** The directory claims this size for each file. */
function claiming(size: number, count: number, packed = zip(many(count))): Buffer {
  for (const { index } of packed.toString('latin1').matchAll(new RegExp(`PK${String.fromCharCode(1, 2)}`, 'g')))
    packed.writeUInt32LE(size, index + 24);
  return packed;
}

test('finds files in folders and in a learner’s own archive, without those of the operating system', async () => {
  const junk = { '.DS_Store': bytes('x'), 'Thumbs.db': bytes('x'), __MACOSX: { a: bytes('x') } };
  const packed = zip({
    Jörg_7_file: { a: bytes('one'), ...junk },
    'lee\\b.ZIP': zip({ './b': bytes('two') }),
    '../up': bytes('three'),
  });
  expect(await listed(packed)).toEqual(['c.zip/Jörg_7_file/a: one', 'c.zip/lee/b.ZIP/./b: two', 'c.zip/../up: three']);
});

test('the other files in a learner’s own archive get no rows, and take no room', async () => {
  const handIn = '{"kubelab":"hand-in"';
  const packed = zip({
    'al_1_2_a.zip': zip({ ...many(600), work: bytes(handIn) }),
    'bo_3_4_a.zip': zip(many(600)),
    'c.zip': zip(many(2)),
  });
  expect(await listed(packed)).toEqual([
    `c.zip/al_1_2_a.zip/work: ${handIn}`,
    expect.stringContaining('bo_3_4_a.zip: The archive has no hand-in'),
    'c.zip/c.zip/f0: x',
    'c.zip/c.zip/f1: x',
  ]);
});

test('opens neither a document nor a third level of archives', async () => {
  const inner = zip({ a: bytes('x') });
  const files = await new Archives().unpack('c.zip', zip({ 'a.docx': inner, 'b.zip': zip({ 'c.zip': inner }) }));
  expect(files.map(({ file }) => file)).toEqual(['c.zip/a.docx', 'c.zip/b.zip/c.zip']);
});

test.each([
  ['macOS', 'J\xc3\xb6rg', 'Jörg'],
  ['Windows', 'J\x94rg\xff', 'Jörg?'],
  ['Windows in Europe', 'S\x9b\xe1\xc6o', 'Søßão'],
])('reads the names that %s writes', async (_, written, name) => {
  expect(await listed(edited(zip({ Joerg: bytes('x') }), 'Joerg', written))).toEqual([`c.zip/${name}: x`]);
});

test('keeps two files with the same name', async () => {
  expect(await listed(edited(zip({ same: bytes('1'), twin: bytes('2') }), 'twin', 'same'))).toEqual([
    'c.zip/same: 1',
    'c.zip/same: 2',
  ]);
});

test('a damaged file hides no other', async () => {
  const packed = zip({ a: bytes('1'), bad: bytes('2'), c: bytes('3') });
  packed[packed.indexOf('bad') + 3] = 0xff;
  expect(await listed(packed)).toEqual([
    'c.zip/a: 1',
    expect.stringContaining('bad: The file cannot be unpacked'),
    'c.zip/c: 3',
  ]);
});

test.each([
  ['that is cut', () => zip(many(3)).subarray(0, 100), 'c.zip: The archive is damaged'],
  ['of 0 bytes', () => bytes(''), 'c.zip: The archive is damaged'],
  ['without files', () => zip({ folder: {} }), 'c.zip: The archive has no files'],
  ['with too many files', () => zip(many(1001)), 'may have 1000 files, with 256 MiB unpacked'],
  ['with too many folders', () => zip(many(10_001, '/')), 'c.zip: The archive is too large'],
  ['with too many bytes', () => claiming(16 * MIB, 17), 'c.zip: The archive is too large'],
  ['with a file that is too large', () => claiming(300 * MIB, 1), 'c.zip/f0: The file is too large'],
  ['with a wrong size', () => claiming(16 * MIB, 1), 'c.zip/f0: The file cannot be unpacked'],
])('names the problem of an archive %s', async (_, pack, problem) => {
  expect(await listed(pack())).toEqual([expect.stringContaining(problem)]);
});

test('refuses a file that is larger than it claims, without inflating the rest', async () => {
  // Node's inflater hands on each piece of its output here.
  const passed = vi.spyOn(Transform.prototype, 'push');
  onTestFinished(() => passed.mockRestore());
  const packed = claiming(10, 1, zip({ a: new Uint8Array(8 * MIB) }));
  expect(await listed(packed)).toEqual([expect.stringContaining('a: The file cannot be unpacked')]);
  expect(passed).toHaveBeenCalled();
  expect(passed.mock.calls.reduce((sum, [part]) => sum + ((part as Uint8Array | null)?.length ?? 0), 0)).toBeLessThan(
    MIB,
  );
});

test('refuses a file whose checksum is wrong', async () => {
  const packed = edited(zip(many(1, '', bytes('2 points'))), '2 points', '5 points');
  expect(await listed(packed)).toEqual([expect.stringContaining('f0: The file cannot be unpacked')]);
});

test('unpacks an empty file, and a long one', async () => {
  const long = Array.from({ length: 50_000 }, (_, at) => at ** 2).join();
  expect(await listed(zip({ a: bytes(''), b: bytes(long) }))).toEqual(['c.zip/a: ', `c.zip/b: ${long}`]);
});

test('reads a ZIP64 archive with a comment, as Python writes it', async () => {
  const packed = `UEsDBC0AAAAIALitn13xhmx6//////////8BABQAYQEAEAADAAAAAAAAAAUAAAAAAAAAy89LBQBQSwMELQAAAAgAuK2fXWaKyhH//////////wEAFABiAQAQ
    AAMAAAAAAAAABQAAAAAAAAArKc8HAFBLAQItAy0AAAAIALitn13xhmx6//////////8BABQAAAAAAAAAAACAAQAAAABhAQAQAAMAAAAAAAAABQAAAAAAAABQ
    SwECLQMtAAAACAC4rZ9dZorKEf//////////AQAcAAAAAAAAAAAAgAH/////YgEAGAADAAAAAAAAAAUAAAAAAAAAOAAAAAAAAABQSwYGLAAAAAAAAAAtAC0A
    AAAAAAAAAAACAAAAAAAAAAIAAAAAAAAAjgAAAAAAAABwAAAAAAAAAFBLBgcAAAAA/gAAAAAAAAABAAAAUEsFBgAAAAACAAIAjgAAAHAAAAAEAG5vdGU=`;
  expect(await listed(Buffer.from(packed, 'base64'))).toEqual(['c.zip/a: one', 'c.zip/b: two']);
});

test('the archives of a class share the limits, and a refused one takes no room', async () => {
  const counts = async (all: readonly Buffer[]) => {
    const [archives, found] = [new Archives(), [] as number[]];
    for (const packed of all) found.push((await listed(packed, archives)).length);
    return found;
  };
  expect(
    await counts([zip(many(600, '.zip', zip(many(1)))), ...[401, 400, 2].map((count) => zip(many(count)))]),
  ).toEqual([600, 1, 400, 1]);
  expect(await counts([10, 7, 6].map((count) => claiming(16 * MIB, count)))).toEqual([10, 1, 6]);
});

test.each([
  ['a.zip', 256],
  ['a.kubelab-hand-in', 16],
])('%s may have %i MiB', (file, most) => {
  expect([0, 1].map((more) => sizeProblem(file, most * MIB + more))).toEqual([
    undefined,
    expect.stringContaining(`${most} MiB`),
  ]);
});

test('a screenshot gets a row only if its learner has sent no hand-in', async () => {
  const packed = zip({
    al_1_2_work: bytes('{"kubelab":"hand-in"'),
    'al_1_3_a.png': bytes('x'),
    'bo_4_5_a.png': bytes('x'),
  });
  expect((await listed(packed)).map((line) => line.split(':')[0])).toEqual(['c.zip/al_1_2_work', 'c.zip/bo_4_5_a.png']);
});
