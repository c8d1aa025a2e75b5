// A story with only etcd, the API server and the component under test. The test plays the scheduler and the kubelets.
import type { Pod } from '../../api/core/pod/types.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import type { Sim } from '../../base/sim/sim.ts';
import type { Transport } from '../../components/client/client.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import type { Controller } from '../../components/controllers/define-controller.ts';
import { startControllerManager } from '../../components/controllers/manager.ts';
import { type ApiLab, createApiLab } from '../fixtures/api-lab.ts';
import { StoryLog } from './story-log.ts';
import { defineStories, pathTo, Story } from './story.ts';

const PROCESS = 'under-test';
const CODES = { InternalError: 500, Conflict: 409, AlreadyExists: 409, NotFound: 404, Forbidden: 403 } as const;

interface Rejection {
  readonly pattern: RegExp;
  readonly reason: keyof typeof CODES;
  left: number;
}

export function controllerStories(folder: string, ...controllers: readonly Controller[]) {
  return defineStories(
    folder,
    () => new ControlPlaneStory((sim, transport) => startControllerManager(sim, { transport, controllers })),
  );
}

export class ControlPlaneStory extends Story {
  readonly lab: ApiLab;
  readonly #rejections: Rejection[] = [];
  readonly #answers: { readonly pattern: RegExp; readonly response: ApiResponse }[] = [];

  constructor(start: (sim: Sim, transport: Transport) => void) {
    const logs: StoryLog[] = [];
    const lab = createApiLab({ onAudit: (event) => logs[0]?.audit(event) });
    const { kernel } = lab;
    lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
    kernel.runUntil(1_000_000);
    const log = new StoryLog(kernel, { agents: /^(?!kube-apiserver)./, components: /./ });
    logs.push(log);
    super({ kernel, log, ask: lab.ask });
    this.lab = lab;
    kernel.start(lab.controlPlane, { name: PROCESS, run: (sim) => start(sim, this.#transport(sim)) });
    log.mute(() => this.wait(1));
  }

  /** The next requests that match fail before they reach the server. `pattern` matches `METHOD /path`. */
  reject(pattern: RegExp, reason: Rejection['reason'] = 'InternalError', times = 1): void {
    this.#rejections.push({ pattern, reason, left: times });
  }

  /** Plays a server behind the API server. A later answer replaces an earlier one. */
  answer(pattern: RegExp, body: unknown, code = 200): void {
    this.#answers.unshift({ pattern, response: { code, body: body as ApiResponse['body'] } });
  }

  /** Makes writes that the component sees only together, in its first list after a restart. */
  whileDown(title: string, act: () => void): void {
    this.step(`while the component is down: ${title}`, () => {
      this.kernel.kill(PROCESS);
      act();
      this.kernel.restart(PROCESS);
    });
  }

  /** Removes the pods that terminate, and makes the new ones ready. */
  runPods(): void {
    this.step('terminating pods stop, new pods become ready', () => {
      for (const pod of this.list<Pod>('pods')) {
        const name = `pods/${pod.metadata.name}`;
        if (pod.metadata.deletionTimestamp !== undefined) this.delete(name, { gracePeriodSeconds: 0 });
        else if (pod.status.phase === 'Pending') this.startPod(name);
      }
    });
  }

  /** Binds a pod to the node of its affinity or to node-1, and makes it ready. */
  startPod(name: string, status: object = {}): void {
    this.step(`${name} becomes ready`, () => {
      const { spec, metadata } = this.get<Pod>(name);
      const [term] =
        spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
      const target = { kind: 'Node', name: term?.matchFields?.[0]?.values?.[0] ?? 'node-1' };
      const body = { metadata: { name: metadata.name }, target };
      if (spec.nodeName === undefined) this.write('bind', { method: 'POST', path: pathTo(name, 'binding'), body });
      this.setStatus(name, {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: this.timestamp }],
        ...status,
      });
    });
  }

  endPod(name: string, exitCode: number): void {
    const state = { terminated: { exitCode, finishedAt: this.timestamp } };
    const containerStatuses = [{ name: 'c', image: 'nginx', imageID: '', ready: false, restartCount: 0, state }];
    const status = {
      phase: exitCode === 0 ? 'Succeeded' : 'Failed',
      conditions: [{ type: 'Ready', status: 'False' }],
      containerStatuses,
    };
    this.step(`${name} exits with ${exitCode}`, () => this.setStatus(name, status));
  }

  /** Creates a node without the taint that admission adds, and reports that it is ready. */
  addNode(name: string, { labels = {}, taints = null, ...status }: Readonly<Record<string, unknown>> = {}): void {
    this.step(`${name} joins`, () => {
      const conditions = [{ type: 'Ready', status: 'True', lastHeartbeatTime: this.timestamp }];
      const allocatable = { cpu: '4', memory: '8Gi', pods: '110' };
      this.create(`nodes/${name}`, { metadata: { labels }, status: { conditions, allocatable, ...status } });
      this.patch(`nodes/${name}`, { spec: { taints } });
    });
  }

  #transport(sim: Sim): Transport {
    const network = createNetTransport(sim);
    const playedAnswer = (request: ApiRequest): ApiResponse | undefined =>
      this.#rejectionOf(request) ??
      this.#answers.find(({ pattern }) => pattern.test(`${request.method} ${request.path}`))?.response;
    return {
      watch: network.watch,
      *send(request, ctx) {
        const value = playedAnswer(request);
        return value === undefined ? yield* network.send(request, ctx) : { ok: true, value };
      },
    };
  }

  #rejectionOf({ method, path }: ApiRequest): ApiResponse | undefined {
    const rejection = this.#rejections.find(({ pattern, left }) => left > 0 && pattern.test(`${method} ${path}`));
    if (rejection === undefined) return undefined;
    const { reason } = rejection;
    rejection.left -= 1;
    this.log.add(`  ${method} ${path.replace(/^.*?\/v\d\w*\/(namespaces\/default\/)?/, '')} is rejected: ${reason}`);
    const code = CODES[reason];
    return {
      code,
      body: { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', reason, message: `<${reason}>`, code },
    };
  }
}
