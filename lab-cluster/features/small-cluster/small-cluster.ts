// The cluster on Home's first screen: types three commands, sends requests, and lets the user delete pods. It runs only
// when it is asked to.
import type { Overview } from '../../pictures/overview/overview-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { bootLimitUs, createBootCheck } from '../../cluster/observe/boot-check.ts';
import { trafficAction } from '../../cluster/traffic/traffic-action.ts';
import { ScriptRunner } from '../computer/script-runner.ts';
import { overviewOf, replicasOf } from './overview-of.ts';

export interface SmallClusterFrame extends Overview {
  /** The newest command. Empty while the cluster starts. */
  readonly command: string;
  readonly replicas: number;
  readonly hasDeleted: boolean;
  /** The pod that answered each request since the last frame. */
  readonly answers: readonly string[];
  /** Nothing changes until the user deletes a pod. */
  readonly isSettled: boolean;
}

const NAME = 'web';
const EVENTS_IN_SLICE = 800;
const MINUTE_US = 60_000_000;
/** The clock stands this long after a deletion, and then runs slowly, so that the user can follow. */
const HOLD_MS = 1400;
const SLOW_SPEED = 0.4;

export class SmallCluster {
  readonly #cluster = createCluster({
    addons: false,
    traceLimit: 2000,
    etcdHistoryLimit: 2000,
    inputLimit: { count: 0, bytes: 0 },
  });
  readonly #opening = this.#open();
  #runner: ScriptRunner | undefined;
  #command = '';
  #hasPrinted = false;
  #isOpening = true;
  #hasDeleted = false;
  #waitMs = 0;
  #holdMs = 0;
  #reportedUs = 0;
  #overview: Overview = { nodes: [], pods: [] };
  #revision = 0;

  /** `elapsedMs`: the real time since the last frame. */
  advance(elapsedMs: number): SmallClusterFrame {
    const cluster = this.#cluster;
    this.#holdMs -= elapsedMs;
    if (this.#holdMs > 0) return this.#frame();
    const speed = this.#hasDeleted && !this.#isWhole ? SLOW_SPEED : 1;
    if (this.#command !== '') cluster.runUntil(cluster.nowUs + Math.round(elapsedMs * speed * 1000));
    this.#waitMs = speed === 1 ? this.#waitMs - elapsedMs : HOLD_MS;
    if (this.#waitMs <= 0) {
      const { done, value } = this.#opening.next();
      this.#isOpening = done !== true;
      this.#waitMs = value ?? 0;
    }
    return this.#frame();
  }

  /** Ignores a pod that has gone meanwhile. */
  deletePod(name: string): SmallClusterFrame {
    if (this.#overview.pods.some((pod) => pod.name === name && pod.state !== 'stopping')) {
      this.#type(`kubectl delete pod ${name}`);
      this.#hasDeleted = true;
      this.#holdMs = HOLD_MS;
    }
    return this.#frame();
  }

  /**
   * Yields the real time until its next part. The parts are short, because a lesson may be waiting for the same worker.
   */
  *#open(): Generator<number, undefined> {
    const cluster = this.#cluster;
    const [isBooted, limitUs] = [createBootCheck(cluster), bootLimitUs(cluster)];
    while (!isBooted() && cluster.nowUs < limitUs && cluster.step())
      if (cluster.eventCount % EVENTS_IN_SLICE === 0) yield 0;
    yield 0;
    this.#type(`kubectl create deployment ${NAME} --image=nginx`);
    cluster.runToIdle(MINUTE_US);
    yield 1600;
    this.#type(`kubectl create service loadbalancer ${NAME} --tcp=80`);
    cluster.runToIdle(MINUTE_US);
    cluster.act(trafficAction({ action: 'start', target: `services/default/${NAME}`, perSecond: 3 }));
    yield 2000;
    this.#type(`kubectl scale deployment ${NAME} --replicas=5`);
    yield 0;
  }

  /**
   * kubectl ends after its first output. Otherwise `delete` would wait until the pod has gone, and the user would not
   * see it go.
   */
  #type(command: string): void {
    this.#runner ??= new ScriptRunner(this.#cluster, {
      onOutput: () => void (this.#hasPrinted = true),
      reasonToStop: () => (this.#hasPrinted ? 'has printed its result' : undefined),
    });
    this.#command = command;
    this.#hasPrinted = this.#hasDeleted = false;
    const { stdout, stderr } = this.#runner.run(command);
    if (stdout === '') throw new Error(`${command} failed: ${stderr}`);
  }

  get #isWhole(): boolean {
    const { pods } = this.#overview;
    return pods.length === replicasOf(this.#cluster, NAME) && pods.every(({ state }) => state === 'ready');
  }

  #frame(): SmallClusterFrame {
    const cluster = this.#cluster;
    if (this.#command !== '' && this.#revision !== cluster.revision) {
      this.#overview = overviewOf(cluster, NAME);
      this.#revision = cluster.revision;
    }
    const { requests } = cluster.parts.packets;
    const recent = [...requests.since(this.#reportedUs - MINUTE_US)];
    const answered = recent.filter(({ result }) => result?.failure === '' && result.endUs > this.#reportedUs);
    this.#reportedUs = cluster.nowUs;
    return {
      ...this.#overview,
      hasVisitors: requests.count > 0,
      command: this.#command,
      replicas: this.#command === '' ? 0 : replicasOf(cluster, NAME),
      hasDeleted: this.#hasDeleted,
      answers: answered.map(({ pod }) => pod.replace('default/', '')),
      isSettled: !this.#isOpening && this.#isWhole && this.#overview.pods.every(({ isEndpoint }) => isEndpoint),
    };
  }
}
