// Tests how the API server connects a client with a kubelet for exec, attach and port-forward.
import { describe, expect, test } from 'vitest';
import {
  CONTEXT,
  type KubeletLab,
  kubeletLab,
  type OpenRequest,
  outcomeOf,
  PODS,
} from '../../../testing/fixtures/kubelet-lab.ts';

const V5 = { 'sec-websocket-protocol': 'v4.channel.k8s.io, v5.channel.k8s.io' };
const REFUSED = 'dial tcp 192.0.2.11:10250: connect: connection refused';
const connect = (lab: KubeletLab, path: string, query = {}, headers = {}): OpenRequest =>
  lab.open({ path: `${PODS}/${path}`, query, headers, canUpgrade: true });

function running(): KubeletLab {
  const lab = kubeletLab();
  lab.startKubelet({ code: 101, text: '' });
  return lab;
}

test('asks the kubelet for the container, the command and the streams', () => {
  const lab = running();
  const opened = [
    connect(lab, 'web/exec', { command: ['ls', '-l'], stdin: 'true' }),
    connect(lab, 'web/attach', { tty: 'true', command: 'x' }),
    connect(lab, 'web/portforward'),
  ];
  expect(opened.map(({ response }) => response?.code)).toEqual([101, 101, 101]);
  const pod = { namespace: 'default', pod: 'web' };
  expect(lab.exchanges.map(({ request }) => request)).toEqual([
    { ...pod, path: 'exec', container: 'app', command: ['ls', '-l'], stdin: true, tty: false },
    { ...pod, path: 'attach', container: 'app', stdin: false, tty: true },
    { ...pod, path: 'portForward' },
  ]);
});

test('answers with the first reason why it cannot connect', () => {
  const lab = kubeletLab();
  const opened = [
    connect(lab, 'none/exec'),
    connect(lab, 'web/exec', { container: 'x' }),
    connect(lab, 'pending/exec'),
    connect(lab, 'lost/exec'),
    lab.open({ path: `${PODS}/web/exec` }),
    connect(lab, 'web/exec'),
    connect(lab, 'web/portforward', {}, V5),
  ];
  lab.startKubelet({ code: 404, text: 'container not found ("app")' });
  expect([...opened, connect(lab, 'web/attach')].map(({ response }) => outcomeOf(response))).toEqual([
    '404 pods "none" not found',
    '400 container x is not valid for pod web',
    '400 pod pending does not have a host assigned',
    '404 nodes "oak" not found',
    '400 Upgrade request required',
    `500 error dialing backend: ${REFUSED}`,
    `500 error dialing backend: ${REFUSED}`,
    '404 container not found ("app")',
  ]);
});

test.each([{}, V5])('with the headers %j, passes messages both ways until the client leaves', (headers) => {
  const lab = running();
  const client = connect(lab, 'web/exec', {}, headers);
  const [kubelet] = lab.exchanges;
  const input: unknown[] = [];
  kubelet?.onFrame((frame) => input.push(frame));
  client.stream?.write({ type: 'data', stream: 0, bytes: 'in' }, CONTEXT);
  kubelet?.send({ type: 'data', stream: 1, bytes: 'out' }, CONTEXT);
  lab.run(100);
  expect([input, client.received, kubelet?.open]).toEqual([
    [{ type: 'data', stream: 0, bytes: 'in' }],
    [{ type: 'data', stream: 1, bytes: 'out' }],
    true,
  ]);
  client.stream?.cancel();
  lab.run(100);
  expect(kubelet?.open).toBe(false);
});

describe('a session of version 5', () => {
  const ending = ({ received }: OpenRequest): readonly unknown[] =>
    received.map((frame) => {
      const { status } = frame as { readonly status?: { readonly status: string; readonly message?: string } };
      return status?.message ?? status?.status ?? frame;
    });

  test('reports inside the session that the kubelet cannot be reached or refuses', () => {
    const lab = kubeletLab();
    const opened = [
      connect(lab, 'web/exec', { command: ['a b', '/c'] }, V5),
      connect(lab, 'web/attach', { stdin: 'true', tty: 'true' }, V5),
    ];
    lab.startKubelet({ code: 404, text: 'gone' });
    const failed = 'Internal error occurred: error sending request: Post "https://192.0.2.11:10250';
    expect([...opened, connect(lab, 'web/exec', {}, V5)].map(ending)).toEqual([
      [`${failed}/exec/default/web/app?command=a+b&command=%2Fc&error=1&output=1": ${REFUSED}`, 'closed'],
      [`${failed}/attach/default/web/app?input=1&output=1&tty=1": ${REFUSED}`, 'closed'],
      ['Internal error occurred: unable to upgrade connection: gone', 'closed'],
    ]);
  });

  test.each([
    [undefined, 'Success'],
    [{ status: 'Success' }, 'Success'],
    [{ status: 'Failure', message: 'no such file' }, 'Internal error occurred: no such file'],
    [
      {
        status: 'Failure',
        reason: 'NonZeroExitCode',
        details: { causes: [{ reason: 'Other' }, { reason: 'ExitCode', message: '3' }] },
      },
      'command terminated with non-zero exit code: command terminated with exit code 3',
    ],
  ])("ends with one status if the kubelet's is %j", (status, expected) => {
    const lab = running();
    const client = connect(lab, 'web/exec', {}, V5);
    if (status !== undefined) lab.exchanges[0]?.send({ type: 'exit', status }, CONTEXT);
    lab.exchanges[0]?.end(CONTEXT);
    lab.run(100);
    expect(ending(client)).toEqual([expected, 'closed']);
  });
});
