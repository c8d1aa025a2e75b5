// Tests what the picture of a request says, and what gives way in a small room.
import { expect, test } from 'vitest';
import {
  madeUpCall,
  madeUpCause,
  madeUpPath,
  madeUpPod,
  madeUpService,
} from '../../testing/explanations/made-up-paths.ts';
import { paintClientOnly, paintRequest, type RequestRoom } from './paint-request.ts';
import { requestFile } from './request-file.ts';
import type { Call, PathPlace, RequestPath } from './request-types.ts';
import { auditPath, wideMeasure } from './testing.ts';

const ROOM = { width: 510, height: 480, measure: wideMeasure };
const paint = (path: RequestPath, place?: PathPlace, room: Partial<RequestRoom> = {}) =>
  paintRequest(path, place, { ...ROOM, ...room });
const textsOf = (...given: Parameters<typeof paint>) => paint(...given).texts.map(({ text }) => text);
const single = (more: Partial<Call>, rest: Partial<RequestPath> = {}) => madeUpPath([madeUpCall('web', more)], rest);
const tiers = (...names: string[]) =>
  names.map((name, index) => madeUpCall(name, { parent: index === 0 ? undefined : index - 1 }));
const refusing = madeUpCall('db', {
  parent: 1,
  port: { number: 3000, isOpen: false, listening: ['8080'], isAssumed: false },
  answer: { kind: 'refused' },
});
const closed = madeUpPath([...tiers('web', 'api'), refusing], {
  failure: { call: 2, station: 'port', cause: madeUpCause('3000 closed') },
});

test('runs downwards, and from 800 px to the right', () => {
  const isBelow = (width: number): boolean => {
    const [sender, service] = ['sender', 'service 0'].map(
      (name) => paint(single({}), undefined, { width }).parts.find(({ id }) => id === name)?.box,
    );
    return (service?.y ?? 0) > (sender?.y ?? 0);
  };
  expect([isBelow(799), isBelow(800)]).toEqual([true, false]);
});

test('a low room keeps the client and the cross, and makes chips of earlier connections', () => {
  const low = { width: 500, height: 270 };
  const { parts, height } = paint(closed, undefined, low);
  expect([height, parts.slice(0, 3).map(({ id }) => id)]).toEqual([270, ['client', 'chip 0', 'chip 1']]);
  expect(textsOf(closed, undefined, low)).toEqual(
    expect.arrayContaining(['3000 closed', 'listens on 8080', 'db: refused']),
  );
  expect(textsOf(closed, { call: 0 }, low)).toContain('db: 3000 closed');
});

test('draws four connections at most, and has all as text', () => {
  const { parts, lines } = paint(madeUpPath(tiers('a', 'b', 'c', 'd', 'e', 'f')), { call: 4 }, { height: 2000 });
  expect(parts.flatMap(({ id }) => /^service (\d)/.exec(id)?.[1] ?? [])).toEqual(['1', '2', '3', '4']);
  expect(lines.at(-1)).toMatch(/^From e-0 to f\. .* Result: 200 OK\.$/);
});

test('of several calls it follows the failed one, and leads to the next', () => {
  const path = madeUpPath([...tiers('web', 'cache'), { ...refusing, parent: 0 }, madeUpCall('mail', { parent: 0 })]);
  expect(textsOf(path)).toEqual(expect.arrayContaining(['+2 calls', 'db: refused']));
  expect(paint(path).parts.find(({ id }) => id === 'branch 2')?.action).toEqual({ kind: 'follow', place: { call: 3 } });
});

test('further nodes share a lane, and further pods fold by their reason', () => {
  const ready = [3, 4, 5, 6, 7].map((index) => madeUpPod(`web-${index}`, `node-${index}`, { role: 'candidate' }));
  const pods = [
    ...ready,
    madeUpPod('web-8', 'node-9', { role: 'skipped', reason: 'not ready' }),
    madeUpPod('web-9', 'node-9'),
  ];
  expect(textsOf(single({ pods }))).toEqual(
    expect.arrayContaining(['node-1', 'node-9', 'other nodes', '+4 ready', '+1 not ready', 'web-9']),
  );
});

test('pods of another workload are not folded into the count of the first', () => {
  const pods = [madeUpPod('web-1', 'node-2'), madeUpPod('canary-1', 'node-2', { role: 'candidate' })];
  expect(textsOf(single({ pods }))).toContain('canary: 1 ready');
});

test('a folded connection names the pods of another workload', () => {
  const pods = [
    madeUpPod('web-1', 'node-2'),
    ...['web-2', 'canary-1'].map((name) => madeUpPod(name, 'node-2', { role: 'candidate' })),
  ];
  const path = madeUpPath([madeUpCall('web', { pods }), madeUpCall('db', { parent: 0 })]);
  expect(textsOf(path, { call: 1 })).toEqual(expect.arrayContaining(['web-1 +1', 'canary: 1 ready']));
});

test('many workloads on one node each keep their own count', () => {
  const others = ['a-1', 'b-1', 'c-1', 'd-1', 'd-2'].map((name) => madeUpPod(name, 'node-2', { role: 'candidate' }));
  const texts = textsOf(single({ pods: [madeUpPod('web-1', 'node-2'), ...others] }));
  expect(texts).toEqual(expect.arrayContaining(['a: 1 ready', 'b: 1 ready', '1 × c', '2 × d']));
});

test('a shortened name of a pod shows that something is left out', () => {
  expect(textsOf(single({ pods: [madeUpPod('web-7d9f8c6b5-x2kqp', 'node-2')] }))).toContain('web-…-x2kqp');
});

test('a packet does not pass through a headless Service', () => {
  const lookup = {
    asked: 'web',
    tries: [],
    addresses: ['10.244.2.18'],
    record: { kind: 'headless', service: 'services/shop/web' },
  } as const;
  const texts = textsOf(single({ lookup, service: undefined }), undefined, { width: 1000 });
  expect([texts.includes('Service web'), texts.includes('DNS (headless): 10.244.2.18')]).toEqual([false, true]);
});

test('a drop by a policy is failing, and the pod behind it receives nothing', () => {
  const ingress = { policies: ['networkpolicies/shop/web'], result: 'dropped', admits: 'only from app=api' } as const;
  const path = single(
    { ingress, answer: { kind: 'silent' } },
    { failure: { call: 0, station: 'ingress', cause: madeUpCause('dropped', { blames: 'policy' }) } },
  );
  expect(auditPath(path)).toEqual({ faults: [], receivers: [], cross: { call: 0, station: 'ingress' } });
  expect(paint(path).markup).not.toMatch(/k[sf]-warn/);
});

test('a request that finds no way in has its cross outside the nodes', () => {
  const failure = { call: 0, station: 'entry', cause: madeUpCause('only inside') } as const;
  const path = single(
    { service: madeUpService('web', '', { node: undefined }) },
    { client: { kind: 'browser', text: 'web' }, failure },
  );
  expect(paint(path)).toMatchObject({ crosses: ['entry 0'], receivers: [] });
});

test('what is assumed is never green', () => {
  const path = madeUpPath([
    madeUpCall('web', { answer: { kind: 'assumed', status: '200 OK' } }),
    madeUpCall('db', { parent: 0, assumedFrom: 'DB_HOST' }),
  ]);
  expect(textsOf(path)).toEqual(expect.arrayContaining(['≈ 200 OK', '≈ named in DB_HOST', 'db: ≈ answered']));
  expect(textsOf(path).filter((text) => /assumed/i.test(text))).toEqual(['Assumed: how the program of web behaves']);
  expect(paint(path).markup).not.toMatch(/k[sf]-ok/);
  expect(paint(path).receivers).toEqual(['pods/shop/web-0']);
});

test('a crossing opens to its route', () => {
  const path = single({
    crossing: { from: 'node-1', to: 'node-2', kind: 'route', means: '10.244.2.0/24 via 10.0.1.2' },
  });
  const place = { call: 0, station: 'crossing' } as const;
  expect(paint(path).parts.find(({ id }) => id === 'crossing 0')?.action).toEqual({ kind: 'follow', place });
  expect(textsOf(path, place)).toContain('10.244.2.0/24 via 10.0.1.2');
});

test('weights are shares', () => {
  const backends = [
    { service: 'old', weight: 3, isChosen: true },
    { service: 'new', weight: 1, isChosen: false },
  ];
  const path = single({ route: { object: 'httproutes/shop/web', isMatched: true, host: '', path: '/', backends } });
  expect(textsOf(path)).toEqual(expect.arrayContaining(['75% → Service old', '25% → Service new']));
});

test('the bead runs only during Play, and brings back no answer that never came', () => {
  const hasBead = (place: PathPlace, isPlaying: boolean) =>
    paint(single({ answer: { kind: 'silent' } }), place, { isPlaying }).markup.includes('kl-packet');
  expect([
    hasBead({ call: 0 }, true),
    hasBead({ call: 0 }, false),
    hasBead({ call: 0, station: 'answer' }, true),
  ]).toEqual([true, false, false]);
});

test('a drill shows nothing of the path', () => {
  expect(JSON.stringify(paintClientOnly(closed, ROOM))).not.toMatch(/closed|db-0|node-/);
});

test('a file has the cause, and the words of the user stay text', () => {
  const file = requestFile({ ...closed, client: { kind: 'command', text: '<script>' } });
  expect([file.includes('The cause is: 3000 closed.'), file.includes('<script')]).toEqual([true, false]);
});

test('a closed Service has its whole name if the row has room', () => {
  const service = madeUpService('ingress-nginx-controller', 'node-1');
  const path = madeUpPath([madeUpCall('ingress', { service }), madeUpCall('web', { parent: 0 })]);
  expect(textsOf(path, { call: 1 }, { width: 1200 })).toContain('ingress-nginx-controller');
});
