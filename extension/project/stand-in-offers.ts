// Knows when Apply has stand-ins to offer. It asks only the cluster, so an Apply that lacks nothing starts no other
// worker.
import { needsCourse } from '../activity/activity.ts';
import type { Need } from '../../lab-cluster/manifests/project/needs/need-types.ts';
import type { App } from '../app.ts';

/** In a lesson, a drill or an exam, supplying what is missing is the learner's task. */
export function isLearning({ activities }: App): boolean {
  return needsCourse(activities.current);
}

export function needKey({ kind, namespace, name }: Pick<Need, 'kind' | 'namespace' | 'name'>): string {
  return `${kind}/${namespace}/${name}`;
}

/** Without those that were offered in this cluster, and not taken. */
export async function openNeeds(app: App, objects: readonly unknown[], namespace: string): Promise<readonly Need[]> {
  if (isLearning(app)) return [];
  // The web app may be unable to fetch this code. Apply works without it.
  const needs = await app.lab.call('lackingNeeds', { objects, namespace }).catch((error: unknown) => {
    if (!app.lab.isRunning) throw error;
    return [];
  });
  return needs.filter((need) => app.standInChoices.get(needKey(need)) !== 'unused');
}

/** Starts the cluster, and lets its worker load the code of an Apply while the user still reads. */
export async function prepareApply(app: App): Promise<void> {
  if (await app.ensureCluster()) await openNeeds(app, [], app.namespace).catch(() => undefined);
}
