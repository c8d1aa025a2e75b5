// The API server rejects a node port outside its range. Few clusters change the default.
import type { Service } from '../../../../api/core/service/types.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';

const MIN_PORT = 30_000;
const MAX_PORT = 32_767;

const causes = defineWording({
  outOfRange: ({ nodePort, path }: { nodePort: number; path: Path }) => ({
    state: 'is rejected',
    because: `nodePort ${nodePort} is outside the default range of ${MIN_PORT} to ${MAX_PORT}`,
    repair: { ...safe('Choose a port in that range, or remove nodePort'), edits: [{ op: 'remove', path }] },
  }),
});

export const nodePortRange = defineRule<Finding, Service>({
  kinds: ['Service'],
  *find(object) {
    // The API server has accepted a stored Service.
    if (object.metadata.uid !== undefined) return;
    for (const [index, { nodePort }] of (object.spec.ports ?? []).entries()) {
      if (!nodePort || (MIN_PORT <= nodePort && nodePort <= MAX_PORT)) continue;
      const path = ['spec', 'ports', index, 'nodePort'];
      yield {
        name: 'node-port-out-of-range',
        outcome: 'may-fail',
        object,
        path,
        ...causes.outOfRange({ nodePort, path }),
      };
      // In a cluster with a wider range, each further warning would be false, too.
      return;
    }
  },
});
