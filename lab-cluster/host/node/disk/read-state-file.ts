// Reads the saved state of a cluster, in the format of any version of kubelab. It never changes the file.
import { existsSync, readFileSync } from 'node:fs';
import { INSTALLED_RELEASE, isRuntimeName, savedRelease } from '../../../index.ts';
import { historyOf, StateSum } from '../../state-sum.ts';
import { decodeLine, type HeadRecord, type StateRecord } from './state-format.ts';
import { readHead1, readState1 } from './state-format-1.ts';
import { damaged, incomplete, type SavedCluster, type Line, linesOf } from './state-lines.ts';

const FORMATS = [2, 3];

export class NewerFile extends Error {
  /** `what`: the part of the file that this version does not know. */
  constructor(file: string, what: string) {
    super(`${file} was written by a newer version of kubelab (${what}): use that version`);
  }
}

/**
 * Undefined if nothing was saved yet. Ignores an unfinished flush at the end, as a crash leaves it. Any other damage is an error
 * that names the line.
 */
export function readStateFile(file: string): SavedCluster | undefined {
  return readContent(file, existsSync(file) ? readFileSync(file) : Buffer.alloc(0));
}

/** The cluster that the lines before the first damage contain, if any. Throws only for a file of a newer version. */
export function readIntactPart(file: string, content: Buffer): { readonly saved?: SavedCluster; readonly isWhole: boolean } {
  let end = content.length;
  // Every record names its batch, so lines that were removed, doubled or swapped are damage, too.
  let batch = 1;
  const records = new Map<number, unknown>();
  for (const { number, offset, bytes } of linesOf(content)) {
    const record = decodeLine(bytes) as (Partial<StateRecord> & Partial<HeadRecord>) | undefined;
    if (number === 1 && record?.kubelab !== undefined && !FORMATS.includes(record.kubelab))
      throw new NewerFile(file, `format ${String(record.kubelab)}`);
    if (record?.type !== undefined && record.type !== 'state')
      throw new NewerFile(file, `a record "${String(record.type)}" in line ${number}`);
    if (record === undefined || (number > 1 && record.batch !== batch)) {
      end = offset;
      break;
    }
    records.set(number, record);
    if (number > 1 && record.more !== true) batch++;
  }
  const saved = batch > 1 ? readContent(file, content.subarray(0, end), ({ number }) => records.get(number)) : undefined;
  return saved === undefined ? { isWhole: false } : { saved, isWhole: end === content.length };
}

type Decode = (line: Line) => unknown;

function readContent(file: string, content: Buffer, decode: Decode = ({ bytes }) => decodeLine(bytes)): SavedCluster | undefined {
  // After a power failure, a file can have the right length but contain only zero bytes.
  if (content.every((byte) => byte === 0)) return undefined;
  const lines = linesOf(content);
  const first = lines.next().value as Line;
  const head1 = readHead1(first);
  if (head1 !== undefined) {
    const state = readState1(file, lines);
    return state === undefined ? undefined : { ...head1, state };
  }
  const head = decodeLine(first.bytes) as Partial<HeadRecord> | undefined;
  if (head?.kubelab === undefined) throw new Error(`${file} does not hold the state of a kubelab cluster, or its first line is damaged`);
  if (!FORMATS.includes(head.kubelab) || head.seed === undefined || head.nodes === undefined)
    throw new NewerFile(file, `format ${String(head.kubelab)}`);
  const { seed, nodes, preset, runtime } = head;
  if (runtime !== undefined && !isRuntimeName(runtime)) throw new NewerFile(file, `container runtime ${String(runtime)}`);
  const choices = { ...(preset === undefined ? {} : { preset }), ...(runtime === undefined ? {} : { runtime }) };
  return { seed, nodes, ...choices, ...readState(file, content.length, first, lines, decode) };
}

function readState(file: string, length: number, head: Line, lines: Iterable<Line>, decode: Decode): Omit<SavedCluster, 'seed' | 'nodes'> {
  const sum = new StateSum();
  const records: StateRecord[] = [];
  let parts: StateRecord[] = [];
  let last: StateRecord | undefined;
  let leases: StateRecord['leases'];
  let files: StateRecord['files'];
  let torn: Line | undefined;
  let [firstBytes, bytes] = [0, 0];
  for (const line of lines) {
    const record = decode(line) as StateRecord | undefined;
    const batch = (last?.batch ?? 0) + 1;
    // A batch is written only when the one before is on disk. So a gap before this record is damage, not an unfinished flush.
    if (record !== undefined && record.batch !== batch) throw damaged(file, torn ?? line);
    if (record === undefined) torn ??= line;
    else if (torn === undefined) {
      if (record.type !== 'state') throw new NewerFile(file, `a record "${String(record.type)}" in line ${line.number}`);
      parts.push(record);
      if (record.more === true) continue;
      for (const { keys } of parts) sum.add(keys, { whole: false });
      records.push(...parts);
      leases = record.leases ?? leases;
      files = record.files ?? files;
      last = record;
      parts = [];
      bytes = line.offset + line.bytes.length + 1;
      firstBytes ||= bytes;
    }
  }
  // The first batch was on disk before the file got its final name, so it cannot be missing.
  if (last === undefined || leases === undefined || files === undefined) throw incomplete(file, torn ?? head);
  const release = savedRelease({ files });
  if (typeof release === 'string') throw new NewerFile(file, release);
  const { term, index, revision, timeUs, starts } = last;
  const history = historyOf(records);
  return {
    state: { timeUs, starts, files, etcd: { revision, term, index, leases, whole: true, keys: sum.present, ...(history && { history }) } },
    ...(torn && { ignored: { number: torn.number, offset: torn.offset, isUnfinished: torn.offset + torn.bytes.length === length } }),
    ...(bytes === length && { end: { bytes, firstBytes, batches: last.batch, revision, namesRelease: INSTALLED_RELEASE in files } }),
  };
}
