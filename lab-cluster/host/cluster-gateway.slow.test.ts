// Tests requests of external clients to a cluster that runs, is paused, is rewound, or is saved to disk.
import { describe, expect, test } from 'vitest';
import type { ApiRequest, ObjectList } from '../index.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import type { RequestResult } from './gateway.ts';
import type { LabExtras } from './lab-extras.ts';
import { LabHost } from './lab-host.ts';
import type { Platform } from './pace.ts';
import type { LabMessage, LabMethod, LabMethods, LabState } from './protocol.ts';
import type { Saver } from './saver.ts';

/**
 * A platform whose real time stands still. `turn` runs the callbacks without a delay; callbacks with a delay never run.
 */
class FakePlatform implements Platform {
  dateMs(): number {
    return 0;
  }

  ms = 0;
  soon: (() => void)[] = [];
  later = 0;

  nowMs(): number {
    return this.ms;
  }

  after(ms: number, act: () => void): () => void {
    if (ms > 0) {
      this.later++;
      return () => void this.later--;
    }
    this.soon.push(act);
    return () => {
      this.soon = this.soon.filter((each) => each !== act);
    };
  }

  turn(): void {
    for (let act = this.soon.shift(); act !== undefined; act = this.soon.shift()) act();
  }
}

class Setup {
  readonly platform = new FakePlatform();
  state: LabState | undefined;
  #answer: unknown;
  readonly host: LabHost;

  constructor(extras: LabExtras = {}) {
    this.host = new LabHost((message) => this.#take(message), this.platform, extras);
  }

  #take(message: LabMessage): void {
    if ('event' in message) {
      if (message.event === 'state') this.state = message.state;
    } else this.#answer = message;
  }

  async call<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    this.#answer = undefined;
    const done = this.host.receive({ id: 1, method, params } as never);
    this.platform.turn();
    await done;
    const answer = this.#answer as { readonly result: LabMethods[M]['result'] } | { readonly error: string };
    if ('error' in answer) throw new Error(answer.error);
    return answer.result;
  }

  /** Sends a request and returns its result. Undefined if the result needs real time to pass. */
  send(request: ApiRequest): RequestResult | undefined {
    let arrived: RequestResult | undefined;
    this.host.gateway.send(request, (result) => {
      arrived = result;
    });
    this.platform.turn();
    return arrived;
  }

  watch(path: string): { readonly log: string[]; readonly close: () => void } {
    const log: string[] = [];
    const close = this.host.gateway.open(
      { method: 'GET', path, query: { watch: 'true' }, user: ADMIN },
      {
        opened: (result) => log.push(typeof result === 'string' ? result : String(result.code)),
        frame: (frame) => {
          if ('text' in frame) return log.push(frame.text);
          if ('bytes' in frame) return log.push(`${frame.bytes.length} bytes`);
          if (frame.type === 'ERROR') return log.push(`ERROR ${frame.object.reason} ${frame.object.code}`);
          return log.push(`${frame.type} ${frame.object.metadata.name}`);
        },
        end: () => log.push('end'),
      },
    );
    this.platform.turn();
    return { log, close };
  }
}

async function startedLab(options: { readonly paused?: boolean; readonly speed?: number } = {}): Promise<Setup> {
  const lab = new Setup();
  const state = await lab.call('start', { seed: 1, ...options });
  expect(state.phase).toBe('running');
  return lab;
}

const ADMIN = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins'] };
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const read = (path: string): ApiRequest => ({ method: 'GET', path, user: ADMIN });
const create = (name: string): ApiRequest => ({
  method: 'POST',
  path: CONFIG_MAPS,
  user: ADMIN,
  body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } },
});

describe('the gateway', () => {
  test('at ×1 or faster, responses and watch events need no real time', async () => {
    for (const speed of [1, 50]) {
      const lab = await startedLab({ speed });
      const { log } = lab.watch(CONFIG_MAPS);
      const beforeUs = (await lab.call('speed', { speed })).timeUs;
      expect(lab.send(create('one'))).toMatchObject({ code: 201 });
      expect(lab.send(read(`${CONFIG_MAPS}/one`))).toMatchObject({ code: 200 });
      expect(log).toContain('ADDED one');
      const afterUs = (await lab.call('speed', { speed })).timeUs;
      expect(afterUs).toBeGreaterThan(beforeUs);
      expect(afterUs - beforeUs).toBeLessThan(20_000);
    }
  });

  test('at ×1, responses to the editor need no real time', async () => {
    const lab = await startedLab();
    expect(await lab.call('api', create('one'))).toMatchObject({ code: 201 });
  });

  test('a request that waits for a component needs real time', async () => {
    const lab = await startedLab();
    await lab.call('kill', { process: 'etcd-0' });
    expect(lab.send(create('one'))).toBeUndefined();
    expect(lab.state?.waiting).toEqual([`POST ${CONFIG_MAPS}`]);
  });

  test('in slow motion, a request needs real time', async () => {
    const lab = await startedLab({ speed: 0.01 });
    expect(lab.send(create('one'))).toBeUndefined();
    expect(lab.state?.waiting).toEqual([`POST ${CONFIG_MAPS}`]);
  });

  test('while paused, authorised reads see the frozen state, and writes and watches are listed as waiting', async () => {
    const lab = await startedLab();
    lab.send(create('one'));
    const paused = await lab.call('pause', null);
    const list = lab.send(read(CONFIG_MAPS));
    expect(((list as { body: ObjectList }).body.items ?? []).map(({ metadata }) => metadata.name)).toContain('one');
    expect(lab.send({ method: 'GET', path: CONFIG_MAPS })).toMatchObject({ code: 403 });
    expect(lab.send({ method: 'GET', path: CONFIG_MAPS, headers: { authorization: 'Bearer none' } })).toMatchObject({
      code: 401,
    });
    expect(lab.send({ ...create('two'), headers: { 'user-agent': 'kubectl/v1.33.0 (linux/amd64)' } })).toBeUndefined();
    const { log } = lab.watch(CONFIG_MAPS);
    expect(log).toEqual([]);
    const state = await lab.call('pause', null);
    expect(state.timeUs).toBe(paused.timeUs);
    expect(state.waiting).toEqual([`POST ${CONFIG_MAPS} from kubectl`, `GET ${CONFIG_MAPS}`]);
    expect(lab.platform.soon).toEqual([]);
    await lab.call('resume', null);
    expect(log).toEqual(expect.arrayContaining(['200', 'ADDED one', 'ADDED two']));
    expect((await lab.call('pause', null)).waiting).toEqual([]);
  });

  test('a rewind or a new start ends open watches, and later requests reach the new cluster', async () => {
    const lab = await startedLab();
    const { timeUs } = await lab.call('speed', { speed: 1 });
    const first = lab.watch(CONFIG_MAPS);
    lab.send(create('one'));
    await lab.call('rewind', { timeUs });
    expect(first.log.slice(-2), 'the client must list again').toEqual(['ERROR Expired 410', 'end']);
    expect(lab.send(read(`${CONFIG_MAPS}/one`))).toMatchObject({ code: 404 });
    const second = lab.watch(CONFIG_MAPS);
    first.close();
    lab.send(create('three'));
    expect(second.log).toContain('ADDED three');
    expect(first.log).not.toContain('ADDED three');
    await lab.call('start', { seed: 2 });
    expect(second.log.at(-1)).toBe('end');
  });

  test('a rewind to an instant after the first dropped input is rejected with the latest possible time', async () => {
    const lab = new Setup({ historyLimits: { inputLimit: { count: 2, bytes: 1e6 } } });
    await lab.call('start', { seed: 1 });
    for (const name of ['one', 'two', 'three', 'four']) expect(lab.send(create(name))).toMatchObject({ code: 201 });
    const { timeUs } = await lab.call('skip', { ms: 65_000 });
    const refusal = /^time can go back to 00:00:\d\d or earlier: the cluster logged only its first 2 inputs/;
    await expect(lab.call('rewind', { timeUs })).rejects.toThrow(refusal);
    expect(lab.send(read(`${CONFIG_MAPS}/four`))).toMatchObject({ code: 200 });
    // The third input was the first that the log dropped.
    const episodes = await lab.call('episodes', { limit: 2 });
    const third = episodes[1]?.startUs ?? 0;
    await expect(lab.call('rewind', { timeUs: third })).rejects.toThrow(refusal);
    await lab.call('rewind', { timeUs: third - 1 });
    expect(lab.send(read(`${CONFIG_MAPS}/two`))).toMatchObject({ code: 200 });
    expect(lab.send(read(`${CONFIG_MAPS}/three`))).toMatchObject({ code: 404 });
  });

  test('a rewind is rejected if the cluster logs no inputs', async () => {
    const lab = new Setup({ historyLimits: { inputLimit: { count: 0, bytes: 0 } } });
    await lab.call('start', { seed: 1 });
    lab.send(create('one'));
    await expect(lab.call('rewind', { timeUs: 1e9 })).rejects.toThrow(
      'time cannot go back: this cluster does not log its inputs',
    );
    expect(lab.send(read(`${CONFIG_MAPS}/one`))).toMatchObject({ code: 200 });
  });

  test('connections are refused while the API server is down, also when paused, and while there is no cluster', async () => {
    const lab = await startedLab();
    await lab.call('kill', { process: 'kube-apiserver' });
    expect(lab.send(read(CONFIG_MAPS))).toBe('refused');
    await lab.call('pause', null);
    expect(lab.send(read(CONFIG_MAPS))).toBe('refused');
    expect(new Setup().send(read(CONFIG_MAPS))).toBe('refused');
  });
});

/** Saves when the test calls `save`. */
class SlowSaver implements Saver {
  problem: string | undefined;
  waiting: ((problem: string | undefined) => void)[] = [];

  afterSave(act: (problem: string | undefined) => void): void {
    this.waiting.push(act);
  }

  save(): void {
    for (const act of this.waiting.splice(0)) act(this.problem);
  }
}

describe('the gateway of a cluster that is saved', () => {
  async function savedLab(): Promise<{ readonly lab: Setup; readonly saver: SlowSaver }> {
    const saver = new SlowSaver();
    const lab = new Setup({ saver });
    await lab.call('start', { seed: 1 });
    return { lab, saver };
  }

  test('answers writes and reads, and sends watch events, only when the cluster is saved', async () => {
    const { lab, saver } = await savedLab();
    const { log } = lab.watch(CONFIG_MAPS);
    const arrived: string[] = [];
    const note = (what: string) => (result: RequestResult) =>
      void arrived.push(`${what} ${typeof result === 'string' ? result : result.code}`);
    lab.host.gateway.send(create('one'), note('create'));
    lab.platform.turn();
    lab.host.gateway.send(read(`${CONFIG_MAPS}/one`), note('read'));
    lab.platform.turn();
    expect([arrived, log]).toEqual([[], []]);
    saver.save();
    expect(arrived).toEqual(['create 201', 'read 200']);
    expect(log).toEqual(['200', 'ADDED kube-root-ca.crt', 'ADDED one']);
  });

  test('refuses writes and answers reads while the cluster cannot be saved', async () => {
    const { lab, saver } = await savedLab();
    const answerTo = (request: ApiRequest): unknown => {
      let arrived: RequestResult | undefined;
      lab.host.gateway.send(request, (result) => {
        arrived = result;
      });
      lab.platform.turn();
      saver.save();
      return arrived;
    };
    const unsaved = { code: 500, body: { status: 'Failure', message: 'etcdserver: mvcc: database space exceeded' } };
    let late: RequestResult | undefined;
    lab.host.gateway.send(create('late'), (result) => {
      late = result;
    });
    lab.platform.turn();
    saver.problem = 'etcdserver: mvcc: database space exceeded';
    saver.save();
    expect(late, 'the disk became full while the client waited').toMatchObject(unsaved);
    expect(answerTo(create('refused'))).toMatchObject(unsaved);
    expect(answerTo(read(`${CONFIG_MAPS}/refused`))).toMatchObject({ code: 404 });
    expect(answerTo(read(CONFIG_MAPS))).toMatchObject({ code: 200 });
    expect(answerTo({ ...create('dry'), query: { dryRun: 'All' } })).toMatchObject({ code: 201 });
    saver.problem = undefined;
    expect(answerTo(create('again'))).toMatchObject({ code: 201 });
  });

  test('starts although its saved clock is later than the time limit of a start', async () => {
    const first = bootedCluster({ seed: 1, workers: 1 });
    first.runUntil(600_000_000);
    const resume = first.save();
    const lab = new Setup(resume === undefined ? {} : { resume });
    expect(await lab.call('start', { seed: 1, workers: 1 })).toMatchObject({ phase: 'running', failure: '' });
  });
});
