// nginx answers 502 if it passes a request to a port of its own pod on which nothing listens.
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import type { Address } from '../../addresses.ts';
import { defineWording } from '../../finding.ts';
import { addressLink, allAddressesOf, placeOf, portNote } from '../../links/address-link.ts';
import { answerAt, HEALTH_PORTS, runningContainers } from '../../listening.ts';
import type { Workload } from '../../workload.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

/** Labels and annotations that ask a webhook for a further container. */
const INJECTION = /inject|sidecar|^dapr\.io\//;

const causes = defineWording({
  closedUpstream: ({ address }: { address: Address }) => ({
    state: 'answers some requests with 502',
    because: `${placeOf(address)} passes requests to ${address.setting.isSecret ? 'a port of its own pod' : `${address.host}:${address.port}, which is the pod itself`}, and no container listens there`,
    repair: safe('Write the name and port of the Service that should get them, or add the server to the pod'),
    note: portNote(address, 'Pod has', []),
  }),
});

export const closedUpstream = forWorkloads(function* (workload, around) {
  for (const address of allAddressesOf(workload, around)) {
    const { place, host, port, isDispensable, setting } = address;
    if (place.in !== 'nginx' || (host !== 'localhost' && host !== '127.0.0.1')) continue;
    if (port === undefined || isDispensable || HEALTH_PORTS.has(port) || mayHaveUnseenServer(workload)) continue;
    // The link reports an address that was meant for a Service with this port.
    if (answerAt(workload, port, around).is !== 'closed' || addressLink(workload, address, around)) continue;
    yield { name: 'port-not-listening', outcome: 'fails', path: setting.path, ...causes.closedUpstream({ address }) };
    return;
  }
});

function mayHaveUnseenServer(workload: Workload): boolean {
  const annotations = valueAt(workload.object, [...workload.path, 'metadata', 'annotations']) ?? {};
  if (Object.keys({ ...workload.labels, ...annotations }).some((key) => INJECTION.test(key))) return true;
  return runningContainers(workload).some(
    ({ container: { lifecycle, volumeMounts = [] } }) =>
      lifecycle?.postStart !== undefined ||
      volumeMounts.some(({ mountPath }) => mountPath.startsWith('/docker-entrypoint')),
  );
}
