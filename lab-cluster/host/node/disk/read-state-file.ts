// Reads the saved state of a cluster, in the format of any version of kubelab. It never changes the file.
import { existsSync } from 'node:fs';
import {
  isNodeCpus,
  isNodeMemoryGi,
  isRuntimeName,
  nodeSizeIn,
  savedBytes,
  savedRelease,
  VolumeSum,
} from '../../../index.ts';
import { readHead1, readState1 } from '../../../migrations/state-format-1.ts';
import { migrateVolumeTexts } from '../../../migrations/volume-texts.ts';
import { historyOf, StateSum } from '../../state-sum.ts';
import { decodeLine, FORMAT, type HeadRecord, type StateRecord, type VolumeRecord } from './state-format.ts';
import { damaged, incomplete, type Line, linesOfFile, type SavedCluster } from './state-lines.ts';

/** Formats 2 and 3 have the same lines, but their volumes are among the texts. */
const FORMATS = [2, 3, FORMAT];

export class NewerFile extends Error {
  /** `what`: the part of the file that this version does not know. */
  constructor(file: string, what: string) {
    super(`${file} was written by a newer version of kubelab (${what}): use that version`);
  }
}

interface Batches {
  /** Absent if the first batch is not complete. */
  readonly saved?: SavedCluster;
  /** The first line that is damaged or out of order. */
  readonly torn?: Line;
  readonly hasDataAfterDamage: boolean;
}

/**
 * Undefined if nothing was saved yet. Ignores an unfinished flush at the end, as a crash leaves it. Any other damage is
 * an error that names the line.
 */
export function readStateFile(file: string): SavedCluster | undefined {
  if (!existsSync(file)) return undefined;
  return withLines(file, (first, lines) => {
    // After a power failure, a file can have the right length but contain only zero bytes.
    if (first === undefined || (first.isUnfinished && first.bytes.every((byte) => byte === 0))) return undefined;
    const head1 = readHead1(first);
    if (head1 !== undefined) return readFormat1(file, head1, lines);
    const head = headOf(file, first);
    if (head === undefined)
      throw new Error(`${file} does not hold the state of a kubelab cluster, or its first line is damaged`);
    const { saved, torn, hasDataAfterDamage } = readBatches(file, head, lines);
    if (hasDataAfterDamage) throw damaged(file, torn ?? first);
    // The first batch was on disk before the file got its final name, so it cannot be missing.
    if (saved === undefined) throw incomplete(file, torn ?? first);
    return {
      ...saved,
      ...(torn && { ignored: { number: torn.number, offset: torn.offset, isUnfinished: torn.isUnfinished } }),
    };
  });
}

/**
 * The cluster that the lines before the first damage contain, if any. Damage is no error here, but a file of a newer
 * version is.
 */
export function readIntactPart(file: string): { readonly saved?: SavedCluster; readonly isWhole: boolean } {
  return withLines(file, (first, lines) => {
    const head = first && headOf(file, first);
    const { saved, torn } = (head && readBatches(file, head, lines)) ?? {};
    return saved === undefined ? { isWhole: false } : { saved, isWhole: torn === undefined };
  });
}

function withLines<Result>(file: string, read: (first: Line | undefined, rest: Iterable<Line>) => Result): Result {
  const lines = linesOfFile(file);
  try {
    return read(lines.next().value ?? undefined, lines);
  } finally {
    lines.return();
  }
}

function readFormat1(file: string, head: Omit<SavedCluster, 'state'>, lines: Iterable<Line>): SavedCluster | undefined {
  const read = readState1(lines);
  if (read.outcome === 'empty') return undefined;
  if (read.outcome === 'read') return { ...head, state: { ...read.state, ...migrateVolumeTexts(read.state) } };
  throw read.outcome === 'damaged' ? damaged(file, read.line) : incomplete(file, read.line);
}

function headOf(file: string, { bytes }: Line): HeadRecord | undefined {
  const head = decodeLine(bytes) as Partial<HeadRecord> | undefined;
  if (head?.kubelab === undefined) return undefined;
  const { kubelab, seed, nodes, preset, runtime } = head;
  if (!FORMATS.includes(kubelab) || seed === undefined || nodes === undefined)
    throw new NewerFile(file, `format ${String(kubelab)}`);
  if (runtime !== undefined && !isRuntimeName(runtime))
    throw new NewerFile(file, `container runtime ${String(runtime)}`);
  const size = nodeSizeIn(head);
  if (!isNodeCpus(size.nodeCpus ?? 1) || !isNodeMemoryGi(size.nodeMemoryGi ?? 1))
    throw new NewerFile(file, `node size ${JSON.stringify(size)}`);
  return {
    kubelab,
    seed,
    nodes,
    ...size,
    ...(preset !== undefined && { preset }),
    ...(runtime !== undefined && { runtime }),
  };
}

function readBatches(file: string, head: HeadRecord, lines: Iterable<Line>): Batches {
  const sum = new BatchSum();
  let torn: Line | undefined;
  let last: Line | undefined;
  for (const line of lines) {
    last = line;
    const record = decodeLine(line.bytes) as StateRecord | VolumeRecord | undefined;
    if (record === undefined) torn ??= line;
    // A batch is written only when the one before is on disk. So a gap before this record is damage, not an unfinished
    // flush.
    else if (record.batch !== sum.batches + 1)
      return { ...sum.result(file, head), torn: torn ?? line, hasDataAfterDamage: true };
    else if (torn === undefined) {
      const { type } = record;
      if (!['state', 'volume'].includes(type)) throw new NewerFile(file, `a record "${type}" in line ${line.number}`);
      sum.add(record, line);
    }
  }
  return { ...sum.result(file, head, last), ...(torn && { torn }), hasDataAfterDamage: false };
}

/** The state after the last complete batch. */
class BatchSum {
  batches = 0;
  readonly #volumes = new VolumeSum();
  readonly #records: StateRecord[] = [];
  #unfinished: StateRecord[] = [];
  #lastLine: Line | undefined;
  #otherBytes: number | undefined;

  add(record: StateRecord | VolumeRecord, line: Line): void {
    if (record.type === 'volume') return this.#volumes.add(record);
    this.#unfinished.push(record);
    if (record.more === true) return;
    this.#records.push(...this.#unfinished);
    this.#unfinished = [];
    this.#volumes.commit();
    this.#lastLine = line;
    this.#otherBytes ??= endOf(line) - savedBytes(this.#volumes.volumes);
    this.batches++;
  }

  /** More batches can be added to a file of today's format, if `lastLine` of the file completes a batch. */
  result(file: string, { kubelab: format, ...head }: HeadRecord, lastLine?: Line): Pick<Batches, 'saved'> {
    const records = this.#records;
    const last = records.at(-1);
    const leases = records.findLast((record) => record.leases !== undefined)?.leases;
    const files = records.findLast((record) => record.files !== undefined)?.files;
    if (last === undefined || leases === undefined || files === undefined) return {};
    const release = savedRelease({ files });
    if (typeof release === 'string') throw new NewerFile(file, release);
    const sum = new StateSum();
    for (const { keys } of records) sum.add(keys, { whole: false });
    const { term, index, revision, timeUs, starts, lostFiles } = last;
    const history = historyOf(records);
    const etcd = { revision, term, index, leases, whole: true, keys: sum.present, ...(history && { history }) };
    if (format < FORMAT)
      return { saved: { ...head, state: { timeUs, starts, etcd, ...migrateVolumeTexts({ files }) } } };
    const state = { timeUs, starts, etcd, files, volumes: this.#volumes.volumes, ...(lostFiles && { lostFiles }) };
    if (lastLine === undefined || lastLine !== this.#lastLine || lastLine.isUnfinished)
      return { saved: { ...head, state } };
    const end = {
      bytes: endOf(lastLine),
      otherBytes: this.#otherBytes ?? 0,
      batches: this.batches,
      revision,
      volumes: state.volumes,
    };
    return { saved: { ...head, state, end } };
  }
}

function endOf({ offset, bytes }: Line): number {
  return offset + bytes.length + 1;
}
