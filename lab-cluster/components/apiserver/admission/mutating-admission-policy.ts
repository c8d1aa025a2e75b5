// MutatingAdmissionPolicy: makes the changes that users of the cluster wrote in CEL. Like mutating webhooks, policies
// replace the object and may run twice. So webhooks/mutating.ts runs them, and this entry only switches them on.
import type { AdmissionPlugin } from './plugin.ts';

export const mutatingAdmissionPolicy: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  needs: 'MutatingAdmissionPolicy',
  simplified:
    'Policies take effect at once and run in the order of their names, while Kubernetes promises no order; some errors about wrong types have other words.',
  handles: () => false,
};
