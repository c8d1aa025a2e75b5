// The look-up before a call: the names that were tried, and the Service that answered or was probably meant.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { nearMisses } from '../../../manifests/application/near-miss.ts';
import type { PathLookup } from '../../../pictures/request/request-types.ts';
import { distinct } from '../wording.ts';
import { type CallFacts, fullNameOf } from './call-facts.ts';
import { droppingGate } from './policy-gates.ts';

export function lookupOf(call: CallFacts, cause: string | undefined): PathLookup | undefined {
  const { lookup, sender, request } = call;
  const namespace = sender?.metadata.namespace;
  if (lookup === undefined) {
    const { end } = call.walk;
    const isUnresolved = end?.type === 'unknownName' || end?.type === 'noNameServer';
    return isUnresolved && sender !== undefined ? { asked: end.name, namespace, tries: [], addresses: [] } : undefined;
  }
  const { asked, queries } = lookup;
  const loss = queries.at(-1)?.loss;
  const record = recordOf(call);
  const isUnknown =
    request.address === '' && request.loss !== undefined && queries.every(({ code }) => code === 'NXDOMAIN');
  return {
    asked,
    namespace,
    tries: queries.map(({ name, code }) => ({ name, code })),
    addresses: distinct(queries.flatMap(({ answers }) => answers)),
    ...(record && { record }),
    gate: loss?.type === 'policy' ? droppingGate(call, loss) : undefined,
    // A DNS server outside the cluster does not know the full name either.
    meant: isUnknown && cause !== 'other-resolver' ? meantService(call, lookup) : undefined,
  };
}

function recordOf({ named }: CallFacts): PathLookup['record'] {
  if (named === undefined) return undefined;
  const service = `services/${keyOf(named)}`;
  if (named.spec.type === 'ExternalName') return { kind: 'ExternalName', service, alias: named.spec.externalName };
  return named.spec.clusterIP === 'None' ? { kind: 'headless', service } : undefined;
}

function meantService(
  { services, pods, sender }: CallFacts,
  { asked, queries }: NonNullable<CallFacts['lookup']>,
): PathLookup['meant'] {
  // The name was right, but a headless Service without pods has no address.
  if (services.some((each) => queries.some(({ name }) => name === fullNameOf(each)))) return undefined;
  const [name = '', namespace = sender?.metadata.namespace] = asked.split('.');
  const near = services.filter(({ metadata }) => metadata.namespace === namespace);
  const [similar] = nearMisses(
    name,
    near.map(({ metadata }) => metadata.name),
  );
  const service =
    [...near, ...services].find(({ metadata }) => metadata.name === name) ??
    near.find(({ metadata }) => metadata.name === similar?.name);
  if (service === undefined) return undefined;
  const { metadata, spec } = service;
  const selected = pods.filter(
    (pod) => pod.metadata.namespace === metadata.namespace && matchesLabels(spec.selector, pod.metadata.labels),
  );
  const address = spec.clusterIP === 'None' ? 'headless' : (spec.externalName ?? spec.clusterIP ?? '');
  return {
    service: `services/${keyOf(service)}`,
    name: fullNameOf(service),
    address,
    readyPods: selected.filter(isPodReady).length,
  };
}
