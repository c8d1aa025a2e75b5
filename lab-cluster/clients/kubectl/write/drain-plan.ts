// Decides which pods of a node `kubectl drain` removes, which it leaves, and which keep it from starting. Pure.
// Models kubectl/pkg/drain/filters.go.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, keyOf } from '../../../api/shared/object/object.ts';

export interface DrainRules {
  readonly force: boolean;
  readonly 'ignore-daemonsets': boolean;
  readonly 'delete-emptydir-data': boolean;
}

export interface DrainPlan {
  readonly pods: readonly Pod[];
  readonly warnings: readonly string[];
  readonly errors: readonly string[];
}

interface Verdict {
  readonly action: 'remove' | 'leave' | 'refuse';
  readonly why?: string;
}

export function planDrain(pods: readonly Pod[], rules: DrainRules, release: Release): DrainPlan {
  const judged = pods.map((pod) => ({ pod, ...verdictOf(pod, rules, release) }));
  const sentences = (some: typeof judged): readonly string[] =>
    [...new Set(some.flatMap(({ why }) => why ?? []))].map(
      (why) => `${why}: ${some.flatMap((one) => (one.why === why ? [keyOf(one.pod)] : [])).join(', ')}`,
    );
  return {
    pods: judged.filter(({ action }) => action === 'remove').map(({ pod }) => pod),
    warnings: sentences(judged.filter(({ action }) => action !== 'refuse')),
    errors: sentences(judged.filter(({ action }) => action === 'refuse')).map((text) => `cannot delete ${text}`),
  };
}

function verdictOf(pod: Pod, rules: DrainRules, release: Release): Verdict {
  const owner = controllerOf(pod);
  const isFinished = pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed';
  if (owner?.kind === 'DaemonSet' && !isFinished) {
    if (rules['ignore-daemonsets']) return { action: 'leave', why: 'ignoring DaemonSet-managed Pods' };
    return { action: 'refuse', why: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
  }
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { action: 'leave' };
  if (isFinished) return { action: 'remove' };
  const hasStorage = pod.spec.volumes?.some(({ emptyDir }) => emptyDir !== undefined) === true;
  if (hasStorage && !rules['delete-emptydir-data'])
    return { action: 'refuse', why: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner !== undefined) return { action: 'remove' };
  if (rules.force) return { action: 'remove', why: 'deleting Pods that declare no controller' };
  const repeated = release.has('DrainErrorSaidOnce') ? '' : 'cannot delete ';
  return { action: 'refuse', why: `${repeated}Pods that declare no controller (use --force to override)` };
}
