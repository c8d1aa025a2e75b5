// What the installer does while it adds or removes a control-plane node.
import { decisionType } from '../../base/sim/decision.ts';

const STAGES = {
  memberAdd: () => ({ did: 'added a learner to etcd, which does not vote yet' }),
  start: (node: string) => ({ did: `copied the keys to ${node}, wrote its static pods and started its kubelet` }),
  memberPromote: () => ({ did: 'promoted the learner to a voter', because: 'it has caught up' }),
  stop: (node: string) => ({ did: `stopped the kubelet, the API server and the scheduler of ${node}` }),
  memberRemove: () => ({ did: 'removed the member from etcd' }),
  remove: (node: string) => ({ did: `removed the machine ${node} and its entry in the load balancer` }),
};

export const installerActed = decisionType<{ stage: keyof typeof STAGES; node: string }>(
  'installer.stage',
  'acted',
  ({ stage, node }) => STAGES[stage](node),
);

export const installerGaveUp = decisionType<string>('installer.give-up', 'failed', (error) => ({
  did: `gave up after 4 minutes: ${error}`,
}));
