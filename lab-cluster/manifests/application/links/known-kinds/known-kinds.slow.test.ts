// Tests the links of common custom kinds.
import { expect, test } from 'vitest';
import { printPath } from '../../../../api/shared/schema/field-path.ts';
import type { ApplicationInput } from '../../surroundings.ts';
import { linksOf, manifest, service } from '../testing.ts';

const custom = (group: string, kind: string, spec = '', name = 'shop/a'): string =>
  manifest(kind, name, `spec: {${spec}}`).replace(/apiVersion: [^,]+/, `apiVersion: ${group}/v1`);
const certificate = (issuer: string): string => custom('cert-manager.io', 'Certificate', `issuerRef: {${issuer}}`);
const traefik = (backend: string): string =>
  custom('traefik.io', 'IngressRoute', `routes: [{services: [{${backend}}]}]`);
const istio = (spec: string): string => custom('networking.istio.io', 'VirtualService', spec);
const host = (destination: string): string => istio(`http: [{route: [{destination: {host: ${destination}}}]}]`);
const release = (spec: string, name?: string): string => custom('helm.toolkit.fluxcd.io', 'HelmRelease', spec, name);
const monitor = (labels: string, port: string, more = '', name?: string): string =>
  custom(
    'monitoring.coreos.com',
    'ServiceMonitor',
    `selector: {matchLabels: {${labels}}}, endpoints: [{${port}}], ${more}`,
    name,
  );

const OTHERS = [
  custom('cert-manager.io', 'ClusterIssuer', '', 'letsencrypt'),
  custom('networking.istio.io', 'Gateway', '', 'edge/public'),
  release('', 'shop/database'),
  manifest('ConfigMap', 'shop/values-2456789bcd'),
  manifest(
    'Service',
    'shop/frontend',
    'spec: {selector: {app: web}, ports: [{name: http, port: 80}]}',
    'labels: {tier: web}',
  ),
  service('edge/proxy'),
  manifest(
    'PersistentVolumeClaim',
    'shop/pictures',
    'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
  ),
];

function linksText(first: string, input: Partial<ApplicationInput> = {}): string {
  const lines = linksOf([first, ...OTHERS], { scope: 'files', ...input }).map((link) => {
    if (link.state !== 'broken')
      return `${link.state} ${link.role} ${link.wants.namespace ?? ''}/${link.wants.name} ${link.part ?? ''}`.trim();
    const { name, outcome, repair } = link.mistake;
    const edits = (repair.edits ?? []).map(
      (edit) => `${printPath(edit.path.slice(-2))}=${'value' in edit ? String(edit.value) : ''}`,
    );
    return [name, outcome, ...edits].join(' ');
  });
  return lines.join('; ');
}

test.each([
  [certificate('kind: ClusterIssuer, group: cert-manager.io, name: letsencrypt'), 'whole needs /letsencrypt'],
  [certificate('kind: ClusterIssuer, name: letsencrpt'), 'missing-object fails issuerRef.name=letsencrypt'],
  [certificate('name: letsencrypt'), 'missing-object may-fail issuerRef.kind=ClusterIssuer'],
  [certificate('name: vault'), 'unknown needs shop/vault'],
  [certificate('name: letsencrypt, group: other.example'), ''],
  [certificate('name: letsencrypt, kind: OriginIssuer'), ''],
  [certificate('name: "${ISSUER}"'), ''],
  [certificate('name: 1'), ''],
  [traefik('name: frontend, port: http'), 'whole routes shop/frontend http'],
  [traefik('name: frontend, port: "${PORT}"'), 'whole routes shop/frontend'],
  [traefik('name: frontend, port: 8080'), 'missing-service-port fails [0].port=80'],
  [traefik('name: proxy'), 'missing-service fails'],
  [traefik('name: proxy, namespace: edge'), 'whole routes edge/proxy'],
  [traefik('name: api@internal, kind: TraefikService'), ''],
  [host('proxy.edge.svc.cluster.local, port: {number: 80}'), 'whole routes edge/proxy 80'],
  [host('frontnd.shop.svc.cluster.local'), 'missing-service fails destination.host=frontend.shop.svc.cluster.local'],
  [host('example.com'), ''],
  [
    istio('gateways: [mesh, edge/public, edge/pubilc]'),
    'whole needs edge/public; missing-object fails gateways[2]=edge/public',
  ],
  [custom('networking.istio.io', 'DestinationRule', 'host: proxy'), 'unknown needs shop/proxy'],
  [custom('argoproj.io', 'Workflow', 'workflowTemplateRef: {name: b, clusterScope: true}'), 'unknown needs /b'],
  [release('dependsOn: [{name: database-config}]'), 'unknown needs shop/database-config'],
  [release('valuesFrom: [{kind: ConfigMap, name: values}]'), 'missing-config-map fails'],
  [release('valuesFrom: [{kind: ConfigMap, name: values, optional: true}]'), ''],
  [release('valuesFrom: [{kind: Secret, name: values-2456789bcd}]'), 'unknown needs shop/values-2456789bcd'],
  [release('values: {disk: {existingClaim: pictres}}'), 'missing-claim may-fail disk.existingClaim=pictures'],
  [release('values: {disk: {existingClaim: pictres, enabled: false}}'), ''],
  [release('values: {disk: {existingClaim: pictres}, existingClaim: pictures}'), ''],
  [release('values: {existingClaim: pictres}, targetNamespace: edge'), ''],
  [release('values: {existingClaim: pictures-pvc, name: pictres}'), ''],
  [monitor('tier: web', 'port: http'), 'whole governs shop/frontend'],
  [monitor('tier: web', 'port: metrics'), 'missing-service-port may-fail [0].port=http'],
  [monitor('app: web', ''), 'selector-matches-nothing may-fail'],
  [monitor('tier: web, a: b', ''), 'unknown governs shop/tier=web,a=b'],
  [monitor('tier: web', '', '', 'edge/a'), 'unknown governs edge/tier=web'],
  [monitor('tier: web', '', 'namespaceSelector: {any: true}', 'edge/a'), 'whole governs /frontend'],
  [monitor('tier: web', '', 'namespaceSelector: {matchNames: [b, shop]}', 'edge/a'), 'whole governs b/frontend'],
  [monitor('', ''), ''],
])('%s', (first, expected) => {
  expect(linksText(first)).toBe(expected);
});

test('what a cluster lacks or a template may have is unknown', () => {
  expect(linksText(traefik('name: cache'), { scope: 'cluster' })).toBe('unknown routes shop/cache');
  expect(linksText(certificate('name: letsencrypt'), { unreadable: [{ kind: 'Issuer', name: '' }] })).toBe(
    'unknown needs shop/letsencrypt',
  );
});
