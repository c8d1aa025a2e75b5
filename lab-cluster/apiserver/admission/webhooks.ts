// Holds the place of webhooks in the order of admission. Simplified: webhooks are not called, and a warning says so when one is
// registered.
// Models apiserver/pkg/admission/plugin/webhook.
import type { AdmissionPlugin } from './plugin.ts';

export const webhooks: AdmissionPlugin = {
  name: 'WebhookNotice',
  simplified: 'not part of Kubernetes: warns when a webhook is registered, because the simulated API server does not call them',
  plurals: ['mutatingwebhookconfigurations', 'validatingwebhookconfigurations'],
  handles: ({ operation }) => operation !== 'DELETE',
  validate: ({ warn }) => {
    warn('this simulated API server stores webhook configurations but does not call webhooks: requests pass as if none were registered');
    return undefined;
  },
};
