// Finds the pod and the container that a command acts on. Users choose where several are possible.
import { vscode } from '../../vscode.ts';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { App } from '../../app.ts';
import type { Container, Pod } from '../../kube/shapes.ts';
import { type ContainerRef, podOf } from '../../pods/container-ref.ts';
import { objectTarget } from '../targets.ts';

const anyPod = { plural: 'pods', labelSelector: '' };

export interface PodTarget {
  /** The object that the user chose: the pod, or the workload or Service that it belongs to. */
  readonly ref: ObjectRef;
  readonly pod: Pod;
}

/** Without an argument, the user picks a pod. */
export async function podTarget(app: App, argument: unknown, title: string): Promise<PodTarget | undefined> {
  const ref = await objectTarget(app, argument ?? anyPod, title);
  return ref && { ref, pod: await podOf(app.api, ref) };
}

export async function containerTarget(
  app: App,
  argument: unknown,
  { title, withInit }: { readonly title: string; readonly withInit: boolean },
): Promise<ContainerRef | undefined> {
  const pod = (await podTarget(app, argument, title))?.pod;
  if (pod === undefined) return undefined;
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  const offered = [
    ...containers,
    ...initContainers.filter((container) => withInit || container.restartPolicy === 'Always'),
  ];
  const container = offered.length > 1 ? await pickContainer(offered, title) : offered[0]?.name;
  const { namespace = app.namespace, name } = pod.metadata;
  return container === undefined ? undefined : { namespace, pod: name, container };
}

async function pickContainer(containers: readonly Container[], title: string): Promise<string | undefined> {
  const items = containers.map(({ name, image = '' }) => ({ label: name, description: image }));
  return (await vscode.window.showQuickPick(items, { title, placeHolder: 'Which container?' }))?.label;
}
