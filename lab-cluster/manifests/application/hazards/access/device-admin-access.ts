// A claim asks for admin access to devices, which only a label of its namespace allows.
import {
  ADMIN_ACCESS_LABEL,
  type ResourceClaim,
  type ResourceClaimSpec,
  type ResourceClaimTemplate,
} from '../../../../api/resource/types.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';

const causes = defineWording({
  adminAccessDenied: ({ namespace }: { namespace: string }) => ({
    state: 'is rejected',
    because: `namespace ${namespace} does not allow admin access to devices`,
    repair: safe(`Give the namespace the label ${ADMIN_ACCESS_LABEL}: "true", or remove adminAccess`),
  }),
});

export const deviceAdminAccess = defineRule<Finding>({
  kinds: ['ResourceClaim', 'ResourceClaimTemplate'],
  *find(object, around) {
    const { spec, status } = object as Partial<ResourceClaim & ResourceClaimTemplate>;
    const own: Partial<ResourceClaimSpec> | undefined = spec?.spec ?? spec;
    const index = (own?.devices?.requests ?? []).findIndex(({ exactly }) => exactly?.adminAccess);
    const { namespace } = object.metadata;
    if (index < 0 || namespace === undefined || status?.allocation !== undefined) return;
    const versions = around.named({ kind: 'Namespace', name: namespace });
    if (versions.length === 0 || versions.some(({ metadata }) => metadata.labels?.[ADMIN_ACCESS_LABEL] === 'true'))
      return;
    yield {
      name: 'admin-access-denied',
      outcome: 'fails',
      object,
      path: [...(own === spec ? [] : ['spec']), 'spec', 'devices', 'requests', index, 'exactly', 'adminAccess'],
      ...causes.adminAccessDenied({ namespace }),
    };
  },
});
