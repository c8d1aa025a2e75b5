// Tests how much of a quota each kind of object uses, and which quotas apply to it.
import { describe, expect, test } from 'vitest';
import { Calendar } from '../../../../base/sim/calendar.ts';
import { fromYaml } from '../../../../testing/fixtures/from-yaml.ts';
import type { Kind } from '../../../kind.ts';
import { findKind } from '../../../registry.ts';
import { evaluatorOf, quotaMatches } from './evaluators.ts';
import type { QuotaEvaluator } from './quota-evaluator.ts';

const calendar = new Calendar();
const now = { nowUs: 100_000_000, calendar };
const evaluator = (name: string): QuotaEvaluator => evaluatorOf(findKind(name) as Kind) as QuotaEvaluator;
const usage = (name: string, fields: string): object =>
  evaluator(name).usage({ metadata: {}, ...fromYaml<object>(fields) } as never, now);

test.each([
  [
    'pods',
    'count/pods pods cpu limits.memory requests.ephemeral-storage hugepages-2Mi requests.hugepages-2Mi requests.a.b/gpu',
    'a.b/gpu limits.a.b/gpu requests.storage',
    'CREATE, UPDATE resize',
  ],
  ['services', 'count/services services services.nodeports services.loadbalancers', 'pods', 'CREATE, UPDATE'],
  [
    'pvc',
    'count/persistentvolumeclaims requests.storage a.storageclass.storage.k8s.io/requests.storage a.storageclass.storage.k8s.io/persistentvolumeclaims',
    'a.storageclass.storage.k8s.io/pods',
    'CREATE, UPDATE',
  ],
  ['secrets', 'count/secrets secrets', 'configmaps', 'CREATE'],
  ['deployments', 'count/deployments.apps', 'deployments.apps count/deployments', 'CREATE'],
])('%s count for their own resources, in the requests that can add to them', (name, counted, others, charged) => {
  expect(
    `${counted} ${others}`
      .split(' ')
      .filter((resource) => evaluator(name).counts(resource))
      .join(' '),
  ).toBe(counted);
  const requests = ['CREATE', 'UPDATE', 'DELETE', 'CREATE binding', 'UPDATE status', 'UPDATE resize', 'CREATE resize'];
  const charges = (request: string): boolean =>
    evaluator(name).charges(request.split(' ')[0] ?? '', request.split(' ')[1]);
  expect(requests.filter(charges).join(', ')).toBe(charged);
});

test.each(['nodes', 'events', 'bindings'])('%s use no quota', (name) => {
  expect(evaluator(name)).toBeUndefined();
});

describe('a Service', () => {
  test.each([
    ['type: ClusterIP', '0', '0'],
    ['type: NodePort', '3', '0'],
    ['type: LoadBalancer, allocateLoadBalancerNodePorts: true', '3', '1'],
    ['type: LoadBalancer, allocateLoadBalancerNodePorts: false', '1', '1'],
  ])('with %s and three ports uses %s node ports and %s load balancers', (spec, nodePorts, balancers) => {
    expect(usage('services', `spec: {${spec}, ports: [{port: 1, nodePort: 30000}, {port: 2}, {port: 3}]}`)).toEqual({
      'count/services': '1',
      services: '1',
      'services.nodeports': nodePorts,
      'services.loadbalancers': balancers,
    });
  });

  test('frees quota when its type changes', () => {
    const releases = (type: string) =>
      evaluator('services').releases?.(fromYaml(`spec: {type: ${type}}`), fromYaml('spec: {type: NodePort}'), now);
    expect(['ClusterIP', 'NodePort'].map(releases)).toEqual([true, false]);
  });
});

describe('a claim', () => {
  const one = { 'count/persistentvolumeclaims': '1', persistentvolumeclaims: '1' };
  const size = 'resources: {requests: {storage: 1Gi}}';

  test('uses its requested size, also of its class', () => {
    expect(usage('pvc', 'spec: {}')).toEqual(one);
    expect(usage('pvc', `spec: {${size}}`)).toEqual({ ...one, 'requests.storage': '1Gi' });
    expect(usage('pvc', `spec: {${size}, storageClassName: a}`)).toEqual({
      ...one,
      'requests.storage': '1Gi',
      'a.storageclass.storage.k8s.io/persistentvolumeclaims': '1',
      'a.storageclass.storage.k8s.io/requests.storage': '1Gi',
    });
  });

  test('has the class of its old annotation, if it has both', () => {
    const fields = 'metadata: {annotations: {volume.beta.kubernetes.io/storage-class: b}}, spec: {storageClassName: a}';
    expect(usage('pvc', fields)).toEqual({ ...one, 'b.storageclass.storage.k8s.io/persistentvolumeclaims': '1' });
  });
});

describe('a pod', () => {
  const one = { 'count/pods': '1', pods: '1' };
  const asks = (cpu: number, more = ''): string => `{resources: {requests: {cpu: "${cpu}"}}, ${more}}`;
  const sidecar = asks(2, 'restartPolicy: Always');

  test('uses its requests under both names, its limits, and the requests of extended resources', () => {
    const spec =
      'spec: {containers: [{resources: {requests: {cpu: "1", hugepages-2Mi: 2Mi, a.b/c: "3"}, limits: {memory: 1Gi, a.b/c: "3"}}}]}';
    expect(usage('pods', spec)).toEqual({
      ...one,
      cpu: '1',
      'requests.cpu': '1',
      'limits.memory': '1Gi',
      'hugepages-2Mi': '2Mi',
      'requests.hugepages-2Mi': '2Mi',
      'requests.a.b/c': '3',
    });
  });

  test.each([
    ['only its containers', '', '3'],
    ['a smaller init container', `initContainers: [${asks(2)}]`, '3'],
    ['a larger init container', `initContainers: [${asks(5)}, ${asks(4)}]`, '5'],
    ['a sidecar', `initContainers: [${sidecar}]`, '5'],
    ['an init container before a sidecar', `initContainers: [${asks(6)}, ${sidecar}]`, '6'],
    ['an init container after a sidecar', `initContainers: [${sidecar}, ${asks(6)}]`, '8'],
    ['requests of its own and overhead', 'resources: {requests: {cpu: "7"}}, overhead: {cpu: 100m}', '7100m'],
  ])('with %s uses the most that runs at one time', (_name, more, cpu) => {
    expect(usage('pods', `spec: {containers: [${asks(1)}, ${asks(2)}], ${more}}`)).toEqual({
      ...one,
      cpu,
      'requests.cpu': cpu,
    });
  });

  test('adds its overhead only to limits that it has', () => {
    const spec = 'spec: {containers: [{resources: {limits: {cpu: "1"}}}], overhead: {cpu: "1", memory: "5"}}';
    expect(usage('pods', spec)).toEqual({
      ...one,
      cpu: '1',
      'requests.cpu': '1',
      memory: '5',
      'requests.memory': '5',
      'limits.cpu': '2',
    });
  });

  test.each([
    ['status: {phase: Succeeded}', false],
    ['status: {phase: Failed}', false],
    [`metadata: {deletionTimestamp: "${calendar.timestamp(70_000_000)}", deletionGracePeriodSeconds: 30}`, true],
    [`metadata: {deletionTimestamp: "${calendar.timestamp(70_000_000)}", deletionGracePeriodSeconds: 29}`, false],
  ])('with %s counts as running: %s', (fields, isCounted) => {
    expect(usage('pods', `${fields}, spec: {containers: []}`)).toEqual(isCounted ? one : { 'count/pods': '1' });
  });

  test.each([
    ['', ['pods', 'requests.ephemeral-storage'], undefined],
    ['', ['requests.cpu', 'limits.memory'], 'must specify limits.memory for: a,b; requests.cpu for: a'],
    ['resources: {limits: {cpu: "1"}}', ['limits.memory'], undefined],
    ['resources: {requests: {cpu: "1"}}', ['limits.memory'], undefined],
  ])('with "%s" under a quota for %j is told: %s', (more, limited, expected) => {
    const pod = `spec: {containers: [${asks(1, 'name: b')}], initContainers: [{name: a}], ${more}}`;
    expect(evaluator('pods').objection?.(fromYaml(pod), limited)).toBe(expected);
  });
});

describe('the scopes of a quota', () => {
  const applies = (quota: string, name: string, spec: string, hard = `count/${name}`): boolean =>
    quotaMatches(fromYaml(`spec: {${quota}}`), { [hard]: '1' }, evaluator(name), {
      spec: { containers: [], ...fromYaml<object>(spec) },
    } as never);
  const selector = (scope: string, rest: string): string =>
    `scopeSelector: {matchExpressions: [{scopeName: ${scope}, operator: ${rest}}]}`;

  test.each([
    ['', 'NotTerminating BestEffort'],
    ['activeDeadlineSeconds: 1, priorityClassName: a', 'Terminating BestEffort PriorityClass'],
    ['containers: [{resources: {limits: {cpu: "1"}}}]', 'NotTerminating NotBestEffort'],
    [
      'affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{namespaces: []}]}}',
      'NotTerminating BestEffort',
    ],
    [
      'affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{}, {namespaces: [a]}]}}',
      'NotTerminating BestEffort CrossNamespacePodAffinity',
    ],
    [
      'affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {namespaceSelector: {}}}]}}',
      'NotTerminating BestEffort CrossNamespacePodAffinity',
    ],
  ])('hold a pod with "%s" if they are %s', (spec, expected) => {
    const scopes =
      'Terminating NotTerminating BestEffort NotBestEffort PriorityClass CrossNamespacePodAffinity VolumeAttributesClass';
    expect(
      scopes
        .split(' ')
        .filter((scope) => applies(`scopes: [${scope}]`, 'pods', spec))
        .join(' '),
    ).toBe(expected);
  });

  test.each([
    ['In, values: [a]', [true, false, false]],
    ['NotIn, values: [a]', [false, true, true]],
    ['Exists', [true, true, false]],
    ['DoesNotExist', [false, false, true]],
  ])('select the classes a, b and none with %s', (rest, expected) => {
    const names = ['a', 'b', '""'];
    expect(names.map((name) => applies(selector('PriorityClass', rest), 'pods', `priorityClassName: ${name}`))).toEqual(
      expected,
    );
    expect(
      names.map((name) =>
        applies(
          selector('VolumeAttributesClass', rest),
          'persistentvolumeclaims',
          `volumeAttributesClassName: ${name}`,
        ),
      ),
    ).toEqual(expected);
  });

  test('must all hold, and leave out the kinds that they are not for', () => {
    expect(applies('', 'secrets', '')).toBe(true);
    expect(applies('', 'secrets', '', 'pods')).toBe(false);
    expect(applies('scopes: [BestEffort]', 'secrets', '')).toBe(false);
    expect(applies('scopes: [BestEffort, Terminating]', 'pods', '')).toBe(false);
    expect(applies('scopes: [PriorityClass]', 'persistentvolumeclaims', 'volumeAttributesClassName: a')).toBe(false);
  });
});
