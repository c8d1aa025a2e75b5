// Sends the objects of one click to the cluster, as `kubectl apply` or `kubectl delete` does.
import type { Outcome } from '../../lab-cluster/clients/kubectl/apply.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';

export async function sendManifests(
  { lab, mapper }: Pick<App, 'lab' | 'mapper'>,
  request: LabMethods['sendManifests']['params'],
): Promise<readonly Outcome[]> {
  const outcomes = await lab.call('sendManifests', request);
  // They may have changed a CustomResourceDefinition.
  mapper.forgetCustom();
  return outcomes;
}
