// Records each template of a StatefulSet in a ControllerRevision, and deletes old ones.
// Models getStatefulSetRevisions and truncateHistory of pkg/controller/statefulset, and pkg/controller/history.
import { type ControllerRevision, controllerRevisions } from '../../../api/apps/controller-revision/kind.ts';
import { statefulSets } from '../../../api/apps/stateful-set/kind.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { fnv32, safeEncode } from '../../../api/shared/go/hash.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { utf8Bytes } from '../../../base/text/utf8.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import type { Tools } from '../define-controller.ts';
import type { Revisions } from './statefulset-pass.ts';
import { REVISION_LABEL } from './statefulset-pods.ts';
import {
  byRevision,
  hasPatch,
  patchText,
  revisionDraft,
  type TemplatePatch,
  templatePatch,
} from '../shared/template-patch.ts';

const HASH_LABEL = 'controller.kubernetes.io/hash';

/** The set's revisions, from the oldest to the newest. Adopts those without an owner. */
export function* listRevisions(
  tools: Tools,
  ctx: Context,
  set: StatefulSet,
): Task<Result<readonly ControllerRevision[]>> {
  const { selector } = set.spec;
  const { objects, problem } = yield* claim<StatefulSet, ControllerRevision>(ctx, {
    client: tools.client,
    ownerKind: statefulSets,
    owner: set,
    selector,
    ownedKind: controllerRevisions,
    owned: tools.informer(controllerRevisions),
    // Others keep their owner, so that they are deleted with it.
    filter: ({ metadata }) => matchesSelector(selector, metadata.labels),
  });
  return problem === undefined ? { ok: true, value: [...objects].sort(byRevision) } : { ok: false, status: problem };
}

/** Finds or creates the revision of the template, and gives it the highest number. */
export function* findRevisions(
  tools: Tools,
  ctx: Context,
  set: StatefulSet,
  known: readonly ControllerRevision[],
): Task<Result<Revisions>> {
  const patch = templatePatch(set.spec.template);
  const newest = known.at(-1);
  const equal = known.findLast((revision) => hasPatch(revision, patch));
  const number = (newest?.revision ?? 0) + 1;
  let collisionCount = set.status.collisionCount ?? 0;
  let update: Result<ControllerRevision>;
  if (equal === undefined) {
    const created = yield* createRevision(tools, ctx, set, patch, number, collisionCount);
    update = created.revision;
    collisionCount = created.collisionCount;
  } else if (equal === newest) update = { ok: true, value: equal };
  else update = yield* tools.client.update(ctx, controllerRevisions, { ...equal, revision: number });
  if (!update.ok) return update;
  const current = known.find(({ metadata }) => metadata.name === set.status.currentRevision) ?? update.value;
  return { ok: true, value: { current, update: update.value, collisionCount } };
}

interface Created {
  readonly revision: Result<ControllerRevision>;
  readonly collisionCount: number;
}

/** If another revision has the name, tries again with a higher count, which changes the hash. */
function* createRevision(
  { client }: Tools,
  ctx: Context,
  set: StatefulSet,
  patch: TemplatePatch,
  revision: number,
  firstCount: number,
): Task<Created> {
  const { namespace, name } = set.metadata;
  for (let collisionCount = firstCount; ; collisionCount++) {
    const hash = safeEncode(String(fnv32(utf8Bytes(`${patchText(patch)}${collisionCount}`))));
    const draft = revisionDraft(set, { patch, revision, hash, hashLabel: HASH_LABEL });
    const created = yield* client.create(ctx, controllerRevisions, draft);
    if (created.ok || created.status.reason !== 'AlreadyExists') return { revision: created, collisionCount };
    const existing = yield* client.get(ctx, controllerRevisions, namespace, `${name}-${hash}`);
    if (!existing.ok || hasPatch(existing.value, patch)) return { revision: existing, collisionCount };
  }
}

/** Deletes the oldest revisions above `revisionHistoryLimit`, except those in use. */
export function* deleteOldRevisions(
  { client }: Tools,
  ctx: Context,
  set: StatefulSet,
  known: readonly ControllerRevision[],
  revisions: Revisions,
  pods: readonly Pod[],
): Task<Status | undefined> {
  const used = new Set(pods.map(({ metadata }) => metadata.labels?.[REVISION_LABEL]));
  used.add(revisions.current.metadata.name);
  used.add(revisions.update.metadata.name);
  const unused = known.filter(({ metadata }) => !used.has(metadata.name));
  const limit = set.spec.revisionHistoryLimit ?? 10;
  if (limit < 0) return undefined;
  for (const { metadata } of unused.slice(0, Math.max(0, unused.length - limit))) {
    const deleted = yield* client.delete(ctx, controllerRevisions, metadata.namespace, metadata.name);
    if (!deleted.ok) return deleted.status;
  }
  return undefined;
}
