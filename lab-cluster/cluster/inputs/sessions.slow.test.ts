// Tests sessions of clients with pods: how they end, who may open them, what the audit log has, and that they can be
// run again.
import { describe, expect, test } from 'vitest';
import {
  type ApiRequest,
  type ApiResponse,
  type AuditEvent,
  type ClientMessage,
  type Cluster,
  createCluster,
  replay,
  type ServerMessage,
} from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { streamPrograms } from '../../testing/fixtures/stream-programs.ts';

const ADMIN = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins'] };
const PODS = '/api/v1/namespaces/default/pods';
const options = { seed: 4, addons: false, processes: streamPrograms };

class Session {
  readonly messages: ServerMessage[] = [];
  response: ApiResponse | undefined;
  hasEnded = false;
  readonly #cluster: Cluster;
  readonly #number: number;

  constructor(cluster: Cluster, number: number, request: Partial<ApiRequest> & Pick<ApiRequest, 'path'>) {
    this.#cluster = cluster;
    this.#number = number;
    const whole: ApiRequest = { method: 'POST', user: ADMIN, canUpgrade: true, ...request };
    cluster.apply({ type: 'connect', session: number, request: whole }, (output) => {
      if (output.type === 'api') this.response = output.response;
      if (output.type === 'message') this.messages.push(output.message);
      if (output.type === 'end') this.hasEnded = true;
    });
  }

  send(...messages: ClientMessage[]): this {
    this.#cluster.apply({ type: 'send', session: this.#number, messages });
    run(this.#cluster, 20);
    return this;
  }

  get output(): string {
    return this.messages.flatMap((message) => (message.type === 'data' ? [message.bytes] : [])).join('');
  }

  get status(): unknown {
    return this.messages.flatMap((message) => (message.type === 'exit' ? [message.status] : [])).at(0);
  }
}

const run = (cluster: Cluster, ms: number): void => cluster.runUntil(cluster.nowUs + ms * 1000);
const typed = (bytes: string): ClientMessage => ({ type: 'data', stream: 0, bytes });

function clusterWithPod(): Cluster {
  const cluster = bootedCluster(options);
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
  cluster.apply({ type: 'api', request: { method: 'POST', path: PODS, user: ADMIN, body } });
  run(cluster, 8_000);
  return cluster;
}

const exec = (
  cluster: Cluster,
  number: number,
  command: readonly string[],
  more: Partial<ApiRequest> = {},
): Session => {
  const session = new Session(cluster, number, {
    path: `${PODS}/web/exec`,
    query: { command, stdin: 'true' },
    ...more,
  });
  run(cluster, 20);
  return session;
};

describe('a session', () => {
  test('runs again to the same hash, with everything that the client has sent', () => {
    const cluster = clusterWithPod();
    const shell = exec(cluster, 1, ['cat']).send(typed('one ')).send(typed('two'), { type: 'end', stream: 0 });
    expect([shell.output, shell.status, shell.hasEnded]).toEqual([
      'one two',
      { metadata: {}, status: 'Success' },
      true,
    ]);
    const forward = new Session(cluster, 2, { path: `${PODS}/web/portforward` });
    forward.send({ type: 'connect', stream: 1, port: 7 }, { type: 'data', stream: 1, bytes: 'echo' });
    expect(forward.output).toBe('echo');
    cluster.apply({ type: 'disconnect', session: 2 });
    run(cluster, 5_000);
    const again = replay(createCluster, options, cluster.inputs, { eventCount: cluster.eventCount });
    expect(again.traceHash).toBe(cluster.traceHash);
  });

  test('is a request in the trace, which leads from the client to the container', () => {
    const cluster = clusterWithPod();
    exec(cluster, 1, ['echo', 'hi']);
    const { title, spans } = cluster.episode(cluster.newestEpisode, 100);
    expect(title).toContain('web');
    expect(spans.map(({ kind, component, verb }) => `${kind} ${component.replace(/-?\d+$/, '')} ${verb}`)).toEqual([
      'input outside connect',
      'request kubectl create',
      'serve kube-apiserver create',
      'runtime containerd/node exec',
    ]);
  });

  test('needs the permission for its method, and is in the audit log with the code 101', () => {
    const cluster = clusterWithPod();
    const events: AuditEvent[] = [];
    cluster.onAudit((event) => events.push(event));
    const guest = { user: { name: 'guest', groups: [] } };
    expect(exec(cluster, 1, ['cat'], guest).response).toMatchObject({
      code: 403,
      body: {
        message:
          'pods "web" is forbidden: User "guest" cannot create resource "pods/exec" in API group "" in the namespace "default"',
      },
    });
    expect(exec(cluster, 2, ['cat'], { ...guest, method: 'GET' }).response).toMatchObject({
      code: 403,
      body: { message: expect.stringContaining('cannot get') },
    });
    events.length = 0;
    exec(cluster, 3, ['cat']);
    expect(events.map(({ stage }) => stage)).toEqual(['RequestReceived', 'ResponseStarted']);
    cluster.apply({ type: 'disconnect', session: 3 });
    run(cluster, 20);
    expect(events.at(-1)).toMatchObject({
      stage: 'ResponseComplete',
      responseStatus: { code: 101 },
      objectRef: { subresource: 'exec' },
    });
  });

  test.each(['kubelet/node-1', 'kubelet/node-2', 'kubelet/node-3', 'kube-apiserver'])(
    'ends when %s is killed, if it passes through it',
    (process) => {
      const cluster = clusterWithPod();
      const node = (cluster.objectAt('pods/default/web') as { spec?: { nodeName?: string } } | undefined)?.spec
        ?.nodeName;
      const session = exec(cluster, 1, ['cat']).send(typed('a'));
      cluster.apply({ type: 'kill', process });
      run(cluster, 20);
      const isOnWay = process === 'kube-apiserver' || process === `kubelet/${node}`;
      expect([session.output, session.hasEnded, session.status]).toEqual(['a', isOnWay, undefined]);
    },
  );

  test('ends with exit code 137 when its container is stopped', () => {
    const cluster = clusterWithPod();
    const session = exec(cluster, 1, ['cat']);
    cluster.apply({ type: 'api', request: { method: 'DELETE', path: `${PODS}/web`, user: ADMIN } });
    run(cluster, 5_000);
    expect(session.status).toMatchObject({
      reason: 'NonZeroExitCode',
      details: { causes: [{ reason: 'ExitCode', message: '137' }] },
    });
  });

  test('lets a process wait while the client takes nothing', () => {
    const cluster = clusterWithPod();
    const session = exec(cluster, 1, ['zeros']);
    run(cluster, 1_000);
    expect(session.output).toHaveLength(256 * 1024);
    session.send({ type: 'taken', stream: 1, count: 1_000 });
    expect(session.output).toHaveLength(256 * 1024 + 1_000);
  });

  test('is refused in the words of Kubernetes', () => {
    const cluster = clusterWithPod();
    let plain: ApiResponse | undefined;
    cluster.apply({ type: 'api', request: { method: 'POST', path: `${PODS}/web/exec`, user: ADMIN } }, (output) => {
      if (output.type === 'api') plain = output.response;
    });
    run(cluster, 20);
    expect(plain).toMatchObject({ code: 400, body: { message: 'Upgrade request required' } });
    const other = new Session(cluster, 2, { path: `${PODS}/none/attach` });
    run(cluster, 20);
    expect(other.response).toMatchObject({ code: 404, body: { message: 'pods "none" not found' } });
    const node =
      (cluster.objectAt('pods/default/web') as { spec?: { nodeName?: string } } | undefined)?.spec?.nodeName ?? '';
    cluster.apply({ type: 'kill', process: `kubelet/${node}` });
    expect(exec(cluster, 3, ['ls']).response).toMatchObject({
      code: 500,
      body: {
        message: expect.stringMatching(
          /^error dialing backend: dial tcp 10\.0\.1\.\d:10250: connect: connection refused$/,
        ),
      },
    });
  });
});
