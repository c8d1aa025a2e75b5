// What the commands that change a workload have in common: finding the workload, sending a patch, and reporting the
// result.
import { objectName } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import {
  type ObjectRef,
  objectPath,
  type Resource,
  resourceByPlural,
} from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { App } from '../../app.ts';
import { keyText, ownersOf } from '../../kube/owners.ts';
import type { Workload } from '../../kube/shapes.ts';
import { readObject } from '../../pods/container-ref.ts';
import { objectTarget, pickObject } from '../targets.ts';
import { kubectlLine } from '../../kube/kubectl-line.ts';
import { type PatchOrder, sendChange } from './send-change.ts';

/** The workloads that roll out changes of their template. */
export const rollingWorkloads = ['deployments', 'statefulsets', 'daemonsets'];

export interface WorkloadTarget {
  readonly ref: ObjectRef;
  readonly resource: Resource;
  readonly object: Workload;
}

/**
 * The workload of the argument, or the outermost owner of a pod or ReplicaSet. Without an argument, the user picks one.
 */
export async function workloadTarget(
  app: App,
  argument: unknown,
  title: string,
  plurals: readonly string[],
): Promise<WorkloadTarget | undefined> {
  if (!(await app.ensureCluster())) return undefined;
  const chosen =
    argument === undefined ? await pickObject(app, title, plurals) : await objectTarget(app, argument, title);
  if (chosen === undefined) return undefined;
  const known = app.store.get(chosen.plural, keyText(chosen));
  const ref = [chosen, ...(known === undefined ? [] : ownersOf(known, app.store))].findLast(({ plural }) =>
    plurals.includes(plural),
  );
  const resource = ref && resourceByPlural(ref.plural);
  if (ref === undefined || resource === undefined)
    throw new Error(`${chosen.name} does not belong to ${plurals.join(' or ')}.`);
  return { ref, resource, object: await readObject<Workload>(app.api, ref) };
}

interface WorkloadChange extends Pick<PatchOrder, 'patchType' | 'patch'> {
  /** The same in kubectl: the words before and after the name of the workload. */
  readonly kubectl: { readonly verb: string; readonly flags?: string };
  /** The word that kubectl prints after the name, such as `scaled`. */
  readonly done: string;
  readonly subresource?: 'scale';
}

/** Rejects with the words of kubectl if the API server refuses the change. */
export async function changeWorkload(
  app: App,
  { ref, resource }: WorkloadTarget,
  change: WorkloadChange,
): Promise<void> {
  const { verb, flags } = change.kubectl;
  await sendChange(app, {
    ...change,
    verb,
    line: kubectlLine(verb, ref, ...(flags === undefined ? [] : [flags])),
    printed: `${objectName(resource, ref.name)} ${change.done}`,
    path: `${objectPath(resource, ref.namespace, ref.name)}${change.subresource === undefined ? '' : `/${change.subresource}`}`,
  });
}
