// Carries out the repair of a card or a quick fix, such as installing an ingress controller. The output channel shows
// its commands.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../../vscode.ts';
import { jsonPatchOf, type Remedy, type RemedyStep, stepCommand } from '../../../lab-cluster/base/text/remedy.ts';
import { applyManifests } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { apiForAction, isFailure, type KubeApi } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { objectPath, resourceByPlural } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { revisionsOf } from '../../../lab-cluster/clients/kubectl/revisions.ts';
import type { ApiRequest, KubeObject, ObjectList } from '../../../lab-cluster/index.ts';
import type { App } from '../../app.ts';
import { defineCommand } from '../command.ts';
import { newAction } from '../../kube/editor-action.ts';
import { announceRepairedMistake } from './repaired-mistake.ts';

const CONFIRMATIONS: Partial<Record<RemedyStep['do'], string>> = {
  'roll-back': ACTION_NAMES.undoRollout,
  undo: 'Undo',
};

export const repair = defineCommand({
  id: 'kubelab.repair',
  title: 'Repair',
  palette: false,
  async run(app, argument) {
    const remedy = argument as Remedy | undefined;
    if (remedy?.steps === undefined || !app.lab.isRunning) return;
    const { label, warning } = remedy;
    const action = CONFIRMATIONS[remedy.steps[0]?.do ?? 'delete'] ?? 'Delete and Create';
    if (warning !== undefined && !(await app.confirm({ message: `${label}?`, detail: warning, action }))) return;
    const [verb = '', ...rest] = label.split(' ');
    const mark = newAction(verb.toLowerCase(), rest.join(' '));
    const api = apiForAction(app.api, mark);
    for (const step of remedy.steps) await carryOut(app, api, step);
    app.clusterView.showLive();
    await announceRepairedMistake(app, remedy.steps);
    await app.rejections.continueAfter(remedy, mark);
  },
});

async function carryOut(app: App, api: KubeApi, step: RemedyStep): Promise<unknown> {
  if (step.do === 'restart') return vscode.commands.executeCommand('kubelab.restartWorkload', step.target);
  if (step.do === 'end-fault') return vscode.commands.executeCommand('kubelab.repairFault', step.id);
  app.log('', `$ ${stepCommand(step)}`);
  vscode.window.setStatusBarMessage(`$(terminal) ${stepCommand(step)}`, 8000);
  if (step.do === 'create-namespace')
    return apply(app, api, step.name, [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: step.name } }]);
  if (step.do === 'install') {
    const text = await app.lab.call('addOnManifest', {
      name: step.name,
      url: step.url,
      ...(step.minikube !== undefined && { minikube: step.minikube }),
    });
    return apply(app, api, step.name, (await app.reader.call('objects', { text, source: step.name })).objects);
  }
  const { plural, namespace, name } = step.target;
  const resource = resourceByPlural(plural);
  if (resource === undefined) throw new Error(`The cluster has no ${plural}.`);
  const path = objectPath(resource, namespace, name);
  const patch = (body: unknown, type = 'merge-patch'): Promise<unknown> =>
    send(api, {
      method: 'PATCH',
      path,
      body,
      headers: { 'user-agent': 'kubectl', 'content-type': `application/${type}+json` },
    });
  if (step.do === 'delete') return send(api, { method: 'DELETE', path });
  if (step.do === 'patch') return patch(step.patch);
  if (step.do === 'undo') return patch(jsonPatchOf(step.values), 'json-patch');
  if (step.do === 'set-requests') {
    const containers = [{ name: step.container, resources: { requests: step.requests } }];
    return patch({ spec: { template: { spec: { containers } } } }, 'strategic-merge-patch');
  }
  if (step.do !== 'roll-back') return patch({ spec: { [step.do === 'resume' ? 'paused' : 'unschedulable']: null } });
  const records = `/apis/apps/v1/namespaces/${namespace}/${plural === 'deployments' ? 'replicasets' : 'controllerrevisions'}`;
  const { items } = (await send(api, { method: 'GET', path: records })) as ObjectList;
  const goal = revisionsOf((await send(api, { method: 'GET', path })) as KubeObject, items).find(
    ({ number }) => number === step.revision,
  );
  if (goal === undefined) throw new Error(`${name} no longer has revision ${step.revision}.`);
  return patch(goal.patch, goal.patchType);
}

async function apply(app: App, api: KubeApi, source: string, objects: readonly unknown[]): Promise<void> {
  const outcomes = await applyManifests(api, app.mapper, objects, { source, namespace: 'default' });
  app.log(...outcomes.flatMap(({ lines }) => lines));
  const failed = outcomes.find(({ ok }) => !ok);
  if (failed !== undefined) throw new Error(failed.lines.join(' '));
}

async function send(api: KubeApi, request: ApiRequest): Promise<unknown> {
  const response = await api.request(request);
  if (isFailure(response)) throw new Error(refusal(response.body));
  return response.body;
}
