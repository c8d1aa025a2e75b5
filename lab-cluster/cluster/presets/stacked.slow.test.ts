// Tests in a whole cluster that three control-plane nodes act as one, and survive the loss of one of them.
import { beforeEach, expect, test } from 'vitest';
import type { Service } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { CONFIG_MAPS, PODS, ReplicatedCluster } from '../../testing/fixtures/replicated-cluster.ts';
import { ADMIN } from '../inputs/kubectl-process.ts';

let lab: ReplicatedCluster;
beforeEach(() => void (lab = new ReplicatedCluster({ preset: 'stacked' })));

const NODES = ['control-plane', 'control-plane-2', 'control-plane-3'];
const ADDRESSES = ['10.0.0.10', '10.0.0.11', '10.0.0.12'];
const SERVICES = '/api/v1/namespaces/default/services';

const times = <T>(count: number, make: (index: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, index) => make(index));
const service = (name: string, spec: object): ApiRequest => ({
  method: 'POST',
  path: SERVICES,
  body: { metadata: { name }, spec },
});
const codesOf = (requests: readonly ApiRequest[]): readonly number[] =>
  lab
    .askAll(requests)
    .map(({ code }) => code)
    .sort((a, b) => a - b);

test('each node has the four static pods, an endpoint of the Service kubernetes and an identity Lease', () => {
  const pods = lab.list('/api/v1/namespaces/kube-system/pods').map(({ metadata }) => metadata.name);
  const components = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
  expect(pods).toEqual(components.flatMap((component) => NODES.map((node) => `${component}-${node}`)));
  expect(lab.apiAddresses()).toEqual(ADDRESSES);
  const slice = lab.get<EndpointSlice>('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes');
  expect(slice.endpoints?.flatMap(({ addresses }) => addresses)).toEqual(ADDRESSES);
  const leases = lab.list('/apis/coordination.k8s.io/v1/namespaces/kube-system/leases');
  expect(leases.flatMap(({ metadata }) => metadata.labels?.['kubernetes.io/hostname'] ?? []).sort()).toEqual(NODES);
});

test('requests take the API servers in turn, and each accepts the token that another one issued', () => {
  const [issued] = lab.askAll([
    { method: 'POST', path: '/api/v1/namespaces/default/serviceaccounts/default/token', body: { spec: {} } },
  ]);
  const { token } = (issued?.body as unknown as { status: { token: string } } | undefined)?.status ?? { token: '' };
  const sinceUs = lab.cluster.nowUs;
  const audited: string[] = [];
  const stop = lab.cluster.onAudit(({ requestURI, stage, user }) => {
    if (requestURI === '/api' && stage === 'ResponseComplete') audited.push(user?.username ?? '');
  });
  expect(
    codesOf(times(3, () => ({ method: 'GET', path: '/api', headers: { authorization: `Bearer ${token}` } }))),
  ).toEqual([200, 200, 200]);
  stop();
  const served = lab.cluster.spans(sinceUs, lab.cluster.nowUs, 100, false).filter(({ kind }) => kind === 'serve');
  expect(served.map(({ component }) => component).sort()).toEqual(NODES.map((node) => `kube-apiserver/${node}`));
  expect(audited).toEqual(times(3, () => 'system:serviceaccount:default:default'));
  expect(lab.cluster.readAs({ method: 'GET', path: PODS, user: ADMIN })).toMatchObject({ code: 200 });
});

test('a read sees the last write, also on a server whose member lags', () => {
  const { kernel } = lab.cluster.parts;
  const slowDown = (delayUs: number): void =>
    NODES.slice(0, 2).forEach((node) => kernel.setLinkDelay(node, 'control-plane-3', delayUs));
  slowDown(40_000);
  for (let index = 0; index < 4; index++) {
    expect(lab.write(`seen-${index}`)).toBe('201');
    const lists = lab.askAll(times(3, () => ({ method: 'GET', path: CONFIG_MAPS })));
    for (const { body } of lists) expect(JSON.stringify(body)).toContain(`seen-${index}`);
  }
  slowDown(0);
});

test('of Services that ask for one node port or cluster IP at the same time, only one gets it', () => {
  const ports = [{ port: 80, nodePort: 30_080 }];
  const answers = lab.askAll(times(3, (index) => service(`port-${index}`, { type: 'NodePort', ports })));
  expect(answers.filter(({ code }) => code === 201)).toHaveLength(1);
  for (const { code, body } of answers)
    if (code !== 201) expect((body as Status).message).toContain('provided port is already allocated');
  expect(
    codesOf(times(3, (index) => service(`ip-${index}`, { clusterIP: '10.96.0.77', ports: [{ port: 80 }] }))),
  ).toEqual([201, 422, 422]);

  lab.askAll(times(3, (index) => service(`later-${index}`, { ports: [{ port: 80 }] })));
  const headers = { 'content-type': 'application/merge-patch+json' };
  const body = { spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30_081 }] } };
  expect(
    codesOf(times(3, (index) => ({ method: 'PATCH', path: `${SERVICES}/later-${index}`, headers, body }))),
  ).toEqual([200, 422, 422]);
  const records = lab.list('/apis/networking.k8s.io/v1/ipaddresses').map(({ metadata }) => metadata.name);
  expect(records.sort()).toEqual(
    lab
      .list<Service>(SERVICES)
      .map(({ spec }) => spec.clusterIP ?? '')
      .sort(),
  );
});

test('a quota holds when all servers charge it at the same time', () => {
  lab.post('/api/v1/namespaces/default/resourcequotas', {
    metadata: { name: 'few' },
    spec: { hard: { secrets: '2' } },
  });
  lab.run(2);
  const path = '/api/v1/namespaces/default/secrets';
  const codes = codesOf(
    times(6, (index) => ({ method: 'POST', path, body: { metadata: { name: `secret-${index}` } } })),
  );
  expect(codes).toEqual([201, 201, 403, 403, 403, 403]);
});

test('a watch ends with its server, and continues on another one without a gap', () => {
  const names: string[] = [];
  let revision = String(lab.cluster.revision);
  let opened = 0;
  const open = (): void => {
    const request = {
      method: 'GET',
      path: CONFIG_MAPS,
      query: { watch: 'true', resourceVersion: revision },
      user: ADMIN,
    } as const;
    lab.cluster.apply({ type: 'open', stream: ++opened, request }, (output) => {
      if (output.type === 'end') isOpen = false;
      if (output.type !== 'frame' || !('type' in output.frame) || output.frame.type !== 'ADDED') return;
      names.push(output.frame.object.metadata.name);
      revision = output.frame.object.metadata.resourceVersion;
    });
    isOpen = true;
  };
  let isOpen = false;
  const sinceUs = lab.cluster.nowUs;
  open();
  lab.run(0.1);
  const server = lab.cluster
    .spans(sinceUs, lab.cluster.nowUs, 100, false)
    .find(({ kind, verb }) => kind === 'serve' && verb === 'watch');
  lab.write('before');
  lab.run(0.1);
  lab.cluster.apply({ type: 'kill', process: server?.component ?? '' });
  expect(lab.write('between')).toBe('201');
  expect(isOpen).toBe(false);
  open();
  lab.run(0.1);
  expect(names).toEqual(['before', 'between']);
});

test('when the machine of the leader loses power, another node takes over and the endpoints follow', () => {
  const lost = lab.leaderOf('kube-controller-manager') ?? '';
  lab.change('switchOff', lost);
  lab.run(30);
  expect(NODES.filter((node) => node !== lost)).toContain(lab.leaderOf('kube-controller-manager'));
  expect(lab.apiAddresses()).toEqual(ADDRESSES.filter((_, index) => NODES[index] !== lost));
  lab.deploy('web', 2);
  lab.runUntil(() => lab.readyPods().length === 2, 30);
  expect(lab.outcome({ method: 'GET', path: `${PODS}/${lab.readyPods()[0]}/log` })).toBe('200');
  lab.change('switchOn', lost);
  lab.runUntil(() => lab.apiAddresses().length === 3, 60);
});

test('a leader that is cut off ends before another one begins', () => {
  const first = lab.leaderOf('kube-controller-manager') ?? '';
  const { kernel } = lab.cluster.parts;
  lab.change('unplug', first);
  lab.runUntil(() => !kernel.isRunning(`kube-controller-manager/${first}`), 13);
  expect(lab.leaderOf('kube-controller-manager')).toBeUndefined();
  lab.runUntil(() => lab.leaderOf('kube-controller-manager') !== undefined, 20);
});
