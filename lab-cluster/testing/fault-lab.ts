// Applies faults to a cluster in tests, and holds their forecasts against what happens.
import { expect } from 'vitest';
import type { KubeNode } from '../api/core/node/types.ts';
import { isPodReady, isPodTerminal } from '../api/core/pod/readiness.ts';
import type { Pod } from '../api/core/pod/types.ts';
import type { FaultRecord } from '../cluster/faults/board.ts';
import type { Observation, Sign } from '../cluster/faults/fault.ts';
import { fulfils, observationsOf } from '../cluster/faults/report/report.ts';
import { answerFaults, type FaultRequest, type FaultRow } from '../cluster/faults/requests.ts';
import type { ApiResponse, ClusterOptions } from '../index.ts';
import type { ApiRequest } from '../api/shared/requests/request.ts';
import { bootedCluster } from './boot.ts';
import { ClusterClient } from './cluster-client.ts';
import { deploymentManifest } from './manifests.ts';

export const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
/** Heartbeats and checks come every 10 s. */
const TOLERANCE_S = 12;
/** These happen only if the forecast says so. */
const GRAVE: readonly Sign[] = ['nodeNotReady', 'evicted', 'diskPressure', 'leaderChanged'];

/** A cluster with the Deployment `web`. */
export class FaultLab extends ClusterClient {
  constructor(options: ClusterOptions = {}) {
    super(bootedCluster(options));
    this.post(DEPLOYMENTS, deploymentManifest('web', 3));
    this.run(35);
  }

  ask(request: FaultRequest): readonly FaultRow[] {
    return answerFaults(this.cluster.faults, request, (input) => this.cluster.apply(input)).faults;
  }

  /** `order`: as for the command, such as `cut-link node-1 to=node-2`. */
  begin(order: string): FaultRecord {
    const [fault = '', ...words] = order.split(' ');
    const target = words.find((word) => !word.includes('='));
    const parameters = Object.fromEntries(words.filter((word) => word.includes('=')).map((word) => word.split('=') as [string, string]));
    this.ask({ action: 'apply', fault, parameters, ...(target === undefined ? {} : { target }) });
    return this.cluster.faults.records.at(-1) as FaultRecord;
  }

  seen(record: FaultRecord, sign?: Sign): readonly Observation[] {
    return observationsOf(this.cluster.faults.world, record).filter((each) => (sign ?? each.sign) === each.sign);
  }

  /** Forecast and report, for the messages of failed tests. */
  story({ id }: FaultRecord): string {
    const [row] = this.ask({ action: 'report', fault: String(id) });
    return [row?.title, ...(row?.forecast ?? []), ...(row?.report ?? [])].join('\n');
  }

  /** Runs past the last time of the forecast, and at least `leastS`. Returns the signs that the forecast had. */
  expectForecast(record: FaultRecord, leastS = 70): readonly Sign[] {
    const { forecast, beganUs } = record;
    const endS = Math.max(leastS, ...forecast.map(({ afterS = 0 }) => afterS + 2 * TOLERANCE_S));
    this.cluster.runUntil(Math.max(this.cluster.nowUs, beganUs + endS * 1_000_000));
    const seen = this.seen(record);
    const story = this.story(record);
    for (const prediction of forecast.filter(({ sign }) => sign !== undefined)) {
      const { afterS, names = [], text } = prediction;
      const fitting = seen.filter((each) => fulfils(each, prediction));
      const lateS = fitting.map(({ atUs }) => Math.abs((atUs - beganUs) / 1_000_000 - (afterS ?? 0)));
      expect(Math.min(...lateS), `${text}\n${story}`).toBeLessThan(afterS === undefined ? Number.POSITIVE_INFINITY : TOLERANCE_S);
      expect(
        fitting.flatMap((each) => each.names),
        story,
      ).toEqual(expect.arrayContaining([...names]));
    }
    for (const sign of GRAVE) {
      const predicted = forecast.filter((each) => each.sign === sign).flatMap(({ names = [] }) => names);
      const happened = seen.filter((each) => each.sign === sign).flatMap(({ names }) => names);
      expect(
        happened.filter((name) => !predicted.includes(name)),
        story,
      ).toEqual([]);
    }
    return forecast.flatMap(({ sign }) => sign ?? []);
  }

  /** Repairs all faults. Then every node and pod must become ready, and a new replica must start. */
  expectRecovery(): void {
    this.ask({ action: 'repair', fault: 'all' });
    const { store, kernel } = this.cluster.parts;
    const isReady = ({ status, spec }: KubeNode): boolean =>
      status.conditions?.every(({ type, status: value }) => (type === 'Ready') === (value === 'True')) === true &&
      (spec.taints ?? []).every(({ key }) => !key.startsWith('node.kubernetes.io/'));
    const pods = (): readonly Pod[] => store.listAt<Pod>('pods').filter((pod) => !isPodTerminal(pod));
    const web = (): number => pods().filter(({ metadata }) => metadata.labels?.['app'] === 'web').length;
    this.#waitFor(
      () => store.listAt<KubeNode>('nodes').every(isReady) && pods().every(isPodReady) && kernel.processes().every(({ up }) => up),
    );
    const replicas = web() === 3 ? 4 : 3;
    const headers = { 'content-type': 'application/merge-patch+json' };
    this.#waitFor(() => this.send({ method: 'PATCH', path: `${DEPLOYMENTS}/web`, headers, body: { spec: { replicas } } }).code === 200);
    this.#waitFor(() => web() === replicas && pods().every(isPodReady));
    expect(this.cluster.faults.active).toEqual([]);
  }

  send(request: ApiRequest): ApiResponse {
    let response: ApiResponse | undefined;
    this.cluster.apply({ type: 'api', request }, (output) => (response = output.type === 'api' ? output.response : undefined));
    this.runUntil(() => response !== undefined);
    return response as unknown as ApiResponse;
  }

  #waitFor(holds: () => boolean): void {
    for (let waitedS = 0; !holds(); waitedS += 5) {
      if (waitedS > 420) expect.fail(`not true: ${holds.toString()}\n${this.story(this.cluster.faults.records.at(-1) as FaultRecord)}`);
      this.run(5);
    }
  }
}
