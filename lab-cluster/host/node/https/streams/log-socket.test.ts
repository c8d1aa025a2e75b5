// Tests the log of a container over a WebSocket, against a served cluster.
import { randomBytes } from 'node:crypto';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';

const PODS = '/api/v1/namespaces/default/pods';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start({ workers: 1 });
  const spec = {
    nodeName: 'node-1',
    restartPolicy: 'Never',
    containers: [{ name: 'c', image: 'busybox', command: ['echo', 'alive'] }],
  };
  await lab.request('POST', PODS, { body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app' }, spec } });
  await lab.call('skip', { ms: 10_000 });
});
afterAll(() => lab.stop());

/** The status if the server refuses. Otherwise its protocol, and each short frame as its opcode and content. */
function read(target: string, protocol: string, isAnonymous = false): Promise<number | readonly unknown[] | undefined> {
  const headers = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-key': randomBytes(16).toString('base64'),
    'sec-websocket-version': '13',
    'sec-websocket-protocol': protocol,
  };
  return new Promise((resolve, reject) => {
    const request = https.get(`${lab.server}${PODS}/${target}`, { agent: lab.agent({}, isAnonymous), headers });
    request.on('error', reject).on('response', (response) => resolve(response.resume().statusCode));
    request.on('upgrade', (response, socket, head) => {
      buffer(socket).then(
        (rest) => resolve([response.headers['sec-websocket-protocol'], ...framesOf(Buffer.concat([head, rest]))]),
        reject,
      );
    });
  });
}

function framesOf(bytes: Buffer): readonly string[] {
  if (bytes.length === 0) return [];
  const end = 2 + bytes.readUInt8(1);
  const opcode = bytes.readUInt8(0) & 0x0f;
  return [
    opcode === 8 ? 'close' : `${opcode === 1 ? 'text' : 'binary'} ${bytes.toString('utf8', 2, end)}`,
    ...framesOf(bytes.subarray(end)),
  ];
}

test.each(['app/log', 'app/log?follow=true'])('sends %s in binary messages, after an empty one', async (target) => {
  expect(await read(target, 'binary.k8s.io')).toEqual(['binary.k8s.io', 'binary ', 'binary alive\n', 'close']);
});

test('encodes the log for the protocol with base64', async () => {
  expect(await read('app/log', 'other, base64.binary.k8s.io')).toEqual([
    'base64.binary.k8s.io',
    'text ',
    'text YWxpdmUK',
    'close',
  ]);
});

test('refuses a missing pod, an unknown protocol and an anonymous client', async () => {
  const codes = [
    await read('none/log', 'binary.k8s.io'),
    await read('app/log', 'other'),
    await read('app/log', 'binary.k8s.io', true),
  ];
  expect(codes).toEqual([404, 403, 403]);
});
