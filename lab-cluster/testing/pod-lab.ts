// A started cluster for tests that create pods and look at what these do.
import type { Pod } from '../api/core/pod/types.ts';
import type { Cluster, ClusterOptions } from '../index.ts';
import { bootedCluster } from './boot.ts';

const admin = { name: 'admin', groups: ['system:masters', 'system:authenticated'] };
const NAMESPACE = '/api/v1/namespaces/default';
/** Enough to pull two large images and to start a database. */
const START_SECONDS = 40;

export class PodLab {
  readonly cluster: Cluster;
  #sessions = 0;

  constructor(options: ClusterOptions = {}) {
    this.cluster = bootedCluster({ addons: true, ...options });
  }

  wait(seconds: number): void {
    this.cluster.runUntil(this.cluster.nowUs + seconds * 1_000_000);
  }

  /** Sends a request as an administrator, and returns the text or object of the answer. */
  ask(method: 'GET' | 'POST' | 'PUT' | 'DELETE', path: string, body?: object): unknown {
    let answer: unknown;
    const request = { method, path, user: admin, ...(body === undefined ? {} : { body }) };
    this.cluster.apply({ type: 'api', request }, (output) => {
      if (output.type === 'api') answer = output.response.raw?.text ?? output.response.body;
    });
    this.wait(1);
    return answer;
  }

  /** Creates an object in the namespace `default`. */
  create(resource: string, object: object): void {
    const answer = this.ask('POST', `${NAMESPACE}/${resource}`, { apiVersion: 'v1', ...object });
    const { kind, message } = answer as { readonly kind?: string; readonly message?: string };
    if (kind === 'Status') throw new Error(`the API server rejects the object: ${message}`);
  }

  /** Creates a pod with one container `c`, which by default is that of busybox. */
  createPod(name: string, container: object, { labels = { app: name }, ...spec }: Readonly<Record<string, unknown>> = {}): void {
    const containers = [{ name: 'c', image: 'busybox', ...container }];
    this.create('pods', { kind: 'Pod', metadata: { name, labels }, spec: { restartPolicy: 'Never', containers, ...spec } });
  }

  /** Creates such a pod, and waits until it has started. */
  startPod(...pod: Parameters<PodLab['createPod']>): void {
    this.createPod(...pod);
    this.wait(START_SECONDS);
  }

  /** What a script prints in the container `c`. */
  shell(pod: string, script: string): string {
    return this.exec(pod, ['sh', '-c', script]);
  }

  pod(name: string): Pod {
    const pod = this.cluster.objectAt(`pods/default/${name}`);
    if (pod === undefined) throw new Error(`no pod ${name}`);
    return pod as Pod;
  }

  logOf(name: string): string {
    return String(this.ask('GET', `${NAMESPACE}/pods/${name}/log`));
  }

  /** What a command prints in a container, as with `kubectl exec`. */
  exec(pod: string, command: readonly string[], { container = 'c', seconds = 5 } = {}): string {
    let text = '';
    const query = { container, command, stdout: 'true', stderr: 'true' };
    const request = { method: 'POST', path: `${NAMESPACE}/pods/${pod}/exec`, query, user: admin, canUpgrade: true } as const;
    this.cluster.apply({ type: 'connect', session: ++this.#sessions, request }, (answer) => {
      if (answer.type === 'message' && answer.message.type === 'data') text += answer.message.bytes;
    });
    this.wait(seconds);
    return text;
  }
}
