// Deletes an object of the cluster. It asks first if you have picked the object from a list, or if others would be
// deleted with it.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { isFailure } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { objectPath, qualified } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from '../../kube/resources.ts';
import { showError } from '../../notifications.ts';
import { defineCommand } from '../command.ts';
import { confirmDeletion, confirmPickedDeletion } from './confirm-deletion.ts';
import { objectTarget, refOfArgument } from '../targets.ts';
import { flashKubectl, kubectlLine } from '../../kube/kubectl-line.ts';

export const deleteObject = defineCommand({
  id: 'kubelab.delete',
  title: ACTION_NAMES.delete,
  icon: '$(trash)',
  picker: { name: 'change', hint: 'a pod, a Deployment or any other resource' },
  async run(app, argument) {
    const ref = await objectTarget(app, argument, 'Delete an object');
    const resource = ref && resourceByPlural(ref.plural);
    if (ref === undefined || resource === undefined) return;
    const isPicked = refOfArgument(argument) === undefined;
    if (!(await (isPicked ? confirmPickedDeletion(app, ref) : confirmDeletion(app, [ref])))) return;
    const line = kubectlLine('delete', ref);
    app.log('', `$ ${line}`);
    const response = await app.api.request({
      method: 'DELETE',
      path: objectPath(resource, ref.namespace, ref.name),
      headers: { 'user-agent': 'kubectl', 'content-type': 'application/json' },
      body: { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' },
    });
    if (isFailure(response)) {
      app.log(refusal(response.body));
      void showError(refusal(response.body));
      return;
    }
    const where = ref.namespace === undefined ? '' : ` from ${ref.namespace} namespace`;
    app.log(`${qualified(resource.kind.toLowerCase(), resource)} "${ref.name}" deleted${where}`);
    flashKubectl(line, 'check');
    // Users delete to see how the cluster reacts.
    if (app.clusterView.isOpen) await app.clusterView.showNewestAction();
  },
});
