// nginx answers 502 if it passes a request with TLS to a port that speaks plain HTTP.
import type { Service, ServicePort } from '../../../../api/core/service/types.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import type { Address } from '../../addresses.ts';
import { defineWording } from '../../finding.ts';
import { addressLink, allAddressesOf, placeOf } from '../../links/address-link.ts';
import { answerAt, runningContainers } from '../../listening.ts';
import type { Outcome } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import type { Surroundings } from '../../surroundings.ts';
import { protocolOf } from '../ingress/backend-protocol.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

const causes = defineWording({
  plainUpstream: ({ address, name, outcome }: { address: Address; name: string; outcome: Outcome }) => ({
    state: 'answers some requests with 502',
    because: `${placeOf(address)} sends HTTPS to a port of Service ${name} that ${outcome === 'fails' ? 'expects' : 'seems to expect'} HTTP`,
    repair: safe('Write http:// instead of https://'),
    note: rows(['Sends', 'HTTPS'], ['Expects', ['HTTP']]),
  }),
});

export const plainUpstream = forWorkloads(function* (workload, around) {
  for (const address of allAddressesOf(workload, around)) {
    if (address.place.in !== 'nginx' || address.scheme !== 'https' || address.isDispensable) continue;
    const link = addressLink(workload, address, around);
    const [service] = (link?.state === 'whole' ? link.targets : []) as readonly Service[];
    const port = service?.spec.ports?.find((each) => each.port === address.port);
    const outcome = service && port && outcomeOfTls(service, port, around);
    if (service === undefined || outcome === undefined) continue;
    const words = causes.plainUpstream({ address, name: service.metadata.name, outcome });
    yield { name: 'wrong-protocol', outcome, path: address.setting.path, ...words };
    return;
  }
});

/** A server that answers a plain probe may accept TLS too, so the port must also have the name http. */
function outcomeOfTls(service: Service, port: ServicePort, around: Surroundings): Outcome | undefined {
  const protocol = protocolOf(service, port, around);
  if (protocol?.isSure === true) return protocol.hasTls ? undefined : 'fails';
  const { metadata, spec } = service;
  const [server] = spec.selector ? around.selected(metadata.namespace, { matchLabels: spec.selector }) : [];
  if (server === undefined) return undefined;
  const { targetPort = port.port } = port;
  for (const { container } of runningContainers(server)) {
    const own = container.ports?.find(({ name, containerPort }) => name === targetPort || containerPort === targetPort);
    if (own === undefined || (own.name ?? port.name) !== 'http') continue;
    const probes = [container.readinessProbe, container.livenessProbe, container.startupProbe]
      .flatMap((probe) => probe?.httpGet ?? [])
      .filter((probe) => probe.port === own.containerPort || probe.port === own.name);
    if (probes.length === 0 || probes.some(({ scheme }) => scheme === 'HTTPS')) continue;
    return answerAt(server, own.containerPort, around).is === 'open' ? 'fails' : 'may-fail';
  }
  return undefined;
}
