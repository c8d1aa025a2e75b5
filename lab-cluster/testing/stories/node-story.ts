// A story of the kubelet of node-1, in a cluster that has no other node. Pods name the node, so the scheduler plays no
// part.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import type { Condition, KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import type { ClientMessage, ServerMessage } from '../../api/shared/requests/session.ts';
import type { Cluster, ClusterOptions, Input } from '../../index.ts';
import { toText } from '../../unix/bytes.ts';
import { ADMIN } from '../fixtures/api-lab.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { valueText } from './changes-text.ts';
import { StoryLog } from './story-log.ts';
import { defineStories, pathTo, Story } from './story.ts';

/** Without messages, the client leaves. */
type Talk = (...messages: readonly ClientMessage[]) => void;

export function nodeStories(folder: string, options: ClusterOptions = {}) {
  return defineStories(folder, () => new NodeStory(options));
}

/** A container of busybox that runs a script. */
export function shell(script: string, fields: object = {}): object {
  return { name: 'c', image: 'busybox:1.36', command: ['sh', '-c', script], ...fields };
}

export class NodeStory extends Story {
  readonly cluster: Cluster;
  #sessions = 0;

  constructor(options: ClusterOptions) {
    const cluster = bootedCluster({ workers: 1, ...options });
    const { kernel } = cluster.parts;
    kernel.runUntil(10_000_000);
    const log = new StoryLog(kernel, { agents: /^kubelet/, components: /^kubelet/, view });
    cluster.onAudit((event) => log.audit(event));
    const ask = (request: ApiRequest): ApiResponse => {
      let response: ApiResponse | undefined;
      cluster.apply(
        { type: 'api', request },
        (output) => (response = output.type === 'api' ? output.response : undefined),
      );
      while (response === undefined) cluster.step();
      return response;
    };
    super({ kernel, log, ask });
    this.cluster = cluster;
    log.know(this.get('nodes/node-1'));
  }

  addPod(name: string, containers: readonly object[], spec: object = {}, metadata: object = {}): void {
    this.create(`pods/${name}`, {
      metadata,
      spec: { nodeName: 'node-1', automountServiceAccountToken: false, containers, ...spec },
    });
  }

  /** Creates a pod and lets it start, outside of the file. */
  givenPod(...pod: Parameters<NodeStory['addPod']>): void {
    this.given(`the running pod ${pod[0]}`, () => {
      this.addPod(...pod);
      this.wait(9);
    });
  }

  apply(input: Input): void {
    this.step(Object.values(input).join(' '), () => this.cluster.apply(input));
  }

  /**
   * Opens a session with a pod. Returns a function that sends messages, and lists what arrives during the next second.
   */
  connect(pod: string, subresource: 'exec' | 'attach' | 'portforward', query: ApiRequest['query'] = {}): Talk {
    const request = {
      method: 'POST',
      path: pathTo(`pods/${pod}`, subresource),
      query,
      user: ADMIN,
      canUpgrade: true,
    } as const;
    return this.#open(`${subresource} ${valueText(query)}`, (session) => ({ type: 'connect', session, request }));
  }

  /** Runs a command on the node, as ssh does. */
  login(command: string, seconds = 1): void {
    this.#open(`ssh ${command}`, (session) => ({
      type: 'login',
      session,
      login: { host: 'node-1', command, stdin: false, tty: false },
    }));
    this.wait(seconds - 1);
  }

  #open(title: string, inputOf: (session: number) => Input): Talk {
    const session = ++this.#sessions;
    this.step(title, () =>
      this.cluster.apply(inputOf(session), (output) => {
        if (output.type === 'message') this.log.add(`  < ${messageText(output.message)}`);
        else if (output.type === 'api' && output.response.code !== 101)
          this.log.add(`  < ${valueText(output.response.body ?? output.response.raw?.text)}`);
      }),
    );
    return (...messages) =>
      messages.length === 0
        ? this.step('the client leaves', () => this.cluster.apply({ type: 'disconnect', session }))
        : this.step(messages.map(messageText).join(', '), () =>
            this.cluster.apply({ type: 'send', session, messages }),
          );
  }

  /** Lists a pod's log, or why there is none. */
  showLog(pod: string, query: Readonly<Record<string, string>> = {}): void {
    const { raw, body } = this.ask({ method: 'GET', path: pathTo(`pods/${pod}`, 'log'), query });
    this.log.add(
      `> log of ${pod} ${JSON.stringify(query)}: ${JSON.stringify(raw?.text ?? (body as { message?: string }).message)}`,
    );
  }
}

function messageText(message: ClientMessage | ServerMessage): string {
  if (message.type === 'data')
    return `${message.stream}: ${toText(message.bytes)
      .replaceAll('\r', '\\r')
      .replaceAll('\u0003', '^C')
      .replace(/\n(?=.)/g, '\n\t    ')
      .replace(/ +$/gm, '')}`;
  if (message.type === 'exit') return `exit ${message.status.message ?? message.status.status}`;
  return Object.values(message).join(' ');
}

/** Reduces the status of a pod or node to what `kubectl describe` stresses. */
function view(object: KubeObject): unknown {
  if (object.kind === 'Node') {
    const { conditions, volumesInUse, allocatable, images } = (object as KubeNode).status;
    return { ...conditionsView(conditions), volumesInUse, allocatable, images: images?.length };
  }
  if (object.kind !== 'Pod') return object;
  const {
    phase,
    reason,
    message,
    conditions,
    initContainerStatuses = [],
    containerStatuses = [],
    ephemeralContainerStatuses = [],
  } = (object as Pod).status;
  const containers = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses].map((each) => [
    each.name,
    containerText(each),
  ]);
  const shown = conditions?.filter(
    ({ type }) => !['ContainersReady', 'PodScheduled', 'PodReadyToStartContainers', 'Initialized'].includes(type),
  );
  return { phase, reason, message, ...conditionsView(shown), ...Object.fromEntries(containers) };
}

function conditionsView(conditions: readonly Pick<Condition, 'type' | 'status' | 'reason'>[] = []): object {
  return Object.fromEntries(conditions.map(({ type, status, reason = '' }) => [type, `${status} ${reason}`.trim()]));
}

function containerText({ state = {}, lastState, started, restartCount }: ContainerStatus): string {
  const { waiting, terminated } = state;
  return [
    waiting?.reason ??
      (terminated === undefined
        ? `running${started === false ? ' but not started' : ''}`
        : `${terminated.reason} ${terminated.exitCode}`),
    (waiting ?? terminated)?.message,
    restartCount > 0 && `restarts ${restartCount}`,
    lastState?.terminated && `last ${lastState.terminated.exitCode}`,
  ]
    .filter(Boolean)
    .join('; ');
}
