// Rejects nodes to which a storage driver cannot attach more volumes. Models
// pkg/scheduler/framework/plugins/nodevolumelimits/csi.go.
import type { DriverUse } from '../claims.ts';
import { definePlugin, type Refusal, SKIP } from '../framework.ts';

const refusal: Refusal = { reasons: ['node(s) exceed max volume count'], resolvable: true };
const nothing: ReadonlySet<string> = new Set();

export const nodeVolumeLimits = definePlugin<readonly DriverUse[]>({
  name: 'NodeVolumeLimits',
  retriedAfter: ['node-added', 'pod-removed', 'claim-changed'],
  beforeFilter: ({ claims }) =>
    claims === undefined || claims.drivers.length === 0 ? SKIP : { state: claims.drivers },
  filter(drivers, { name }) {
    const missing = drivers.find(({ onlyOn }) => onlyOn?.has(name) === false);
    if (missing !== undefined)
      return { reasons: [`${missing.driver} CSI driver is not installed on the node`], resolvable: true };
    return drivers.some((driver) => isExceeded(driver, name)) ? refusal : undefined;
  },
});

function isExceeded({ wanted, onNodes, limits }: DriverUse, nodeName: string): boolean {
  const limit = limits.get(nodeName);
  if (limit === undefined) return false;
  const attached = onNodes.get(nodeName) ?? nothing;
  const more = wanted.filter((claim) => !attached.has(claim)).length;
  return more > 0 && attached.size + more > limit;
}
