// Records each template of a DaemonSet in a ControllerRevision, and deletes old ones.
// Models constructHistory, snapshot and cleanupHistory of pkg/controller/daemon/update.go.
import { type ControllerRevision, controllerRevisions } from '../../../api/apps/controller-revision/kind.ts';
import { daemonSets } from '../../../api/apps/daemon-set/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { podTemplateHash } from '../../../api/core/pod/template/hash.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import { REVISION_HASH_LABEL } from './daemonset-nodes.ts';
import { claimPods, type DaemonSetPass } from './daemonset-pass.ts';
import { byRevision, hasPatch, revisionDraft, type TemplatePatch, templatePatch } from '../shared/template-patch.ts';
import { namedObject } from '../../client/pass-decisions.ts';

interface History {
  readonly current: ControllerRevision;
  readonly old: readonly ControllerRevision[];
}

/** Finds or creates the revision of the current template, and gives it the highest number. */
export function* findRevisions(pass: DaemonSetPass): Task<Result<History>> {
  const { tools, ctx, set } = pass;
  const patch = templatePatch(set.spec.template);
  const { objects, problem } = yield* claim<DaemonSet, ControllerRevision>(ctx, {
    client: tools.client,
    ownerKind: daemonSets,
    owner: set,
    selector: set.spec.selector,
    ownedKind: controllerRevisions,
    owned: tools.informer(controllerRevisions),
  });
  if (problem !== undefined) return { ok: false, status: problem };
  const same: ControllerRevision[] = [];
  const old: ControllerRevision[] = [];
  for (const found of objects) {
    const labeled = yield* withHashLabel(pass, found);
    if (!labeled.ok) return labeled;
    (hasPatch(labeled.value, patch) ? same : old).push(labeled.value);
  }
  const number = old.reduce((most, { revision }) => Math.max(most, revision), 0) + 1;
  const current =
    same.length === 0 ? yield* createRevision(pass, patch, number) : yield* keepRevision(pass, same, number);
  return current.ok ? { ok: true, value: { current: current.value, old } } : current;
}

/** Users can create revisions without this label. Then the revision's name serves as hash. */
function* withHashLabel({ tools, ctx }: DaemonSetPass, revision: ControllerRevision): Task<Result<ControllerRevision>> {
  const { metadata } = revision;
  if (metadata.labels?.[REVISION_HASH_LABEL] !== undefined) return { ok: true, value: revision };
  const labels = { ...metadata.labels, [REVISION_HASH_LABEL]: metadata.name };
  return yield* tools.client.update(ctx, controllerRevisions, { ...revision, metadata: { ...metadata, labels } });
}

function* keepRevision(
  pass: DaemonSetPass,
  same: readonly ControllerRevision[],
  number: number,
): Task<Result<ControllerRevision>> {
  const { tools, ctx } = pass;
  const [kept, ...duplicates] = [...same].sort(byRevision).reverse() as [ControllerRevision, ...ControllerRevision[]];
  const problem = duplicates.length === 0 ? undefined : yield* mergeDuplicates(pass, kept, duplicates);
  if (problem !== undefined) return { ok: false, status: problem };
  if (kept.revision >= number) return { ok: true, value: kept };
  const updated = yield* tools.client.update(ctx, controllerRevisions, { ...kept, revision: number });
  if (updated.ok) pass.acts.push({ type: 'revision', object: namedObject(kept), renumbered: number });
  return updated;
}

function* mergeDuplicates(
  pass: DaemonSetPass,
  kept: ControllerRevision,
  duplicates: readonly ControllerRevision[],
): Task<Status | undefined> {
  const { tools, ctx } = pass;
  const hash = kept.metadata.labels?.[REVISION_HASH_LABEL];
  const claimed = yield* claimPods(pass);
  if (!claimed.ok) return claimed.status;
  for (const { metadata } of claimed.value) {
    if (metadata.labels?.[REVISION_HASH_LABEL] === hash) continue;
    const change = { metadata: { labels: { [REVISION_HASH_LABEL]: hash } } };
    const relabeled = yield* tools.client.patch(ctx, pods, metadata.namespace, metadata.name, change, 'merge');
    if (!relabeled.ok) return relabeled.status;
  }
  for (const { metadata } of duplicates) {
    const deleted = yield* tools.client.delete(ctx, controllerRevisions, metadata.namespace, metadata.name);
    if (!deleted.ok) return deleted.status;
  }
  return undefined;
}

function* createRevision(
  pass: DaemonSetPass,
  patch: TemplatePatch,
  revision: number,
): Task<Result<ControllerRevision>> {
  const { tools, ctx, set } = pass;
  const { namespace, name } = set.metadata;
  const hash = podTemplateHash(set.spec.template, set.status.collisionCount, releaseOf(tools.sim));
  const draft = revisionDraft(set, { patch, revision, hash, hashLabel: REVISION_HASH_LABEL });
  const created = yield* tools.client.create(ctx, controllerRevisions, draft);
  if (created.ok) pass.acts.push({ type: 'revision', object: namedObject(created.value) });
  if (created.ok || created.status.reason !== 'AlreadyExists') return created;
  const existing = yield* tools.client.get(ctx, controllerRevisions, namespace, `${name}-${hash}`);
  if (!existing.ok || hasPatch(existing.value, patch)) return existing;
  const problem = yield* countCollision(pass);
  return { ok: false, status: problem ?? created.status };
}

/** Another revision has the name. The next pass uses another hash, because it contains this count. */
function* countCollision({ tools, ctx, set }: DaemonSetPass): Task<Status | undefined> {
  const { namespace, name } = set.metadata;
  const fresh = yield* tools.client.get(ctx, daemonSets, namespace, name);
  if (!fresh.ok) return fresh.status;
  const { status } = fresh.value;
  // The hash was computed from an outdated count. The next pass has the new one.
  if (status.collisionCount !== set.status.collisionCount) return undefined;
  const next = { ...fresh.value, status: { ...status, collisionCount: (status.collisionCount ?? 0) + 1 } };
  const written = yield* tools.client.updateStatus(ctx, daemonSets, next);
  return written.ok ? undefined : written.status;
}

/** Deletes the oldest revisions above `revisionHistoryLimit`, except those that pods still have. */
export function* deleteOldRevisions(pass: DaemonSetPass, old: readonly ControllerRevision[]): Task<Status | undefined> {
  const { tools, ctx, set } = pass;
  let surplus = old.length - (set.spec.revisionHistoryLimit ?? 10);
  if (surplus <= 0) return undefined;
  const claimed = yield* claimPods(pass);
  if (!claimed.ok) return claimed.status;
  const used = new Set(claimed.value.map(({ metadata }) => metadata.labels?.[REVISION_HASH_LABEL]));
  for (const { metadata } of [...old].sort(byRevision)) {
    if (surplus <= 0) break;
    if (used.has(metadata.labels?.[REVISION_HASH_LABEL])) continue;
    const deleted = yield* tools.client.delete(ctx, controllerRevisions, metadata.namespace, metadata.name);
    if (!deleted.ok) return deleted.status;
    surplus--;
  }
  return undefined;
}
