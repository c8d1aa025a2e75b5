// Tests which requests open a session, and the protocol or the refusal that they get.
import type { IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { asksForSession, negotiate } from './negotiate.ts';
import { asksForProxiedUpgrade } from './proxied-upgrade.ts';

const request = (url: string, headers: object): IncomingMessage =>
  ({ url: `/api/v1/namespaces/a/pods/p/${url}`, headers }) as IncomingMessage;
const spdy = (offered?: string) => ({ upgrade: 'SPDY/3.1', 'x-stream-protocol-version': offered });
/** The key is the example of RFC 6455. */
const socket = (offered?: string) => ({
  ...{ upgrade: 'WebSocket', 'sec-websocket-version': '13', 'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==' },
  'sec-websocket-protocol': offered,
});
const ACCEPT = 'Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=';

test.each<[string, object, string]>([
  ['exec', spdy('v9, v3.channel.k8s.io, v4.channel.k8s.io'), 'X-Stream-Protocol-Version: v3.channel.k8s.io'],
  ['exec', spdy(), '400 unable to upgrade: X-Stream-Protocol-Version is required'],
  ['portforward', spdy('portforward.k8s.io'), 'X-Stream-Protocol-Version: portforward.k8s.io'],
  [
    'portforward',
    spdy('a,b'),
    '403 unable to upgrade: unable to negotiate protocol: client supports [a b], server accepts [portforward.k8s.io]',
  ],
  ['exec', socket(), ACCEPT],
  ['attach', socket('v9,v5.channel.k8s.io'), `${ACCEPT} Sec-WebSocket-Protocol: v5.channel.k8s.io`],
  [
    'exec',
    { ...socket(), 'sec-websocket-version': '8' },
    '400 Bad Request: this is no WebSocket handshake of version 13',
  ],
  [
    'exec',
    { ...socket(), 'sec-websocket-key': undefined },
    '400 Bad Request: this is no WebSocket handshake of version 13',
  ],
  [
    'portforward',
    socket('v4.channel.k8s.io,SPDY/3.1+portforward.k8s.io'),
    `${ACCEPT} Sec-WebSocket-Protocol: SPDY/3.1+portforward.k8s.io`,
  ],
  [
    'portforward',
    socket('v9'),
    '403 requested protocol(s) are not supported: [v9]; supports [v4.channel.k8s.io v4.base64.channel.k8s.io]',
  ],
  ['portforward', socket(), '400 query parameter "ports" is required'],
  [`portforward?ports=${'1,'.repeat(98)}1&ports=65535`, socket(), ACCEPT],
  [`portforward?ports=${'1,'.repeat(100)}1`, socket(), '400 too many ports'],
  ...['0', '65536', 'http'].map((port): [string, object, string] => [
    `portforward?ports=${port}`,
    socket(),
    `400 unable to parse "${port}" as a port`,
  ]),
])('request %# gets its answer', (url, headers, answer) => {
  const agreed = negotiate(request(url, headers));
  expect(
    'code' in agreed ? `${agreed.code} ${agreed.text}` : agreed.response.trim().split('\r\n').slice(3).join(' '),
  ).toBe(answer);
});

test.each([
  ['exec?stdin=1', 'websocket', true, false],
  ['exec', 'h2c', false, false],
  ['log', 'SPDY/3.1', false, false],
  ['proxy?a=b', 'websocket', false, true],
  ['proxy/a', 'H2C', false, false],
  ['proxy/a', undefined, false, false],
])('%s with the upgrade %s is a session: %s, is passed on: %s', (url, upgrade, isSession, isProxied) => {
  expect([asksForSession(request(url, { upgrade })), asksForProxiedUpgrade(request(url, { upgrade }))]).toEqual([
    isSession,
    isProxied,
  ]);
});
