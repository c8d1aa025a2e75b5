// Runs `kubectl drain` in the terminal, which shows each eviction and what it waits for. It asks first if pods or data
// would be lost.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { BASE_RELEASE, type ObjectList } from '../../../lab-cluster/index.ts';
import { shellLine } from '../../../lab-cluster/base/text/shell-word.ts';
import { isFailure } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { planDrain } from '../../../lab-cluster/clients/kubectl/write/drain-plan.ts';
import { defineCommand } from '../command.ts';
import { nodeTarget } from './node-maintenance.ts';

type Pods = Parameters<typeof planDrain>[0];

const MAX_NAMED = 3;
const LOSSES = {
  force: 'No controller will create these pods again',
  'delete-emptydir-data': 'These pods lose the data in their emptyDir volumes',
};

export const drain = defineCommand({
  id: 'kubelab.drain',
  title: ACTION_NAMES.drain,
  picker: { name: 'change', hint: 'kubectl drain: evict its pods for maintenance' },
  async run(app, argument) {
    const node = await nodeTarget(app, argument, 'Drain a node');
    if (node === undefined) return;
    const response = await app.api.request({
      method: 'GET',
      path: '/api/v1/pods',
      query: { fieldSelector: `spec.nodeName=${node.name}` },
    });
    if (isFailure(response)) throw new Error(refusal(response.body));
    const losses = lossesOf((response.body as ObjectList<Pods[number]>).items);
    const line = shellLine(['kubectl', 'drain', node.name, '--ignore-daemonsets', ...losses.map(({ flag }) => flag)]);
    const detail = [...losses.map(({ sentence }) => sentence), line].join('\n\n');
    if (losses.length === 0 || (await app.confirm({ message: `Drain ${node.name}?`, detail, action: 'Drain Node' })))
      await app.terminals.runAction(line);
  },
});

/** The flags without which kubectl would refuse. */
function lossesOf(pods: Pods): readonly { readonly flag: string; readonly sentence: string }[] {
  return Object.entries(LOSSES).flatMap(([flag, loss]) => {
    const rules = { force: true, 'ignore-daemonsets': true, 'delete-emptydir-data': true, [flag]: false };
    const names = pods
      .filter((pod) => planDrain([pod], rules, BASE_RELEASE).errors.length > 0)
      .map(({ metadata }) => metadata.name);
    const more = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '';
    return names.length === 0
      ? []
      : [{ flag: `--${flag}`, sentence: `${loss}: ${names.slice(0, MAX_NAMED).join(', ')}${more}.` }];
  });
}
