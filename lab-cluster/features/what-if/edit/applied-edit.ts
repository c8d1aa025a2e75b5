// Makes an edit in a copy of the cluster: applies the user's files as kubectl does, or writes the judge's repair.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { applyManifests, inApplyOrder } from '../../../clients/kubectl/apply.ts';
import { isFailure } from '../../../clients/kubectl/kube-api.ts';
import { objectPath, RestMapper } from '../../../clients/kubectl/resources.ts';
import { ClusterApi } from '../../../cluster/inputs/cluster-api.ts';
import type { ProblemEdit } from '../../../explain/judge/edits/edit-types.ts';
import { allPodsOf } from '../../../explain/judge/owned-pods.ts';
import { applyEdit } from '../../../manifests/application/apply-edit.ts';
import { refusalOf } from '../../../manifests/project/delivery/refusal.ts';
import { definitionsIn, explainRefusal, type Refusal, refusalText } from '../../../manifests/project/refused-file.ts';
import { Release } from '../../../manifests/project/release.ts';
import type { EditedFile } from '../../../pictures/inside/what-if/change-types.ts';
import { restartAs } from '../../runner/restart.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import type { ResultNote } from '../result/notes.ts';
import { awaited, type CopyRun, type Steps } from '../run/copy-run.ts';
import { withoutSecretValues } from '../../../api/shared/errors/secret-values.ts';

export interface EditedObject {
  readonly key: string;
  /** Undefined for a new object. */
  readonly before: KubeObject | undefined;
  readonly after: KubeObject;
}

export interface AppliedEdit {
  readonly objects: readonly EditedObject[];
  readonly notes: readonly ResultNote[];
}

/** Most fields of these cannot change. */
const REPLACED_KINDS = ['Pod', 'Job', 'PersistentVolumeClaim'];
/** The finalizer of an unused claim goes within this time. */
const DELETION_US = 2_000_000;

/** If a file is refused, it returns the line and the fix. */
export function* applyFiles(
  { cluster }: CopyRun,
  files: readonly EditedFile[],
  namespace: string,
): Steps<AppliedEdit | string> {
  const api = new ClusterApi(cluster);
  const mapper = new RestMapper(api);
  const parts = files.map(({ name, text }) => ({ path: name, text }));
  const release = new Release(parts, namespace);
  const explain = (path: string, refusal: Refusal): string => {
    const refused = explainRefusal(refusal, release, definitionsIn(release, cluster.parts.store.release));
    return `${path}${refused.place === undefined ? '' : `:${refused.place.line}`}: ${refusalText(refused)}`;
  };
  const objects: EditedObject[] = [];
  for (const part of release.parts) {
    if (part.isUnreadable) return explain(part.path, { part });
    const manifests = inApplyOrder(part.manifests);
    const outcomes = yield* awaited(applyManifests(api, mapper, manifests, { source: part.path, namespace }));
    for (const [at, outcome] of outcomes.entries()) {
      const { ok, before, after } = outcome;
      if (!ok) return explain(part.path, { manifest: manifests[at], ...refusalOf(outcome) });
      if (after !== undefined) objects.push({ key: storeKeyOf(cluster, after), before, after });
    }
  }
  return { objects, notes: [] };
}

/** Returns the API server's words if it fails. */
export function* applyRepair(run: CopyRun, { object, edits }: ProblemEdit): Steps<AppliedEdit | string> {
  const { cluster } = run;
  const api = new ClusterApi(cluster);
  const { apiVersion, kind, metadata } = object;
  const key = storeKeyOf(cluster, object);
  const resource = yield* awaited(new RestMapper(api).find(apiVersion, kind));
  const before = cluster.objectAt(key);
  if (before === undefined || resource === undefined) return `The copy no longer has ${kind} ${metadata.name}.`;
  const path = objectPath(resource, metadata.namespace, metadata.name);
  const edited = cloneValue(before);
  for (const edit of edits) applyEdit(edited, edit);
  const body = JSON.stringify({ ...edited, metadata: { ...edited.metadata, resourceVersion: undefined } });
  const response = yield* awaited(
    api.request({ method: 'PUT', path, headers: { 'content-type': 'application/json' }, body }),
  );
  if (!isFailure(response))
    return { objects: [{ key, before, after: response.body as KubeObject }], notes: yield* unstick(run, before) };
  const refusal = withoutSecretValues(response.body as Status, path).message;
  const holdsData = kind === 'PersistentVolumeClaim' && valueAt(before, ['spec', 'volumeName']) !== undefined;
  if (!REPLACED_KINDS.includes(kind) || holdsData) return refusal ?? `status ${response.code}`;
  yield* awaited(
    api.request({ method: 'DELETE', path, query: { propagationPolicy: 'Background', gracePeriodSeconds: '0' } }),
  );
  if (kind === 'PersistentVolumeClaim') yield* run.runTo(cluster.nowUs + DELETION_US);
  yield* awaited(restartAs(cluster, api, edited));
  const after = cluster.objectAt(key);
  if (after === undefined || after.metadata.uid === before.metadata.uid) return refusal ?? '';
  const text = `Kubernetes cannot change this field of a ${kind}, so the copy deleted ${metadata.name} and created it again. You must do the same.`;
  return { objects: [{ key, before, after }], notes: [{ text, brief: `${metadata.name} deleted and created again` }] };
}

/** A StatefulSet waits for an unready pod for ever, also after its template has changed. */
function* unstick({ cluster }: CopyRun, workload: KubeObject): Steps<readonly ResultNote[]> {
  const pods: readonly Pod[] = workload.kind === 'StatefulSet' ? allPodsOf(cluster.whySource(), workload) : [];
  const stuck = pods.filter((pod) => !isPodReady(pod));
  const api = new ClusterApi(cluster);
  for (const { metadata } of stuck)
    yield* awaited(
      api.request({ method: 'DELETE', path: `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}` }),
    );
  const text =
    'A StatefulSet does not replace a pod that is not ready, so the copy deleted such pods after the edit. You must do the same.';
  return stuck.length === 0 ? [] : [{ text, brief: 'unready pods deleted' }];
}
