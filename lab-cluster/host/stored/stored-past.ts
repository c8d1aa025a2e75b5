// Keeps the bookmarks and timelines of a cluster in a browser's storage. They are also in memory, because a replay
// cannot wait for a read.
import { type PackedState, packState, parseTaggedJson, unpackState } from '../../index.ts';
import { PastFolder, type PastFolderOptions } from '../past/past-folder.ts';
import { FORMATS, type PastIndex, type PastStore, timelineOf, type TimelineRecord } from '../past/past-store.ts';
import { readNotes } from '../saved-notes.ts';
import { type RecordFolder, storageProblem } from './record-folder.ts';

const INDEX = 'bookmarks';
/** Lists the states and timelines, also those that a closed tab has not added to the index. */
const NAMES = 'names of the past';
/** Each start reads all of it. */
const MAX_BYTES = 16 * 1024 * 1024;

type Lists = ReadonlyMap<string, readonly unknown[]>;

export async function readStoredPast(folder: RecordFolder): Promise<Lists> {
  const names = await folder.read(NAMES);
  const others = [INDEX, ...names.filter((name) => typeof name === 'string')];
  return new Map([
    [NAMES, names],
    ...(await Promise.all(others.map(async (name) => [name, await folder.read(name)] as const))),
  ]);
}

/**
 * It discards the lists that could not be read. Without a continued cluster, the first save removes the earlier past.
 */
export async function openStoredPast(
  folder: RecordFolder,
  lists: Lists,
  options: Omit<PastFolderOptions, 'index'>,
): Promise<{ readonly past?: PastFolder; readonly pastProblem?: string }> {
  const lost = [...lists]
    .filter(([, records]) => records.some((record) => record instanceof Error))
    .map(([name]) => name);
  const names = [...lists.keys()].filter((name) => ![NAMES, INDEX, ...lost].includes(name));
  const texts = (name: string): string[] => (lists.get(name) ?? []).map(String);
  try {
    const [text] = options.continued === undefined || lost.includes(INDEX) ? [] : texts(INDEX);
    const index = text === undefined ? undefined : (JSON.parse(text) as PastIndex);
    if (index !== undefined && !FORMATS.includes(index.format))
      throw new Error(`another version has saved them in format ${index.format}`);
    if (index === undefined) await folder.write([{ name: INDEX, from: 0, values: [] }]);
    if (lost.length > 0)
      await folder.write([
        ...lost.map((name) => ({ name, from: 0, values: [] })),
        { name: NAMES, from: 0, values: names },
      ]);
    const files = new Map(names.map((name) => [name, texts(name)]));
    return { past: new PastFolder(createStore(folder, files), { ...options, index }) };
  } catch (error) {
    return { pastProblem: `Bookmarks and history will be lost when this tab closes: ${storageProblem(error)}.` };
  }
}

function createStore(folder: RecordFolder, files: Map<string, readonly string[]>): PastStore {
  const write: RecordFolder['write'] = (changes) =>
    folder.write(changes).catch((error: unknown) => Promise.reject(new Error(storageProblem(error))));
  const sizeOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length, 0);
  const writeLines: PastStore['writeLines'] = async (name, values, how) => {
    const before = (how === 'append' && files.get(name)) || [];
    await write([
      { name, from: before.length, values },
      ...(files.has(name) ? [] : [{ name: NAMES, from: files.size, values: [name] }]),
    ]);
    files.set(name, [...before, ...values]);
    return sizeOf(values);
  };
  const lost = (): never => {
    throw new Error("the browser's storage has lost a part of it");
  };
  return {
    place: 'this browser',
    maxBytes: MAX_BYTES,
    sizes: () => Promise.resolve([...files].map(([name, lines]) => [name, sizeOf(lines)])),
    writeLines,
    writeState: (name, state) => writeLines(name, [JSON.stringify(packState(state))], 'replace'),
    writeIndex: (text) => write([{ name: INDEX, from: 0, values: [text] }]),
    async remove(name) {
      await write([
        { name, from: 0, values: [] },
        { name: NAMES, from: 0, values: [...files.keys()].filter((each) => each !== name) },
      ]);
      files.delete(name);
    },
    readState(name) {
      const kept = readNotes(unpackState(JSON.parse(files.get(name)?.[0] ?? lost()) as PackedState), {});
      if (typeof kept === 'string') throw new Error(`a newer version of kubelab has saved it (${kept})`);
      return kept;
    },
    *readRecords(name) {
      for (const line of files.get(name) ?? lost()) yield JSON.parse(line);
    },
    readTimeline: (name) =>
      timelineOf((files.get(name) ?? []).map((line) => parseTaggedJson(line) as TimelineRecord)) ?? lost(),
  };
}
