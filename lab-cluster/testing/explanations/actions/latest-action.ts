// Cases that show which request of a command counts as the user's latest action.
import { CLIENT, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';

export const LATEST_ACTIONS: TaughtActions = {
  'the reads with which kubectl waits for a deletion are no action': {
    setup: WEB,
    action: 'kubectl delete deploy web',
    has: [/^delete /],
  },
  'of the requests of kubectl logs, the one for the log counts': {
    isQuick: true,
    setup: WEB,
    action: 'kubectl logs deploy/web',
    seconds: 1,
    has: [/\blog/],
  },
  'a refused read is an action': { action: 'kubectl get pods --as=jo', seconds: 1, has: ['refused with 403'] },
  'a packet from a pod takes the place of its exec': {
    needsAddons: true,
    setup: WEB + CLIENT,
    action: 'kubectl exec client -- wget -qO- web',
    seconds: 1,
    has: [/^a request to web/],
  },
};
