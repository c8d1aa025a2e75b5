// After a server-side apply, takes over the fields of earlier client-side applies, so that those that left the manifest
// are removed.
// Models kubectl/pkg/cmd/apply.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { lastApplied } from '../apply-object.ts';
import { caught } from '../cli/errors.ts';
import { sortedJson } from '../values.ts';
import { handedOverFields, updatersOfAnnotation } from './field-managers.ts';
import type { Manifest } from './targets.ts';
import { subpath, type Writer } from './writer.ts';

const MAX_ATTEMPTS = 5;

/** `applied` is the result of the apply. Returns the object after the migration. A failure is only a warning. */
export function* migrateToServerSide(writer: Writer, target: Manifest, applied: KubeObject): Task<KubeObject> {
  let live = applied;
  let failure = `failed to migrate ${lastApplied} for Server-Side Apply`;
  try {
    live = yield* keepLastApplied(writer, target, live);
    failure = 'server rejected managed fields migration to Server-Side Apply';
    if (!(yield* takeOverFields(writer, target, live))) return live;
    failure = 'failed to re-apply configuration after performing Server-Side Apply migration';
    return yield* writer.patch(target, 'apply', sortedJson(target.manifest));
  } catch (error) {
    yield* writer.ctx.warn(
      `${failure}. This is non-fatal and will be retried next time you apply. Error: ${caught(error).message}`,
    );
    return live;
  }
}

/** Gives the annotation a manager of its own, so that the user can return to client-side apply. */
function* keepLastApplied(writer: Writer, target: Manifest, live: KubeObject): Task<KubeObject> {
  const { apiVersion, kind, metadata } = live;
  const text = metadata.annotations?.[lastApplied];
  if (
    text === undefined ||
    writer.query['fieldManager'] !== 'kubectl' ||
    updatersOfAnnotation(live, lastApplied).length === 0
  )
    return live;
  const body = {
    apiVersion,
    kind,
    metadata: { name: metadata.name, namespace: metadata.namespace, annotations: { [lastApplied]: text } },
  };
  return yield* patchUnforced(writer, target, 'apply-patch+yaml', body, { fieldManager: 'kubectl-last-applied' });
}

/** Returns whether there were such fields. */
function* takeOverFields(writer: Writer, target: Manifest, applied: KubeObject): Task<boolean> {
  const earlier = updatersOfAnnotation(applied, lastApplied);
  for (let live = applied, attempt = 1; ; attempt++) {
    const patch = handedOverFields(live, writer.query['fieldManager'] ?? '', earlier);
    if (patch === undefined) return false;
    try {
      yield* patchUnforced(writer, target, 'json-patch+json', patch);
      return true;
    } catch (error) {
      // A controller may have written the status in between.
      if (caught(error).status?.reason !== 'Conflict' || attempt === MAX_ATTEMPTS) throw error;
      live = yield* writer.ctx.request({ method: 'GET', path: subpath(target) });
    }
  }
}

/** `--force-conflicts` counts only for the user's manifest. */
function patchUnforced(
  { ctx, query }: Writer,
  target: Manifest,
  type: string,
  body: object,
  more = {},
): Task<KubeObject> {
  const headers = { 'content-type': `application/${type}` };
  return ctx.request({
    method: 'PATCH',
    path: subpath(target),
    query: { ...query, ...more },
    headers,
    body: JSON.stringify(body),
  });
}
