// Ingress: rules that route requests from outside to Services, by host name and path.
import { defineKind, type Kind } from '../../kind.ts';
import { warningsOfIp } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Ingress } from './types.ts';
import { validateIngress, validateIngressStatus, validateIngressUpdate } from './validate.ts';

const SHOWN_HOSTS = 3;

export const ingresses: Kind<Ingress> = defineKind<Ingress>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'Ingress',
  plural: 'ingresses',
  singular: 'ingress',
  shortNames: ['ing'],
  categories: [],
  namespaced: true,
  subresources: ['status'],
  setDefaults: (ingress) => {
    ingress.spec ??= {};
    ingress.status ??= { loadBalancer: {} };
  },
  prepareForCreate: (ingress) => {
    beginGeneration(ingress);
    writable(ingress).status = { loadBalancer: {} };
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateIngress,
  validateUpdate: validateIngressUpdate,
  validateStatusUpdate: validateIngressStatus,
  warnings: warningsOfIngress,
  statusWarnings: warningsOfIngressStatus,
  columns: [
    nameColumn,
    column(
      'Class',
      'The class, which decides which controller serves the Ingress.',
      ({ spec }) => spec.ingressClassName ?? NONE,
    ),
    column('Hosts', 'The host names in its rules.', printedHosts),
    column('Address', 'The address of its load balancer or ingress controller.', printedAddresses),
    column('Ports', '80, and 443 if it has certificates.', ({ spec }) =>
      (spec.tls?.length ?? 0) > 0 ? '80, 443' : '80',
    ),
    ageColumn,
  ],
});

/** Models printers/internalversion formatHosts. */
function printedHosts({ spec }: Ingress): string {
  const rules = spec.rules ?? [];
  const hosts: string[] = [];
  let more = false;
  for (const { host } of rules) {
    if (hosts.length === SHOWN_HOSTS) more = true;
    if (!more && host) hosts.push(host);
  }
  if (hosts.length === 0) return '*';
  return more ? `${hosts.join(',')} + ${rules.length - SHOWN_HOSTS} more...` : hosts.join(',');
}

function printedAddresses({ status }: Ingress): string {
  const addresses = (status.loadBalancer?.ingress ?? [])
    .map(({ ip, hostname }) => ip || hostname || '')
    .filter((address) => address !== '');
  return [...new Set(addresses)].sort().join(',');
}

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

function warningsOfIngress({ metadata, spec }: Ingress, previous?: Ingress): readonly string[] {
  if (
    previous !== undefined ||
    metadata.annotations?.[CLASS_ANNOTATION] === undefined ||
    spec.ingressClassName !== undefined
  )
    return [];
  return [`annotation ${JSON.stringify(CLASS_ANNOTATION)} is deprecated, please use 'spec.ingressClassName' instead`];
}

function warningsOfIngressStatus({ status }: Ingress): readonly string[] {
  return (status.loadBalancer?.ingress ?? []).flatMap(({ ip }, index) =>
    ip ? warningsOfIp(`status.loadBalancer.ingress[${index}]`, ip) : [],
  );
}
