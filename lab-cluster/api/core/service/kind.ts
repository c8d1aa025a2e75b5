// Service: a stable address for all pods that match a selector.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, joinLabels, nameColumn, NONE, wideColumn } from '../../shared/columns.ts';
import { dns1035Label } from '../../shared/names/names.ts';
import { setServiceDefaults } from './defaults.ts';
import { dropUnneededFields } from './drop-unneeded-fields.ts';
import { beginService } from './ip-families.ts';
import { needsHealthCheck } from './derived-properties.ts';
import type { Service, ServiceSpec } from './types.ts';
import { validateService, validateServiceStatus, validateServiceUpdate } from './validate.ts';
import { warningsOfService, warningsOfServiceStatus } from './warnings.ts';

export const services: Kind<Service> = defineKind<Service>({
  group: '',
  version: 'v1',
  kind: 'Service',
  plural: 'services',
  singular: 'service',
  shortNames: ['svc'],
  categories: ['all'],
  namespaced: true,
  createOnUpdate: true,
  showsDeleted: true,
  subresources: ['proxy', 'status'],
  nameRule: (name, release) =>
    dns1035Label(name).length > 0 && release.has('RelaxedServiceNameValidation') ? 'dns1123-label' : 'dns1035-label',
  setDefaults: setServiceDefaults,
  assignForCheck: (service) => {
    const { spec }: { spec?: ServiceSpec & { healthCheckNodePort?: number } } = service;
    if (spec !== undefined && needsHealthCheck(spec)) spec.healthCheckNodePort ??= 30_000;
  },
  beginWrite: beginService,
  prepareForCreate: (service) => {
    service.status = { loadBalancer: {} };
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
    dropUnneededFields(next, previous);
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
    // The mode of a load balancer's address defaults to VIP.
    const { ingress } = (next.status = { ...next.status, loadBalancer: next.status?.loadBalancer ?? {} }).loadBalancer;
    if (ingress?.some(({ ip, ipMode }) => ip && ipMode === undefined) === true) {
      const complete = ingress.map((one) =>
        one.ip && one.ipMode === undefined ? { ...one, ipMode: 'VIP' as const } : one,
      );
      next.status = { ...next.status, loadBalancer: { ...next.status.loadBalancer, ingress: complete } };
    }
  },
  validate: validateService,
  validateUpdate: validateServiceUpdate,
  validateStatusUpdate: validateServiceStatus,
  warnings: warningsOfService,
  statusWarnings: warningsOfServiceStatus,
  columns: [
    nameColumn,
    column(
      'Type',
      'Where the Service can be reached: in the cluster, on its nodes, or through a load balancer.',
      (service) => service.spec.type ?? '',
    ),
    column('Cluster-IP', 'The stable virtual address inside the cluster.', ({ spec }) => spec.clusterIPs?.[0] ?? NONE),
    column('External-IP', 'Addresses for clients outside the cluster.', printedExternalAddress),
    column('Port(s)', 'port, or port:nodePort, with the protocol.', printedPorts),
    ageColumn,
    wideColumn('Selector', 'Labels of the pods behind the Service.', (service) => joinLabels(service.spec.selector)),
  ],
  selectableFields: (service) => ({
    'spec.clusterIP': service.spec.clusterIP ?? '',
    'spec.type': service.spec.type ?? '',
  }),
});

/** Models printers/internalversion getServiceExternalIP. */
function printedExternalAddress(service: Service): string {
  const { spec, status } = service;
  const external = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type === 'ClusterIP' || spec.type === 'NodePort') return external.length === 0 ? NONE : external.join(',');
  if (spec.type !== 'LoadBalancer') return '<unknown>';
  const assigned = (status.loadBalancer?.ingress ?? [])
    .map((ingress) => ingress.ip || ingress.hostname || '')
    .filter((address) => address !== '');
  const all = [...new Set(assigned)].sort().concat(external);
  return all.length === 0 ? '<pending>' : all.join(',');
}

function printedPorts(service: Service): string {
  const ports = service.spec.ports ?? [];
  if (ports.length === 0) return NONE;
  return ports
    .map(({ port, nodePort, protocol }) => `${port}${nodePort ? `:${nodePort}` : ''}/${protocol ?? 'TCP'}`)
    .join(',');
}
