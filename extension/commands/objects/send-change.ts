// Sends the patch of an action, and shows the kubectl command that does the same.
import { apiForAction, isFailure } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import type { App } from '../../app.ts';
import { flashKubectl } from '../../kube/kubectl-line.ts';
import { newAction } from '../../kube/editor-action.ts';

export interface PatchOrder {
  /** The command, and what it prints on success. */
  readonly line: string;
  readonly printed: string;
  /** Such as `rollout undo`. */
  readonly verb: string;
  readonly path: string;
  readonly patchType: 'merge-patch' | 'strategic-merge-patch' | 'json-patch';
  readonly patch: unknown;
}

/** Rejects with the words of kubectl if the API server refuses the change. */
export async function sendChange(app: App, { line, verb, printed, path, patchType, patch }: PatchOrder): Promise<void> {
  app.log('', `$ ${line}`);
  const headers = { 'user-agent': 'kubectl', 'content-type': `application/${patchType}+json` };
  const response = await apiForAction(app.api, newAction(`kubectl ${verb}`)).request({
    method: 'PATCH',
    path,
    headers,
    body: patch,
  });
  const answer = isFailure(response) ? refusal(response.body) : printed;
  app.log(answer);
  if (isFailure(response)) throw new Error(answer);
  flashKubectl(line, 'check');
  if (app.clusterView.isOpen) await app.clusterView.showNewestAction();
}
