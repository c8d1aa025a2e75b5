// Creates and deletes pods for a controller, and records events about it.
// Models pkg/controller/controller_utils.go (RealPodControl, slowStartBatch).
import type { Draft, KubeObject } from '../../../api/shared/object/object.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { controllerReference } from './adoption.ts';
import type { Tools } from '../define-controller.ts';
import { inParallel } from './parallel.ts';

export interface BatchResult {
  readonly created: readonly Pod[];
  /** The number of pods that were not created: failed ones, and those that were not tried after a failure. */
  readonly missed: number;
  readonly problem?: Status;
}

/** Creates pods that are all equal, as `createSlowly` does. */
export function createPodsSlowly(
  tools: Tools<unknown>,
  ctx: Context,
  owner: KubeObject,
  template: PodTemplateSpec,
  count: number,
): Task<BatchResult> {
  const draft = podFrom(owner, template);
  return createSlowly(
    tools,
    ctx,
    owner,
    Array.from({ length: count }, () => draft),
  );
}

/**
 * Creates 1 pod, then 2, then 4, … in parallel. Stops at the first batch with a failure, to avoid many failing
 * requests.
 */
export function* createSlowly(
  tools: Tools<unknown>,
  ctx: Context,
  owner: KubeObject,
  drafts: readonly Draft<Pod>[],
): Task<BatchResult> {
  const created: Pod[] = [];
  let left = drafts.length;
  for (let start = 0, batch = 1; start < drafts.length; start += batch, batch *= 2) {
    const tries = drafts.slice(start, start + batch).map((draft) => createPod(tools, ctx, owner, draft));
    const results = yield* inParallel(tools.sim, tries);
    let problem: Status | undefined;
    for (const result of results) {
      if (result.ok) created.push(result.value);
      // As upstream, a failure in a terminating namespace does not count as missed, so that the controller does not
      // retry.
      if (result.ok || isNamespaceTerminating(result.status)) left -= 1;
      else problem ??= result.status;
    }
    if (problem !== undefined) return { created, missed: left, problem };
  }
  return { created, missed: 0 };
}

/** Deletes one pod. If the pod does not exist any more, the result is a failure with the reason NotFound. */
export function* deletePod(tools: Tools<unknown>, ctx: Context, owner: KubeObject, pod: Pod): Task<Result<KubeObject>> {
  const { namespace, name } = pod.metadata;
  const result = yield* tools.client.delete(ctx, pods, namespace, name);
  if (result.ok) tools.recorder.event(ctx, owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
  else if (result.status.reason !== 'NotFound') {
    tools.recorder.event(ctx, owner, 'Warning', 'FailedDelete', `Error deleting: ${result.status.message ?? ''}`);
  }
  return result;
}

/** Whether the server rejected the request because the namespace is terminating. Retries cannot succeed then. */
export function isNamespaceTerminating(status: Status): boolean {
  return status.details?.causes?.some((cause) => cause.reason === 'NamespaceTerminating') ?? false;
}

function* createPod(tools: Tools<unknown>, ctx: Context, owner: KubeObject, draft: Draft<Pod>): Task<Result<Pod>> {
  const result = yield* tools.client.create(ctx, pods, draft);
  if (result.ok)
    tools.recorder.event(ctx, owner, 'Normal', 'SuccessfulCreate', `Created pod: ${result.value.metadata.name}`);
  else if (!isNamespaceTerminating(result.status)) {
    tools.recorder.event(ctx, owner, 'Warning', 'FailedCreate', `Error creating: ${result.status.message ?? ''}`);
  }
  return result;
}

/** The pod of a template. Without `prefix`, its name begins with that of its owner. */
export function podFrom(owner: KubeObject, template: PodTemplateSpec, prefix?: string): Draft<Pod> {
  const { labels, annotations, finalizers } = template.metadata ?? {};
  const { namespace, name } = owner.metadata;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: prefix ?? `${name}-`,
      ...(namespace === undefined ? {} : { namespace }),
      ...(labels === undefined ? {} : { labels }),
      ...(annotations === undefined ? {} : { annotations }),
      ...(finalizers === undefined ? {} : { finalizers }),
      ownerReferences: [controllerReference(owner)],
    },
    spec: template.spec,
  };
}
