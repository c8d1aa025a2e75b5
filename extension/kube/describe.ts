// Reads an object from the API and describes it, with the describers of our kubectl.
import { BASE_RELEASE, type KubeObject } from '../../lab-cluster/index.ts';
import { loadDescriber } from './load-describer.ts';
import { isFailure, type KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { objectPath, type ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from './resources.ts';

/** `localAddresses`: where a Service is on this computer. */
export async function describe(
  api: KubeApi,
  ref: ObjectRef,
  nowMs: number,
  localAddresses: readonly string[] = [],
  release = BASE_RELEASE,
): Promise<string> {
  const resource = resourceByPlural(ref.plural);
  if (resource === undefined) return `error: the server doesn't have a resource type "${ref.plural}"\n`;
  const response = await api.request({ method: 'GET', path: objectPath(resource, ref.namespace, ref.name) });
  if (isFailure(response)) return `${refusal(response.body)}\n`;
  const object = response.body as KubeObject;
  // kubectl has no such line, so it comes last.
  const more = object.kind === 'Service' ? localAddresses.map((address) => `From this computer:\t${address}`) : [];
  const reading = loadDescriber()(object, { nowMs, release, showsEvents: true, more });
  let step = reading.next();
  while (step.done !== true) step = reading.next(await api.request(step.value));
  return step.value;
}
