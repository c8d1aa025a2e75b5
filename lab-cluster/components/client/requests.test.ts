// Tests what the client, its informers and its recorders send, and what they do when the answer is a failure.
import { describe, expect, test } from 'vitest';
import { nodes } from '../../api/core/node/kind.ts';
import { pods } from '../../api/core/pod/kind.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Context, Exchange, Sim, Task } from '../../base/sim/sim.ts';
import { namesOf, plainPod } from '../../testing/fixtures/plain-objects.ts';
import type { Client } from './client.ts';
import { discoverKinds } from './discover-kinds.ts';
import { createEventRecorder, referenceTo } from './event-recorder.ts';
import { createInformerFactory } from './informer-factory.ts';
import { createInformer } from './informer.ts';
import { API_ADDRESS, createNetTransport } from './net-transport.ts';
import { type ClientOptions, createClient } from './rest-client.ts';
import { createSeriesRecorder } from './series-recorder.ts';

interface Answer {
  readonly code: number;
  readonly body: unknown;
}

const ctx: Context = { span: 0, background: false };
const pod = plainPod('a');
const PODS = '/api/v1/namespaces/default/pods';
const OK: Answer = { code: 200, body: { metadata: { resourceVersion: '7' }, items: [] } };
const failure = (code: number, reason = ''): Answer => ({ code, body: { code, reason, message: reason } });

/** A client, and a server that answers as the test says. Without an answer, the server closes the connection. */
function connected(
  answer: (request: ApiRequest, number: number) => Answer | undefined = () => OK,
  options: Partial<ClientOptions> = {},
) {
  const kernel = createKernel({ seed: 1 });
  const machine = kernel.machine('m', '10.0.0.1');
  const requests: (ApiRequest & { atSeconds: number })[] = [];
  const watches: Exchange[] = [];
  const serve = (exchange: Exchange): void => {
    const request = exchange.request as ApiRequest;
    const response = answer(request, requests.push({ ...request, atSeconds: kernel.nowUs / 1_000_000 }));
    if (response === undefined) exchange.end(ctx);
    else exchange.reply(response, ctx);
    if (request.query?.['watch'] === 'true') watches.push(exchange);
  };
  let own: Sim | undefined;
  kernel.start(machine, { name: 'server', run: (sim) => sim.net.listen(API_ADDRESS, serve) });
  kernel.start(machine, { name: 'client', run: (sim) => (own = sim) });
  kernel.runUntil(0);
  const sim = own as Sim;
  const client = createClient(sim, createNetTransport(sim), {
    name: 'tester',
    user: { name: 'ada', groups: [] },
    ...options,
  });
  const run = (seconds: number): void => {
    kernel.settle();
    kernel.runUntil(kernel.nowUs + seconds * 1_000_000);
  };
  const finish = <T>(task: Task<T>): T | undefined => {
    let result: T | undefined;
    sim.spawn(
      (function* () {
        result = yield* task;
      })(),
    );
    run(100);
    return result;
  };
  return { kernel, sim, client, requests, watches, run, finish };
}

describe('a client', () => {
  const background = { propagationPolicy: 'Background' } as const;

  test.each<[string, (client: Client) => Task<unknown>, string, string]>([
    ['create pods/default/a', (c) => c.create(ctx, pods, pod), 'POST', PODS],
    ['get nodes/n', (c) => c.get(ctx, nodes, 'default', 'n'), 'GET', '/api/v1/nodes/n'],
    ['list pods', (c) => c.list(ctx, pods), 'GET', '/api/v1/pods'],
    ['update pods/default/a', (c) => c.update(ctx, pods, pod), 'PUT', `${PODS}/a`],
    ['update pods/default/a/status', (c) => c.updateStatus(ctx, pods, pod), 'PUT', `${PODS}/a/status`],
    ['update pods/default/a/resize', (c) => c.updateSubresource(ctx, pods, pod, 'resize'), 'PUT', `${PODS}/a/resize`],
    ['get pods/default/a/scale', (c) => c.getScale(ctx, pods, 'default', 'a'), 'GET', `${PODS}/a/scale`],
    ['patch pods/default/a', (c) => c.patch(ctx, pods, 'default', 'a', {}, 'merge'), 'PATCH', `${PODS}/a`],
    [
      'patch pods/default/a/status',
      (c) => c.patch(ctx, pods, 'default', 'a', [], 'json', 'status'),
      'PATCH',
      `${PODS}/a/status`,
    ],
    ['apply pods/default/a', (c) => c.apply(ctx, pods, pod, { fieldManager: 'm' }), 'PATCH', `${PODS}/a`],
    [
      'apply pods/default/a/status',
      (c) => c.apply(ctx, pods, pod, { fieldManager: 'm', subresource: 'status' }),
      'PATCH',
      `${PODS}/a/status`,
    ],
    ['delete pods/default/a', (c) => c.delete(ctx, pods, 'default', 'a'), 'DELETE', `${PODS}/a`],
    [
      'create pods/default/a/binding',
      (c) => c.post(ctx, pods, 'default', 'a', 'binding', {}),
      'POST',
      `${PODS}/a/binding`,
    ],
    ['deletecollection pods/default/*', (c) => c.deleteCollection(ctx, pods, 'default', background), 'DELETE', PODS],
  ])('sends and traces %s', (step, call, method, path) => {
    const { kernel, client, requests, finish } = connected();
    expect(finish(call(client))).toEqual({ ok: true, value: OK.body });
    expect(requests).toMatchObject([{ method, path, user: { name: 'ada' }, ignoresWarnings: true }]);
    const [span] = kernel.trace.newestFirst();
    expect([`${span?.verb} ${span?.object}`, span?.end]).toMatchObject([step, { code: 200, revision: 7 }]);
  });

  test('sends options, and adds the kind that an object of a list lacks', () => {
    const { client, requests, finish } = connected(undefined, { userAgent: 'agent' });
    finish(client.list(ctx, pods, { labelSelector: 'a=b', fieldSelector: '', resourceVersion: '0' }));
    finish(client.list(ctx, pods, { labelSelector: '', fieldSelector: 'c=d' }));
    finish(client.delete(ctx, pods, 'default', 'a', background));
    finish(client.apply(ctx, pods, pod, { fieldManager: 'm' }));
    finish(client.update(ctx, pods, { ...pod, kind: '' as 'Pod' }));
    const headers = { 'user-agent': 'agent' };
    expect(requests.map(({ query, headers, body }) => ({ query, headers, body }))).toEqual([
      { headers, query: { labelSelector: 'a=b', resourceVersion: '0' } },
      { headers, query: { fieldSelector: 'c=d' } },
      { headers, body: { apiVersion: 'v1', kind: 'DeleteOptions', ...background } },
      {
        headers: { ...headers, 'content-type': 'application/apply-patch+yaml' },
        query: { fieldManager: 'm', force: 'true' },
        body: pod,
      },
      { headers, body: pod },
    ]);
  });

  test('returns the status of a failure, and one with the code 0 if the server does not answer', () => {
    const { kernel, client, finish } = connected((_, number) =>
      number === 1 ? failure(400, 'BadRequest') : undefined,
    );
    const get = () => finish(client.get(ctx, pods, 'default', 'a'));
    expect(get()).toEqual({ ok: false, status: failure(400, 'BadRequest').body });
    expect([...kernel.trace.newestFirst()][0]?.end).toMatchObject({ code: 400, facts: { message: 'BadRequest' } });
    expect(get()).toMatchObject({
      status: { code: 0, message: 'the API server did not answer: connection reset by peer' },
    });
    kernel.kill('server');
    expect(get()).toMatchObject({
      status: { reason: 'ServiceUnavailable', message: 'the API server did not answer: connection refused' },
    });
  });

  test('repeats a throttled request ten times, after the time that the server names', () => {
    const { client, requests, finish } = connected(() => ({ ...failure(429), headers: { 'retry-after': '2' } }));
    expect(finish(client.get(ctx, pods, 'default', 'a'))).toMatchObject({ status: { code: 429 } });
    expect(requests.map(({ atSeconds }) => Math.floor(atSeconds))).toEqual([0, 2, 4, 6, 8, 10, 12, 14, 16, 18, 20]);
  });

  test('keeps to its own rate', () => {
    const { sim, client, requests, run } = connected(undefined, { qps: 1, burst: 2 });
    for (let count = 0; count < 4; count++) sim.spawn(client.get(ctx, pods, 'default', 'a') as Task<never>);
    run(5);
    expect(requests.map(({ atSeconds }) => Math.floor(atSeconds))).toEqual([0, 0, 1, 2]);
  });

  test.each([
    ['v1', '/api/v1', undefined],
    ['apps/v1', '/apis/apps/v1', undefined],
    ['example.com/v1', '/apis/example.com/v1', true],
  ])('discovers the kinds of %s with their subresources', (apiVersion, path, isCustom) => {
    const resources = ['boats', 'boats/status', 'docks/scale'].map((name) => ({
      name,
      kind: 'Boat',
      namespaced: true,
    }));
    const { client, finish } = connected((request) =>
      request.path === path ? { code: 200, body: { resources } } : failure(500),
    );
    const found = finish(discoverKinds(client, ctx, apiVersion));
    const kinds = found?.ok ? found.value : [];
    expect(kinds.map((kind) => [kind.apiVersion, kind.plural, kind.subresources, kind.isCustom])).toEqual([
      [apiVersion, 'boats', ['status'], isCustom],
    ]);
  });

  test('discovers no kinds in an API version that is missing or malformed, and passes other failures on', () => {
    const { client, finish } = connected(({ path }) => failure(path.endsWith('v1') ? 404 : 500));
    expect(['a/v1', '../v2', 'a/v2'].map((version) => finish(discoverKinds(client, ctx, version)))).toEqual([
      { ok: true, value: [] },
      { ok: true, value: [] },
      { ok: false, status: failure(500).body },
    ]);
  });
});

describe('an informer', () => {
  const version = (name: string, resourceVersion: string) => plainPod(name, { metadata: { resourceVersion } });
  const asked = (requests: readonly ApiRequest[]): string[] =>
    requests.map(({ query = {} }) => `${query['watch'] ? 'watch' : 'list'} ${query['resourceVersion'] ?? 'newest'}`);

  function watching(...answer: Parameters<typeof connected>) {
    const parts = connected(...answer);
    const informer = createInformer(parts.sim, parts.client, pods);
    const seen: string[] = [];
    const note = (what: string) => (object: typeof pod) =>
      seen.push(`${what} ${object.metadata.name}${object.metadata.resourceVersion}`);
    informer.handle({ add: note('add'), update: note('update'), delete: note('delete') });
    informer.start();
    informer.start();
    parts.run(2);
    return { ...parts, informer, seen };
  }

  test('resumes a watch that the server ends from the last event or bookmark', () => {
    const { requests, watches, run, seen } = watching();
    watches[0]?.send({ type: 'ADDED', object: version('a', '8') }, ctx);
    watches[0]?.send({ type: 'DELETED', object: version('a', '9') }, ctx);
    watches[0]?.send({ type: 'DELETED', object: version('unknown', '10') }, ctx);
    watches[0]?.send({ type: 'BOOKMARK', object: version('', '12') }, ctx);
    watches[0]?.end(ctx);
    run(0.1);
    expect([asked(requests), seen]).toEqual([
      ['list 0', 'watch 7', 'watch 12'],
      ['add a8', 'delete a9'],
    ]);
  });

  test('lists again after an error in its watch, and reports only the differences', () => {
    let items = [version('same', '1'), version('changed', '2'), version('gone', '3')];
    const { requests, watches, run, seen, informer } = watching(() => ({
      code: 200,
      body: { metadata: { resourceVersion: '7' }, items },
    }));
    items = [version('same', '1'), version('changed', '4'), { ...version('new', '5'), kind: '' as 'Pod' }];
    watches[0]?.send({ type: 'ERROR', object: { code: 410 } }, ctx);
    run(2);
    expect(asked(requests)).toEqual(['list 0', 'watch 7', 'list newest', 'watch 7']);
    expect(seen.slice(3)).toEqual(['update changed4', 'add new5', 'delete gone3']);
    expect([informer.get('default/new')?.kind, watches[0]?.open]).toEqual(['Pod', false]);
    const late: (typeof pod)[] = [];
    informer.handle({ add: (object) => late.push(object) });
    expect(namesOf(late)).toEqual(['same', 'changed', 'new']);
    informer.clear(ctx);
    expect(informer.size).toBe(0);
  });

  test.each([
    ['lists fail', () => failure(500)],
    ['watches are rejected', ({ query }: ApiRequest) => (query?.['watch'] ? failure(403) : OK)],
  ])('waits longer each time while its %s, up to a minute, and then lets the cluster be idle', (_, answer) => {
    const { kernel, requests, run } = watching(answer);
    expect(kernel.idle).toBe(false);
    run(600);
    const lists = requests.filter(({ query }) => !query?.['watch']).map(({ atSeconds }) => atSeconds);
    const factors = [0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 30, 30, 30].map(
      (least, at) => ((lists[at + 1] ?? 0) - (lists[at] ?? 0)) / least,
    );
    expect(factors.map(Math.floor)).toEqual([1, 1, 1, 1, 1, 1, 1, 1, 1]);
    expect(kernel.idle).toBe(true);
  });

  test('closes its watch and asks no more after it was stopped', () => {
    const { requests, watches, run, informer } = watching();
    informer.stop();
    run(100);
    expect([asked(requests), watches[0]?.open]).toEqual([['list 0', 'watch 7'], false]);
  });

  test('is shared by all callers with the same kind and selectors', () => {
    const { sim, client, requests, finish } = connected();
    const factory = createInformerFactory(sim, client);
    const options = [undefined, {}, { namespace: 'a' }, { namespace: 'a' }, { labelSelector: 'a' }, undefined];
    const informers = options.map((each) => factory.informer(pods, each));
    expect(informers.map((informer) => informers.indexOf(informer))).toEqual([0, 0, 2, 2, 4, 0]);
    factory.startAll();
    finish(factory.waitForSync());
    expect([informers.every(({ synced }) => synced), requests.length]).toEqual([true, 6]);
  });
});

describe('a recorder of events', () => {
  const methodsOf = (requests: readonly ApiRequest[]): string => requests.map(({ method }) => method).join(' ');

  test.each([
    ['counts a repeat with a patch', () => OK, 'POST PATCH'],
    [
      'creates an event again that has expired',
      ({ method }: ApiRequest) => (method === 'PATCH' ? failure(404, 'NotFound') : OK),
      'POST PATCH POST',
    ],
    ['drops what the server rejects', () => failure(403), 'POST PATCH'],
    [
      'tries twelve times if the server does not answer',
      () => undefined,
      `${'POST '.repeat(12)}${'PATCH '.repeat(12)}`.trim(),
    ],
  ])('%s', (_, answer, methods) => {
    const { sim, client, requests, run } = connected(answer);
    const recorder = createEventRecorder(sim, client, { component: 'tester' });
    for (let count = 0; count < 2; count++) recorder.event(ctx, pod, 'Normal', 'Tested', 'hello');
    run(2000);
    expect(methodsOf(requests)).toBe(methods);
  });

  test('writes an event about a node into the namespace default, with its host', () => {
    const { sim, client, requests, run } = connected();
    const node = { kind: 'Node', metadata: { name: 'n' } };
    createEventRecorder(sim, client, { component: 'kubelet', host: 'n' }).event(
      ctx,
      node,
      'Warning',
      'Tested',
      'hello',
      {
        fieldPath: 'spec',
      },
    );
    run(1);
    expect(requests[0]?.path).toBe('/api/v1/namespaces/default/events');
    const { involvedObject, source, reportingInstance } = (requests[0]?.body ?? {}) as Record<string, unknown>;
    expect([involvedObject, source, reportingInstance]).toStrictEqual([
      { kind: 'Node', name: 'n', fieldPath: 'spec' },
      { component: 'kubelet', host: 'n' },
      'n',
    ]);
  });

  test('refers to an object with all that is known of it', () => {
    const whole = { kind: 'Pod', namespace: 'default', name: 'a', uid: 'a', apiVersion: 'v1', resourceVersion: '1' };
    const { resourceVersion: _, ...metadata } = pod.metadata;
    const { resourceVersion: __, ...unversioned } = whole;
    expect([
      referenceTo(pod),
      referenceTo(pod, { fieldPath: 'spec' }),
      referenceTo({ ...pod, metadata }),
    ]).toStrictEqual([whole, { ...whole, fieldPath: 'spec' }, unversioned]);
  });

  const facts = { type: 'Normal', reason: 'Tested', action: 'Testing', note: 'x'.repeat(1025) } as const;

  test('writes the count of a series at its second event, every half hour and at its end', () => {
    const { sim, client, requests, run } = connected();
    const recorder = createSeriesRecorder(sim, client, 'tester');
    for (let count = 0; count < 8; count++) {
      recorder.event(ctx, pod, facts);
      run(290);
    }
    run(3600);
    recorder.event(ctx, pod, facts);
    run(3600);
    const written = requests.map(({ atSeconds, body }) => {
      const { series, note } = body as { series?: { count: number }; note?: string };
      return `${Math.floor(atSeconds)} s: ${series?.count ?? `new with ${note?.length} characters`}`;
    });
    expect(written).toEqual([
      '0 s: new with 1024 characters',
      '290 s: 2',
      '1800 s: 7',
      '2520 s: 8',
      '5920 s: new with 1024 characters',
    ]);
  });

  test.each([
    ['drops a series that the server rejects', () => failure(403), 'POST PATCH'],
    [
      'tries a series twelve times if the server does not answer',
      () => undefined,
      `${'POST '.repeat(12)}${'PATCH '.repeat(12)}`.trim(),
    ],
  ])('%s', (_, answer, methods) => {
    const { sim, client, requests, run } = connected(answer);
    const recorder = createSeriesRecorder(sim, client, 'tester');
    for (let count = 0; count < 2; count++) recorder.event(ctx, pod, facts);
    run(2000);
    expect(methodsOf(requests).slice(0, methods.length)).toBe(methods);
    expect(requests.filter(({ method }) => method === 'POST')).toHaveLength(methods.split('POST').length - 1);
  });
});
