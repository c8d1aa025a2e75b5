// Damages the end of a state file as a power failure can: a batch whose flush has not finished is cut off, or has a
// wrong bit.
import { readFileSync, writeFileSync } from 'node:fs';
import { decodeLine, encodeBatch, type StateRecord } from '../../host/node/disk/state-format.ts';
import type { SavedKey } from '../../host/state-sum.ts';
import { linesOfFile } from '../../host/node/disk/state-lines.ts';
import type { Rng } from '../../base/sim/sim.ts';
import type { KnownObjects, NumberedObject } from './known-objects.ts';

const OWN_KEYS = '/registry/configmaps/default/client-';

/**
 * A killed process leaves all that it wrote, with or without a flush. So this damages the last batch if no client has
 * seen its changes. Otherwise it adds the next batch, as if that had been under way. Returns which of the two it did.
 */
export function damageTail(
  file: string,
  how: 'torn' | 'flipped',
  known: KnownObjects,
  rng: Rng,
): 'written' | 'added' | undefined {
  const content = readFileSync(file);
  const batch: { readonly offset: number; readonly record: StateRecord }[] = [];
  for (const { offset, bytes } of [...linesOfFile(file)].slice(1).reverse()) {
    const record = decodeLine(bytes) as StateRecord | undefined;
    // The kill has torn the file itself.
    if (record === undefined || (batch.length === 0 && (record.more === true || content.at(-1) !== 0x0a)))
      return undefined;
    if (record.batch !== (batch[0]?.record ?? record).batch) break;
    batch.unshift({ offset, record });
  }
  const [first] = batch;
  if (first === undefined) return undefined;
  const own = batch.flatMap(({ record }) => record.keys ?? []).filter(({ key }) => key.startsWith(OWN_KEYS));
  const isUnseen = first.record.batch > 1 && own.length > 0 && own.every((key) => isPending(key, known));
  const intact = isUnseen ? content.subarray(0, first.offset) : content;
  const tail = isUnseen ? Buffer.from(content.subarray(first.offset)) : nextBatch(first.record);
  // The last byte is the newline. Without it, the line is still complete.
  const at = 1 + rng.below(tail.length - 2);
  if (how === 'flipped') tail.writeUInt8(tail.readUInt8(at) ^ (1 << rng.below(8)), at);
  else if (rng.below(3) === 0) tail.fill(0, at);
  const length =
    how === 'torn' && tail[at] !== 0 ? at - (tail[at] === 0x0a || tail[at - 1] === 0x0a ? 2 : 0) : tail.length;
  writeFileSync(file, Buffer.concat([intact, tail.subarray(0, length)]));
  return isUnseen ? 'written' : 'added';
}

function isPending({ key, value }: SavedKey, known: KnownObjects): boolean {
  const { pending, isPendingSeen } = known.of(key.slice(key.lastIndexOf('/') + 1));
  if (pending === undefined || isPendingSeen) return false;
  return value === undefined ? !pending.present : Number((value as NumberedObject).data.change) === pending.change;
}

/** It creates an object that no client has sent. So the comparison fails if a start accepts the damaged batch. */
function nextBatch({ batch, term, index, revision: last, timeUs, starts }: StateRecord): Buffer {
  const revision = last + 1;
  const metadata = { name: 'client-none', namespace: 'default', resourceVersion: String(revision) };
  const value = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { change: '1', copy: '1', text: '1 ' } };
  const key = { key: `${OWN_KEYS}none`, value, createRevision: revision, modRevision: revision, version: 1, lease: 0 };
  return Buffer.concat([...encodeBatch({ batch: batch + 1, term, index: index + 1, revision, timeUs, starts }, [key])]);
}
