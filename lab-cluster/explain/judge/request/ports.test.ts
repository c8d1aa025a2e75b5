// Tests which field is blamed, and what is advised, when a pod refuses a connection.
import { expect, test } from 'vitest';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import { callOf } from './failed-call.ts';
import { closedPort } from './ports.ts';

const service = (fields: string): string => `+Service shop selector: {app: shop}, ${fields}`;
const pod = (fields = '', image = 'nginx'): string => `+Pod shop image: ${image}, ${fields}`;
const TO_90 = service('ports: [{port: 80, targetPort: 90}]');
const HEADLESS = service('clusterIP: None, ports: [{port: 80, targetPort: 90}]');
const BY_NAME = service('ports: [{port: 80, targetPort: web}]');
const NAMED = { service: 'default/shop' };
const FROM_POD = { from: { kind: 'pod', pod: 'default/shop' }, origin: 'program' } as const;

/** The pod listens on port 80, and refuses a connection to port 90. */
function reasonFor(
  objects: readonly string[],
  request: Partial<LoggedRequest>,
  type: 'podClosed' | 'loopback' = 'podClosed',
) {
  const loss = { type, pod: 'default/shop', uid: undefined, port: 90 };
  const usual = {
    from: { kind: 'internet' },
    origin: 'user',
    host: '',
    asked: '',
    service: '',
    address: '10.1.0.5',
    port: 80,
  };
  const logged = { ...usual, pod: loss.pod, listening: ['80'], loss, ...request } as LoggedRequest;
  return closedPort(callOf(logged, readObjectLine(objects.join(' | ')).source), loss);
}

test.each([
  ['a Service maps the port', [TO_90, pod()], NAMED, 'application', 'Set targetPort to 80'],
  ['a user calls the pod itself', [pod()], {}, 'request', 'Use port 80'],
  ['a program calls the pod itself', [pod()], FROM_POD, 'application', 'Use port 80'],
  [
    'a program resolves a headless Service',
    [HEADLESS, pod()],
    { ...FROM_POD, host: 'shop.default.svc.cluster.local' },
    'application',
    'Use port 80',
  ],
  ['a user names a headless Service', [HEADLESS, pod()], NAMED, 'application', 'Set targetPort to 80'],
  [
    'the named port has a wrong number',
    [BY_NAME, pod('ports: [{name: web, containerPort: 90}]')],
    NAMED,
    'application',
    'Set containerPort to 80',
  ],
  [
    'the Service names the wrong one of two ports',
    [BY_NAME, pod('ports: [{name: web, containerPort: 90}, {name: http, containerPort: 80}]')],
    NAMED,
    'application',
    'Set targetPort to 80',
  ],
  [
    'the image is unknown',
    [TO_90, pod('ports: [{containerPort: 80}]', 'acme/shop')],
    NAMED,
    'unknown',
    'Set targetPort to 80 if the real program listens there. If it listens on 90, declare that port in the container',
  ],
])('if %s, the blame and the advice follow from that', (_, objects, request, blames, advice) => {
  const reason = reasonFor(objects, request);
  expect([reason.type, reason.blames, reason.advice?.text]).toEqual(['port-closed', blames, advice]);
});

test.each([
  [
    'UDP goes to a TCP port',
    { protocol: 'udp', listening: ['90'] },
    'wrong-protocol',
    'the process listens on TCP, not UDP',
  ],
  ['a lone container calls localhost', { ...FROM_POD, via: 'localhost' }, 'localhost', 'localhost is this pod itself'],
  [
    'a user calls localhost',
    { ...FROM_POD, origin: 'user', via: 'localhost' },
    'port-closed',
    'port 90, but it listens on 80',
  ],
] as const)('if %s, the cause is named', (_, request, type, detail) => {
  expect(reasonFor([pod()], request)).toMatchObject({ type, detail });
});

test('a headless Service is said to map no ports', () => {
  const request = { ...FROM_POD, host: 'shop.default.svc.cluster.local' };
  expect(reasonFor([HEADLESS, pod()], request).detail).toBe('a headless Service maps no ports; use 80');
});

test('a pod with several unknown images and no declared port is only assumed to be closed', () => {
  const containers = '[{name: app, image: acme/shop}, {name: proxy, image: acme/proxy}]';
  const ready = 'status: {phase: Running, conditions: [Ready True]}';
  const { blames, advice } = reasonFor([`Pod shop: spec: {nodeName: n1, containers: ${containers}}, ${ready}`], {
    listening: [],
  });
  expect([blames, advice?.text]).toEqual([
    'unknown',
    'If the real program listens on 90, declare that port in its container',
  ]);
});

test('a server on the loopback address is told to listen on all addresses', () => {
  expect(reasonFor([pod()], {}, 'loopback').advice?.text).toBe('Make the program listen on 0.0.0.0');
});
