// The lines of a state file in format 4. Each line is a JSON array of a checksum and a record. The checksum is the
// first 16 hexadecimal digits of the SHA-256 of the record's text. The first record is the head. Batch 1 has the whole
// cluster, and later ones have the changes.
import { isAscii } from 'node:buffer';
import { createHash } from 'node:crypto';
import { type NodeSize, nodeSizeIn, type RuntimeName, type SavedState, type VolumeChange } from '../../../index.ts';
import type { SavedHistory, SavedKey } from '../../state-sum.ts';

/** What a state file stores about its cluster. */
export interface StateHead extends NodeSize {
  readonly seed: number;
  readonly nodes: number;
  /** Absent in clusters of earlier versions, which have the default one. */
  readonly preset?: string;
  /** Absent: containerd, as in files of earlier versions. */
  readonly runtime?: RuntimeName;
}

/** The record of the first line. */
export interface HeadRecord extends StateHead {
  readonly kubelab: number;
}

/** Changed files of one volume. These records come first in their batch. */
export interface VolumeRecord extends VolumeChange {
  readonly type: 'volume';
  readonly batch: number;
}

/**
 * The keys that changed since the previous batch. A batch is written with one flush, and either all of its lines are
 * valid or none. Later versions may add records of other types, for example log entries that the etcd members have not
 * committed yet.
 */
export interface StateRecord {
  readonly type: 'state';
  /** 1, 2, 3 … A batch is written only after the previous one is on disk. */
  readonly batch: number;
  /** True if the batch continues in the next line. */
  readonly more?: true;
  /** Term and index of the last etcd log entry in this batch, and the resulting revision. */
  readonly term: number;
  readonly index: number;
  readonly revision: number;
  readonly timeUs: number;
  readonly starts: number;
  /** Absent if they have not changed since the previous batch. */
  readonly leases?: SavedState['etcd']['leases'];
  readonly files?: SavedState['files'];
  readonly lostFiles?: SavedState['lostFiles'];
  /**
   * If present, `keys` has the versions of the history. A reader that ignores this field takes the last version of each
   * key.
   */
  readonly history?: Omit<SavedHistory, 'versions'>;
  /** A deleted key has `version` 0 and no value. */
  readonly keys: readonly SavedKey[];
}

export const FORMAT = 4;
/** Limit for the length of a line. The key that exceeds it is still added. */
const LINE_CHARACTERS = 1024 * 1024;
const SUM_LENGTH = 16;
const CONTENT_START = `["${' '.repeat(SUM_LENGTH)}",`.length;

export function encodeHead({ seed, nodes, preset, runtime, ...size }: StateHead): Buffer {
  const choices = { ...(preset === undefined ? {} : { preset }), ...(runtime === undefined ? {} : { runtime }) };
  return encodeLine(
    JSON.stringify({ kubelab: FORMAT, seed, nodes, ...choices, ...nodeSizeIn(size) } satisfies HeadRecord),
  );
}

export function encodeVolumeChange(batch: number, change: VolumeChange): Buffer {
  return encodeLine(JSON.stringify({ type: 'volume', batch, ...change } satisfies VolumeRecord));
}

/** Encodes the lines that complete a batch. */
export function* encodeBatch(
  about: Omit<StateRecord, 'type' | 'more' | 'keys'>,
  keys: readonly SavedKey[],
): Generator<Buffer> {
  const start = JSON.stringify({ type: 'state', ...about }).slice(0, -1);
  let texts: string[] = [];
  let length = 0;
  for (const key of keys) {
    if (length > LINE_CHARACTERS) {
      yield encodeLine(`${start},"more":true,"keys":[${texts.join(',')}]}`);
      texts = [];
      length = 0;
    }
    const text = JSON.stringify(key);
    texts.push(text);
    length += text.length;
  }
  yield encodeLine(`${start},"keys":[${texts.join(',')}]}`);
}

/** Decodes the record of a line. Undefined if the line is incomplete or damaged. */
export function decodeLine(line: Buffer, parse: (text: string) => unknown = JSON.parse): unknown {
  const content = line.subarray(CONTENT_START, -1);
  if (line.toString('latin1', 0, CONTENT_START) !== `["${checksum(content)}",` || line.at(-1) !== 0x5d)
    return undefined;
  return parse(content.toString(isAscii(content) ? 'latin1' : 'utf8'));
}

export function encodeLine(content: string): Buffer {
  return Buffer.from(`["${checksum(content)}",${content}]\n`);
}

function checksum(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex').slice(0, SUM_LENGTH);
}
