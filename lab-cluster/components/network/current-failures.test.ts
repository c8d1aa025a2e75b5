// Tests which failed requests are still current. Each list of requests is oldest first.
import { expect, test } from 'vitest';
import { loggedRequest, type ShortRequest } from '../../testing/fixtures/logged-request.ts';
import { currentFailures } from './current-failures.ts';

const good: ShortRequest = { from: 'shop', asked: 'stock', address: '10.96.0.7' };
const lost: ShortRequest = { ...good, loss: { type: 'lost' } };
const unresolved: ShortRequest = { ...good, address: '', port: 0, loss: { type: 'unknownName', name: 'stock' } };
const viaRule = (path: string, status: number): ShortRequest => ({
  address: '198.51.100.1',
  pod: 'default/proxy',
  status,
  choice: { route: { kind: 'Ingress', key: 'default/door' }, match: { path } },
});
const local: ShortRequest = { from: 'shop', address: '127.0.0.1', via: 'localhost' };
const refusedLocally: ShortRequest = {
  ...local,
  loss: { type: 'podClosed', pod: 'default/shop', uid: 'shop', port: 80 },
};

function failuresIn(requests: readonly ShortRequest[]): ReturnType<typeof currentFailures> {
  return currentFailures(requests.map((request, startUs) => loggedRequest({ ...request, startUs })).reverse());
}

test.each<[string, readonly ShortRequest[], readonly number[]]>([
  ['a failure after a good call is current', [good, lost], [1]],
  ['a good call ends the failure of its connection', [lost, good], []],
  ['of repeated failures, only the newest counts', [lost, lost], [1]],
  ['a good call to another port does not end it', [lost, { ...good, port: 81 }], [0]],
  ['a good call of another pod does not end it', [lost, { ...good, from: 'till' }], [0]],
  ['another pod behind the same name ends it', [lost, { ...good, address: '10.244.1.9' }], []],
  ['a name that resolves ends the failed look-up, even if the connection fails', [unresolved, lost], [1]],
  ["a user's failed test does not hide the failure of the program", [lost, { ...lost, origin: 'user' }], [1, 0]],
  ["a user's good test from the same pod ends it", [lost, { ...good, origin: 'user' }], []],
  ['an attempt that was retried does not count', [{ ...lost, isReplaced: true }], []],
  ['a call that is only assumed does not count', [{ ...lost, origin: 'assumed' }], []],
  ['each rule of an Ingress has its own newest request', [viaRule('/api', 502), viaRule('/', 200)], [0]],
  ["a proxy's own call belongs to the request that it routes", [viaRule('/', 504), { ...lost, from: 'proxy' }], [0]],
  ['a call to localhost counts for its pod', [{ address: '10.96.0.8', status: 502, calls: [refusedLocally] }], [0, 0]],
])('%s', (_, requests, current) => {
  expect(failuresIn(requests).map(({ request }) => request.startUs)).toEqual(current);
});

test.each<[string, ShortRequest, object]>([
  [
    'the program has reached another target',
    { ...good, asked: 'till', address: '10.96.0.8' },
    { hasSenderMovedOn: true, hasTargetAnswered: false },
  ],
  [
    'a user has reached another target',
    { ...good, origin: 'user', asked: 'till', address: '10.96.0.8' },
    { hasSenderMovedOn: false },
  ],
  [
    'another pod has reached the target',
    { ...good, from: 'till' },
    { hasSenderMovedOn: false, hasTargetAnswered: true },
  ],
])('a failure says whether %s since', (_, later, facts) => {
  expect(failuresIn([lost, later])).toMatchObject([facts]);
});
