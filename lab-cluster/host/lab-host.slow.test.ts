// Tests a cluster that is controlled with messages: its methods, its speed, its pauses and its date.
import { describe, expect, test } from 'vitest';
import type { ApiResponse, Episode, KubeObject, ObjectList, PacketWalk } from '../index.ts';
import { definitionManifest, DEFINITIONS } from '../testing/fixtures/definitions.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { deploymentManifest, serviceManifest } from '../testing/fixtures/manifests.ts';
import { methods } from './methods/registry.ts';

async function startedLab(paused = false): Promise<HostedLab> {
  const lab = new HostedLab();
  const state = await lab.call('start', { seed: 1, paused }, 1);
  expect(state.phase).toBe('running');
  return lab;
}

const apply = (lab: HostedLab, path: string, body: unknown, waitMs: number): Promise<ApiResponse> =>
  lab.call('api', { method: 'POST', path, headers: { 'user-agent': 'kubectl' }, body }, waitMs);

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const SERVICES = '/api/v1/namespaces/default/services';

describe('a cluster controlled with messages', () => {
  test('runs three pods of a Deployment within a few real seconds at ×1', async () => {
    const lab = await startedLab();
    expect((await apply(lab, DEPLOYMENTS, deploymentManifest('web', 3), 100)).code).toBe(201);
    await lab.platform.advance(200);
    const early = (await lab.call('api', { method: 'GET', path: '/api/v1/namespaces/default/pods' }))
      .body as ObjectList;
    expect(early.items).toHaveLength(3);
    expect((await lab.call('picture', { cursor: { at: 'live' } })).loops[0]?.actual).toBe(0);
    await lab.platform.advance(6_000);
    const picture = await lab.call('picture', { cursor: { at: 'live' } });
    expect(picture.loops[0]).toMatchObject({ name: 'web', desired: 3, actual: 3 });
    expect(picture.pods.filter(({ namespace }) => namespace === 'default').map((pod) => pod.status)).toEqual([
      'Running',
      'Running',
      'Running',
    ]);
  });

  test('has no timer while paused, answers reads, and lists writes as waiting', async () => {
    const lab = await startedLab(true);
    const before = lab.state.timeUs;
    expect(lab.platform.timers).toEqual([]);
    await lab.platform.advance(60_000);
    expect((await lab.call('api', { method: 'GET', path: '/api/v1/nodes' })).code).toBe(200);
    await expect(apply(lab, DEPLOYMENTS, deploymentManifest('web', 1), 1_000)).rejects.toThrow('was not answered');
    expect(lab.state.waiting).toEqual([`POST ${DEPLOYMENTS} from kubectl`]);
    expect(lab.platform.timers).toEqual([]);
    await lab.call('resume', null, 2_000);
    expect(lab.state.waiting).toEqual([]);
    expect(lab.state.timeUs).toBeGreaterThan(before);
  });

  test('stays paused after a step of one event and after a skip of ten seconds', async () => {
    const lab = await startedLab(true);
    const before = lab.state.timeUs;
    const stepped = await lab.call('step', null);
    expect(stepped.timeUs).toBeGreaterThanOrEqual(before);
    const skipped = await lab.call('skip', { ms: 10_000 }, 10);
    expect(skipped.timeUs).toBe(stepped.timeUs + 10_000_000);
    expect(skipped.paused).toBe(true);
    expect(lab.platform.timers).toEqual([]);
  });

  test('a pause ends a skip early', async () => {
    const lab = await startedLab();
    lab.platform.tickMs = 1;
    await expect(lab.call('skip', { ms: 80_000_000 })).rejects.toThrow('was not answered');
    const paused = await lab.call('pause', null);
    expect(paused.paused).toBe(true);
    expect(lab.platform.timers).toEqual([]);
    await lab.platform.advance(5_000);
    expect((await lab.call('step', null)).timeUs).toBeLessThan(80_000_000_000);
    expect(lab.platform.timers).toEqual([]);
  });

  test('sends one whole picture to a follower, then only changes', async () => {
    const lab = await startedLab();
    await lab.call('follow', { on: true }, 10);
    expect(lab.deltas[0]?.reset).toBe(true);
    expect(lab.deltas[0]?.nodes).toHaveLength(3);
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 2), 8_000);
    expect(lab.deltas.slice(1).every((delta) => !delta.reset)).toBe(true);
    const pods = lab.deltas.flatMap((delta) => delta.pods ?? []).filter(({ namespace }) => namespace === 'default');
    const seen = new Set(pods.map((pod) => pod.name));
    expect(seen.size).toBe(2);
  });

  test('sends the objects that exist to a new watch, then their changes', async () => {
    const lab = await startedLab();
    const watch = 7;
    await lab.call('watch', { watch, path: '/api/v1/namespaces/default/pods' }, 10);
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 2), 8_000);
    const frames = lab.messages.flatMap((message) =>
      'event' in message && message.event === 'watch' && message.watch === watch ? message.frames : [],
    );
    expect(frames.filter((frame) => frame.type === 'ADDED')).toHaveLength(2);
    expect(frames.some((frame) => frame.type === 'MODIFIED')).toBe(true);
    await expect(lab.call('watch', { watch: 8, path: '/api/v1/nothing' })).rejects.toThrow('cannot watch');
  });

  test('a client that falls behind gets no updates until it confirms, and then only the newest objects', async () => {
    const lab = await startedLab();
    const confirm = () =>
      lab.call('confirmEvents', { count: lab.messages.filter((message) => 'event' in message).length }, 200);
    await lab.call('watch', { watch: 7, path: '/api/v1/namespaces/default/pods' }, 10);
    await lab.call('follow', { on: true }, 10);
    await confirm();
    for (let speed = 20; speed > 0; speed--) await lab.call('speed', { speed });
    const { length } = lab.deltas;
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 2), 8_000);
    expect([lab.events('watch'), lab.deltas.slice(length)]).toEqual([[], []]);
    await confirm();
    const running = { type: 'ADDED', object: { status: { phase: 'Running' } } };
    expect(lab.events('watch')).toMatchObject([{ frames: [running, running] }]);
    expect(lab.deltas[length]?.pods?.filter(({ namespace }) => namespace === 'default')).toHaveLength(2);
  });

  test('watches a custom resource, names its objects, and survives a rewind to before its definition', async () => {
    const lab = await startedLab();
    const { timeUs } = await lab.call('skip', { ms: 1000 }, 10);
    await apply(lab, DEFINITIONS, definitionManifest('Boat'), 2_000);
    const watch = 7;
    await lab.call('watch', { watch, path: '/apis/harbor.example/v1/boats' }, 10);
    const boat = { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name: 'ada' } };
    await apply(lab, '/apis/harbor.example/v1/namespaces/default/boats', boat, 1_000);
    const sent = lab.messages.flatMap((message) => ('event' in message && message.event === 'watch' ? [message] : []));
    expect(sent).toMatchObject([{ watch, frames: [{ type: 'ADDED', object: boat }] }]);
    expect(await lab.call('episodes', { limit: 1 })).toMatchObject([{ title: expect.stringMatching(/ Boat ada$/) }]);
    expect(await lab.call('rewind', { timeUs: timeUs - 1 }, 5_000)).toMatchObject({ phase: 'running' });
  });

  test('the causes of a running pod lead back to the input of the user', async () => {
    const lab = await startedLab();
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 1), 8_000);
    const [newest] = await lab.call('episodes', { limit: 1 });
    const episode: Episode = await lab.call('episode', { root: newest?.root ?? 0 });
    const running = episode.spans.find(
      (span) =>
        span.kind === 'request' &&
        span.component.startsWith('kubelet/') &&
        span.object.endsWith('/status') &&
        span.startUs > episode.startUs + 1_000_000,
    );
    let step = running;
    const path: string[] = [];
    while (step !== undefined && path.length < 50) {
      path.push(step.component);
      const { cause } = step;
      step = episode.spans.find((span) => span.id === cause);
    }
    expect(path.at(-1)).toBe('outside');
    for (const component of [
      'kubectl',
      'kube-apiserver',
      'etcd-0',
      'deployment-controller',
      'replicaset-controller',
      'kube-scheduler',
    ])
      expect(path).toContain(component);
  });

  test('a pod answers a packet to its Service, and a rewind removes the Service', async () => {
    const lab = await startedLab();
    const before = lab.state.timeUs;
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 2), 8_000);
    await apply(lab, SERVICES, serviceManifest('web', 'LoadBalancer'), 8_000);
    const walk: PacketWalk = await lab.call('packet', { service: 'default/web' }, 200);
    expect(walk.outcome).toBe('answered');
    const back = await lab.call('rewind', { timeUs: before });
    expect(back.timeUs).toBe(before);
    const gone = await lab.call('api', { method: 'GET', path: `${SERVICES}/web` });
    expect(gone.code).toBe(404);
  });

  test('kills and restarts a component, and rejects invalid parameters with a message', async () => {
    const lab = await startedLab();
    const before = lab.state;
    const { newest } = await lab.call('kill', { process: 'kube-scheduler' });
    expect(lab.state).toMatchObject({ newest, revision: before.revision });
    expect(newest).toBeGreaterThan(before.newest);
    const down = (await lab.call('picture', { cursor: { at: 'live' } })).components.find(
      ({ name }) => name === 'kube-scheduler',
    );
    expect(down?.up).toBe(false);
    await lab.call('restart', { process: 'kube-scheduler' });
    await expect(lab.call('kill', { process: 'absent' })).rejects.toThrow('no running process is named absent');
    await expect(lab.call('speed', { speed: 5000 })).rejects.toThrow('speed must be between');
    await expect(lab.call('skip', { ms: -1 })).rejects.toThrow('skip: ms must be between 0 and 86,400,000, not -1');
  });

  test('switches a machine off and on, and rejects one that is not a node', async () => {
    const lab = await startedLab();
    expect(await lab.call('changeMachine', { machine: 'node-1', part: 'power' })).toEqual({ change: 'switchOff' });
    const { components } = await lab.call('picture', { cursor: { at: 'live' } });
    expect(components.filter(({ host, up }) => host === 'node-1' && up)).toEqual([]);
    expect(await lab.call('changeMachine', { machine: 'node-1', part: 'power' })).toEqual({ change: 'switchOn' });
    await expect(lab.call('changeMachine', { machine: 'laptop', part: 'power' })).rejects.toThrow(
      'no node is named laptop',
    );
  });

  test('answers every invalid request with an error message, and keeps running', async () => {
    const lab = await startedLab(true);
    const junk = [
      null,
      undefined,
      5,
      'text',
      [],
      {},
      true,
      { path: 7, process: {}, timeUs: Number.NaN, cursor: { at: 'past' }, service: [] },
    ];
    const demanding = methods.filter(({ params }) => Object.values(params).some(({ holds }) => !holds(undefined)));
    expect(demanding.length).toBeGreaterThan(12);
    const unknown = ['', 'toString', 'constructor', '__proto__', 'hasOwnProperty'];
    for (const method of [...demanding.map(({ name }) => name), ...unknown])
      for (const params of junk)
        expect(await lab.raw({ id: 1000, method, params }), method).toMatch(/must be|unknown method/);
    for (const request of [null, undefined, 5, 'text', [], {}, { id: 'a', method: 'pause' }])
      expect(await lab.raw(request)).toMatch(/a request is an object|id must be a whole number/);
    expect(await lab.call('pause', null)).toMatchObject({ phase: 'running', waiting: [], failure: '' });
    for (const path of ['/version', '/api', '/api/v1', '/', ''])
      await expect(lab.call('watch', { watch: 8, path })).rejects.toThrow(/cannot watch/);
    await lab.call('rewind', { timeUs: lab.state.timeUs });
  });

  test('does not start with invalid numbers', async () => {
    const lab = new HostedLab();
    for (const [options, words] of [
      [{ seed: Number.NaN }, 'seed must be a whole number, not NaN'],
      [{ workers: 0 }, 'workers must be a whole number from 1 to 5000, not 0'],
      [{ workers: 1e9 }, 'workers must be'],
      [{ speed: 0 }, 'speed must be between 0.01 and 1000 or max, not 0'],
    ] as const)
      await expect(lab.call('start', options, 1)).rejects.toThrow(words);
    await expect(lab.call('pause', null)).rejects.toThrow('start one first');
    expect((await lab.call('start', { seed: 1 }, 1)).phase).toBe('running');
  });

  test('a rewind or a new start rejects pending requests with the reason', async () => {
    const lab = await startedLab(true);
    const write = { method: 'POST', path: DEPLOYMENTS, body: deploymentManifest('web', 1) } as const;
    const rewound = [lab.send('api', write), lab.send('api', { ...write, body: deploymentManifest('other', 1) })];
    await lab.call('rewind', { timeUs: 1_000_000 });
    for (const answer of rewound)
      await expect(answer).rejects.toThrow('the cluster was rewound before the answer came');
    expect(lab.state.waiting).toEqual([]);
    const waiting = lab.send('api', write);
    const skipping = lab.send('skip', { ms: 60_000 });
    const first = lab.send('start', { seed: 1, paused: true });
    const second = lab.send('start', { seed: 2, paused: true });
    await lab.platform.advance(1);
    await expect(waiting).rejects.toThrow('another cluster was started before the answer came');
    for (const answer of [skipping, first, second]) expect((await answer).phase).not.toBe('failed');
    expect(lab.state).toMatchObject({ phase: 'running', paused: true });
  });

  test('limits requested instants to the time between the start and the present', async () => {
    const lab = await startedLab(true);
    const { timeUs } = lab.state;
    expect((await lab.call('picture', { cursor: { at: 'past', timeUs: 1e15 } })).timeUs).toBe(timeUs);
    expect((await lab.call('picture', { cursor: { at: 'past', timeUs: -1 } })).timeUs).toBe(0);
    expect((await lab.call('rewind', { timeUs: 1e15 })).timeUs).toBe(timeUs);
    expect((await lab.call('rewind', { timeUs: -1 })).timeUs).toBe(0);
  });
});

describe('a cluster whose date follows the real one', () => {
  const HOUR_MS = 3_600_000;
  const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

  async function startedWithRealDate(): Promise<HostedLab> {
    const lab = new HostedLab();
    await lab.call('start', { seed: 1, timeOfDay: true }, 1);
    return lab;
  }

  /** The difference between the creation time of a new object and the real time, in seconds. */
  async function secondsOff(lab: HostedLab, name: string): Promise<number> {
    const { body } = await apply(lab, CONFIG_MAPS, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }, 100);
    return Math.abs(Date.parse((body as KubeObject).metadata.creationTimestamp ?? '') - lab.platform.dateMs()) / 1000;
  }

  /** The rows that `kubectl get` prints. */
  async function rows(lab: HostedLab, path: string): Promise<readonly (readonly unknown[])[]> {
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    const { body } = await lab.call('api', { method: 'GET', path, headers }, 100);
    return (body as unknown as { readonly rows: readonly { readonly cells: readonly unknown[] }[] }).rows.map(
      ({ cells }) => cells,
    );
  }

  test.each([
    [
      'a pause of an hour',
      '60m',
      async (lab: HostedLab) => {
        await lab.call('pause', null);
        await lab.platform.advance(HOUR_MS);
        await lab.call('resume', null);
      },
    ],
    [
      'the computer slept for eight hours and its timers stood still',
      '8h',
      async (lab: HostedLab) => {
        lab.platform.sleptMs += 8 * HOUR_MS;
        await lab.platform.advance(100);
      },
    ],
    [
      'its timers fired eight hours late',
      '8h',
      async (lab: HostedLab) => {
        lab.platform.ms += 8 * HOUR_MS;
        await lab.platform.advance(100);
      },
    ],
  ])('has the correct date after %s, without simulating the missed time', async (_what, age, missTime) => {
    const lab = await startedWithRealDate();
    expect(await secondsOff(lab, 'before')).toBeLessThanOrEqual(2);
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 1), 10_000);
    const { timeUs } = lab.state;
    await missTime(lab);
    expect(await secondsOff(lab, 'after')).toBeLessThanOrEqual(2);
    await lab.platform.advance(20_000);
    expect(lab.state.timeUs - timeUs).toBeLessThan(60_000_000);
    expect(await rows(lab, '/api/v1/namespaces/default/pods')).toEqual([
      [expect.stringMatching(/^web-/), '1/1', 'Running', '0', age, ...Array(4).fill(expect.anything())],
    ]);
    for (const [name, status] of await rows(lab, '/api/v1/nodes')) expect([name, status]).toEqual([name, 'Ready']);
    // A rewind shows the same dates.
    const { traceHash, toUs } = await lab.call('timeline', {});
    const times = await lab.call('api', { method: 'GET', path: CONFIG_MAPS });
    await lab.call('pause', null);
    await lab.call('rewind', { timeUs: toUs });
    expect((await lab.call('timeline', {})).traceHash).toBe(traceHash);
    expect(await lab.call('api', { method: 'GET', path: CONFIG_MAPS })).toEqual(times);
  });

  test('runs ahead of the real date when faster than ×1, and the server prints ages by its own date', async () => {
    const lab = await startedWithRealDate();
    await lab.call('speed', { speed: 100 });
    await apply(lab, DEPLOYMENTS, deploymentManifest('web', 1), 3_000);
    await lab.call('speed', { speed: 1 });
    await lab.platform.advance(1_000);
    expect(lab.state.dateMs - lab.platform.dateMs()).toBeGreaterThan(200_000);
    const [pod] = await rows(lab, '/api/v1/namespaces/default/pods');
    expect(pod?.[4]).toMatch(/^[45]m/);
  });

  test('falls behind in slow motion and catches up at ×1', async () => {
    const lab = await startedWithRealDate();
    await lab.call('speed', { speed: 0.1 });
    await lab.platform.advance(60_000);
    expect(lab.platform.dateMs() - lab.state.dateMs).toBeGreaterThan(50_000);
    await lab.call('speed', { speed: 1 });
    expect(await secondsOff(lab, 'after')).toBeLessThanOrEqual(2);
  });
});
