// Deletes objects and waits until they are gone, for delete, replace --force, run --rm and apply.
// Models kubectl/pkg/cmd/delete.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail } from '../cli/errors.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import { qualified } from '../resources.ts';
import { followObject } from './follow-object.ts';
import { type Place, subpath, type Writer } from './writer.ts';

export const deletionFlags = {
  cascade: {
    type: 'string',
    default: 'background',
    bare: 'background',
    values: ['background', 'foreground', 'orphan'],
    help: 'When dependent objects are deleted: background (afterwards), foreground (first) or orphan (never).',
  },
  force: { type: 'boolean', help: 'Remove the objects at once, without waiting for their containers to stop.' },
  'grace-period': {
    type: 'int',
    default: -1,
    help: 'The seconds that a pod has to stop. A negative number means its own setting.',
  },
  timeout: { type: 'duration', help: 'How long to wait for the deletion. 0 means no limit.' },
  wait: { type: 'boolean', help: 'Wait until the objects are gone.' },
} as const satisfies Flags;

export interface DeleteOptions {
  readonly propagationPolicy: string;
  readonly gracePeriodSeconds?: number;
}

const POLICIES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    background: 'Background',
    true: 'Background',
    foreground: 'Foreground',
    orphan: 'Orphan',
    false: 'Orphan',
  }),
);

export function deleteOptions({
  cascade,
  'grace-period': seconds,
}: Pick<FlagValues<typeof deletionFlags>, 'cascade' | 'grace-period'>): DeleteOptions {
  const propagationPolicy =
    POLICIES.get(cascade) ??
    fail(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
  return { propagationPolicy, ...(seconds >= 0 && { gracePeriodSeconds: seconds }) };
}

/** Returns the UID of the deleted object. */
export function* deleteObject(writer: Writer, place: Place, options: DeleteOptions): Task<string | undefined> {
  if (writer.isLocal) return undefined;
  if (place.name === '') fail('resource name may not be empty');
  const body = {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    ...options,
    ...(writer.dryRun === 'server' && { dryRun: ['All'] }),
  };
  const headers = { 'content-type': 'application/json' };
  const answer = yield* writer.ctx.request<KubeObject | Status>({
    method: 'DELETE',
    path: subpath(place),
    headers,
    body,
  });
  return answer.kind === 'Status' ? (answer as Status).details?.uid : (answer as KubeObject).metadata.uid;
}

/** `pod "web" deleted from default namespace`. */
export function deletedText({ resource, namespace, name }: Place, { gracePeriodSeconds }: DeleteOptions): string {
  const where = namespace === undefined ? '' : ` from ${namespace} namespace`;
  return `${qualified(resource.kind.toLowerCase(), resource)} "${name}" ${gracePeriodSeconds === 0 ? 'force ' : ''}deleted${where}`;
}

/** An object of the same name with another UID is a successor. A user who may not watch does not wait. */
export function* waitUntilGone(ctx: Context, place: Place, uid: string | undefined, timeoutMs: number): Task<void> {
  try {
    const isGone = (object: KubeObject | undefined) =>
      finished(object === undefined || (uid !== undefined && object.metadata.uid !== uid));
    if (!(yield* followObject(ctx, place, timeoutMs, isGone)))
      fail(`timed out waiting for the condition on ${place.resource.plural}/${place.name}`);
  } catch (error) {
    const code = caught(error).status?.code;
    if (code !== 403 && code !== 405) throw error;
  }
}
