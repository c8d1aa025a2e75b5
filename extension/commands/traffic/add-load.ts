// Puts a load on the workload of an autoscaler, or doubles it, and opens the box that shows the effect.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { refText } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { refOfManifest } from '../../kube/resources.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { readObject } from '../../pods/container-ref.ts';
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { listAll, pickObject, refOfArgument } from '../targets.ts';

interface Autoscaler {
  readonly spec: { readonly scaleTargetRef: { readonly kind: string; readonly name: string } };
}

const PLURAL = 'horizontalpodautoscalers';

export const addLoad = defineCommand({
  id: 'kubelab.addLoad',
  title: ACTION_NAMES.addLoad,
  palette: false,
  picker: { name: 'network', hint: 'watch a HorizontalPodAutoscaler (HPA) add pods' },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    if ((await listAll(app, PLURAL, '')).length === 0)
      return void showInformation(
        'The cluster has no autoscaler yet. Create one in the terminal: kubectl autoscale deployment NAME --max=5',
      );
    const ref = refOfArgument(argument) ?? (await pickObject(app, ACTION_NAMES.addLoad, [PLURAL]));
    if (ref === undefined) return;
    const { kind, name } = (await readObject<Autoscaler>(app.api, ref)).spec.scaleTargetRef;
    const workload = refOfManifest(
      { apiVersion: 'apps/v1', kind, name, namespace: ref.namespace ?? '' },
      app.namespace,
    );
    if (workload === undefined) return void showWarning(`The simulation cannot put a load on ${kind} ${name}.`);
    const { lines, isRejected } = await app.lab.call('addLoad', { target: refText(workload) });
    app.log('', ...lines.map((line) => `# ${line}`));
    if (isRejected) return void showWarning(lines.join(' '));
    vscode.window.setStatusBarMessage(lines.join(' '), 12_000);
    app.clusterView.showBox(refText(workload));
  },
});
