// Tests shells, logs and forwarded ports with a simulated cluster, without VS Code.
import { get } from 'node:http';
import { text as textOf } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LabCalls } from '../../lab-cluster/host/lab-calls.ts';
import { LabHost } from '../../lab-cluster/host/lab-host.ts';
import { nodePlatform } from '../../lab-cluster/host/node/platform.ts';
import type { LabMessage, LabState } from '../../lab-cluster/host/protocol.ts';
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { Emitter } from '../lab/emitter.ts';
import { podOf } from './container-ref.ts';
import { startLog } from './log.ts';
import { PortForward } from './port-forward.ts';
import { PodTerminal, type StartContent, type TerminalContext } from './pod-terminal.ts';
import { startShell } from './shell.ts';

const sessions = new Emitter<Extract<LabMessage, { event: 'session' }>>();
const states = new Emitter<LabState | null>();
const host: LabHost = new LabHost((message) => {
  const copy = structuredClone(message);
  if ('event' in copy && copy.event === 'session') sessions.fire(copy);
  else calls.take(copy);
}, nodePlatform);
const calls = new LabCalls((call) => void host.receive(call));
let isRewinding = false;
const lab: TerminalContext['lab'] = {
  call: (method, params) => calls.call(method, params),
  onSession: sessions.event,
  onState: states.event,
  get isRewinding() {
    return isRewinding;
  },
  nowMs: () => 0,
  state: { paused: false } as LabState,
};
const api: Pick<KubeApi, 'request'> = { request: (request) => calls.call('api', request) };
const kubeApi = { ...api, watch: () => ({ cancel: () => undefined }) } satisfies KubeApi;

const labels = { app: 'web' };
const missing = [{ configMapRef: { name: 'missing' } }];
const script = 'echo started; sleep 2; exit 3';
const short = ['sh', '-c', 'sleep 300; exit 4'];
const objects = [
  ['pods', { kind: 'Pod', metadata: { name: 'web', labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } }],
  [
    'pods',
    {
      kind: 'Pod',
      metadata: { name: 'late', labels },
      spec: { containers: [{ name: 'c', image: 'nginx', envFrom: missing }] },
    },
  ],
  [
    'pods',
    {
      kind: 'Pod',
      metadata: { name: 'crash' },
      spec: { containers: [{ name: 'c', image: 'busybox', command: ['sh', '-c', script] }] },
    },
  ],
  [
    'pods',
    {
      kind: 'Pod',
      metadata: { name: 'short' },
      spec: { containers: [{ name: 'c', image: 'busybox', command: short }] },
    },
  ],
  ['services', { kind: 'Service', metadata: { name: 'web' }, spec: { selector: labels, ports: [{ port: 80 }] } }],
  ['services', { kind: 'Service', metadata: { name: 'none' }, spec: { ports: [{ port: 80 }] } }],
] as const;

beforeAll(async () => {
  await calls.call('start', { seed: 1, workers: 1 });
  for (const [plural, object] of objects)
    await calls.call('api', {
      method: 'POST',
      path: `/api/v1/namespaces/default/${plural}`,
      body: { apiVersion: 'v1', ...object },
    });
  await calls.call('skip', { ms: 20_000 });
}, 60_000);
afterAll(() => calls.call('pause', null));

interface Opened {
  readonly terminal: PodTerminal;
  readonly text: () => string;
  readonly isClosed: () => boolean;
}

function openTerminal(pod: string, start: StartContent): Opened {
  const terminal = new PodTerminal(
    { lab, api: kubeApi, container: { namespace: 'default', pod, container: 'c' } },
    start,
  );
  let text = '';
  let isClosed = false;
  terminal.onDidWrite((part) => (text += part));
  terminal.onDidClose(() => (isClosed = true));
  terminal.open({ columns: 100, rows: 30 });
  return { terminal, text: () => text, isClosed: () => isClosed };
}

const shellOf = (pod: string): Opened => openTerminal(pod, startShell);
const logOf = (pod: string): Opened => openTerminal(pod, startLog);

const soon = { timeout: 20_000 };

test('a shell runs typed commands in a terminal of the right size, and closes it after `exit`', async () => {
  const { terminal, text, isClosed } = shellOf('web');
  await expect.poll(text, soon).toMatch(/[#$] $/);
  terminal.handleInput('echo $((6*7)) é; stty size\r');
  await expect.poll(text, soon).toMatch(/\r\n42 é\r\n30 100\r\n/);
  terminal.handleInput('sleep 1000\r');
  terminal.handleInput('\x03');
  terminal.handleInput('echo $?\r');
  await expect.poll(text, soon).toMatch(/\r\n130\r\n/);
  terminal.handleInput('exit 0\r');
  await expect.poll(isClosed, soon).toBe(true);
}, 60_000);

test('a shell says its exit code, and why it cannot start', async () => {
  const { terminal, text, isClosed } = shellOf('web');
  terminal.handleInput('exit 5\r');
  await expect.poll(text, soon).toContain('command terminated with exit code 5');
  expect(isClosed()).toBe(false);
  terminal.handleInput('x');
  expect(isClosed()).toBe(true);
  await expect.poll(shellOf('gone').text, soon).toContain('pods "gone" not found');
}, 60_000);

test('a shell says how its container ended', async () => {
  const { text } = shellOf('short');
  await expect.poll(text, soon).toMatch(/[#$] $/);
  await calls.call('skip', { ms: 300_000 });
  await expect
    .poll(text, soon)
    .toMatch(/The container terminated with exit code 4 \(Error\)[^]*The shell ended with it/);
}, 60_000);

test('a shell that finds no running container says how the last run ended', async () => {
  await expect.poll(shellOf('crash').text, soon).toMatch(/container not found[^]*terminated with exit code 3/);
}, 60_000);

test('a rewind and the end of the cluster end a shell with a message', async () => {
  const rewound = shellOf('web');
  await expect.poll(rewound.text, soon).toMatch(/[#$] $/);
  const { timeUs } = await calls.call('pause', null);
  isRewinding = true;
  await calls.call('rewind', { timeUs });
  isRewinding = false;
  await calls.call('resume', null);
  expect(rewound.text()).toContain('The cluster was rewound.');
  const stopped = shellOf('web');
  states.fire(null);
  expect(stopped.text()).toContain('The cluster has stopped.');
}, 60_000);

test('logs show each run of a crashing container, and why a container has none', async () => {
  const crash = logOf('crash').text;
  await expect.poll(crash, soon).toMatch(/started\r\n[^]*terminated with exit code 3 \(Error\)/);
  await calls.call('skip', { ms: 400_000 });
  await expect.poll(crash, soon).toMatch(/exit code 3[^]*started\r\n/);
  await expect.poll(logOf('late').text, soon).toContain('is waiting to start');
  await expect.poll(logOf('gone').text, soon).toContain('pods "gone" not found');
}, 60_000);

test('a forwarded port of a Service returns the page of its ready pod, and stops on request', async () => {
  const problems: string[] = [];
  const findPod = async (name: string): Promise<{ namespace: string; pod: string }> => {
    const { metadata } = await podOf(kubeApi, { plural: 'services', namespace: 'default', name });
    return { namespace: 'default', pod: metadata.name };
  };
  const start = async (port: number, service = 'web'): Promise<PortForward> => {
    const forward = new PortForward(lab, { name: service, port, findPod: () => findPod(service) }, (problem) =>
      problems.push(problem),
    );
    await forward.listen();
    return forward;
  };
  const forward = await start(80);
  const pages = await Promise.all([1, 2, 3].map(() => pageAt(forward.address)));
  for (const page of pages) expect(page).toContain('Welcome to nginx!');
  const { address } = forward;
  forward.close();
  await expect(pageAt(address)).rejects.toThrow('ECONNREFUSED');

  const [closed, unselected] = await Promise.all([start(81), start(80, 'none')]);
  const reasons = await Promise.all([closed, unselected].map(({ address: own }) => pageAt(own)));
  expect(reasons).toEqual([
    expect.stringContaining('connection refused'),
    expect.stringContaining('Service is defined without a selector'),
  ]);
  expect(problems).toHaveLength(2);
  closed.close();
  unselected.close();
}, 60_000);

/** `fetch` sets an option of sockets that Wine lacks. */
function pageAt(address: string): Promise<string> {
  return new Promise((resolve, reject) =>
    get(`http://${address}/`, { agent: false }, (response) => resolve(textOf(response))).on('error', reject),
  );
}
