// Sends the API server's requests to servers on this computer, and applies each reply as an input.
import { type Cluster, type ReplyInput, savedAllowedPorts } from '../index.ts';
import type { LabFeature, Start } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import type { Cancellation } from './loopback-types.ts';

/** A file cannot flood the user with questions. The error of each refused call still names its port. */
const MAX_REPORTED_PORTS = 5;

export class ComputerCaller implements LabFeature {
  /** False in a folder that the user does not trust. */
  isOn = true;
  readonly #lab: Lab;
  readonly #open = new Map<number, Cancellation>();
  readonly #unanswered = new Set<number>();
  readonly #reported = new Set<number>();
  /**
   * Undefined: every port. It outlasts rewinds and forks, because a bookmark can lead back to the objects of a file.
   */
  #allowed: Set<number> | undefined;
  #cluster: Cluster | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  awaitsReply(): boolean {
    return this.#unanswered.size > 0;
  }

  /** From now on, calls go only to `ports` and to those that the user allows. Undefined ends that. */
  limitTo(ports: readonly number[] | undefined): void {
    this.#allowed = ports && new Set([...ports, ...(this.#lab.extras.allowedPorts ?? [])]);
    this.#reported.clear();
    if (this.#cluster !== undefined) this.#cluster.computerCalls.allowedPorts = this.#allowed;
  }

  allow(port: number): void {
    this.#allowed?.add(port);
  }

  beforeStart({ isLesson, resume }: Start): void {
    // The scripts of a lesson can register webhooks, which stay when the lesson ends.
    this.limitTo(isLesson ? [] : savedAllowedPorts(resume));
  }

  onCluster(cluster: Cluster): void {
    this.#cluster = cluster;
    cluster.computerCalls.allowedPorts = this.#allowed;
    const lab = this.#lab;
    const send = lab.extras.callLoopback;
    if (send === undefined) return;
    cluster.computerCalls.caller = (call, request) => {
      if (!this.isOn || lab.isIsolated || lab.isPreparing || lab.feature(LessonFeed).running !== undefined)
        return false;
      if (this.#allowed?.has(request.port) === false) return this.#refuse(request.port);
      const signal: Cancellation = { cancel: undefined, isCancelled: false };
      this.#open.set(call, signal);
      this.#unanswered.add(call);
      const apply = (input: ReplyInput): void => {
        if (!signal.isCancelled) lab.putReply(() => cluster.apply(input));
      };
      void send(request, signal).then(async ({ follow, ...answer }) => {
        if (!signal.isCancelled) this.#unanswered.delete(call);
        apply({ type: 'reply', call, answer, ...(follow && { isOpen: true }) });
        if (follow !== undefined) {
          await follow((part) => apply({ type: 'reply', call, part }));
          apply({ type: 'reply', call, part: '' });
        }
        if (!signal.isCancelled) this.#end(call);
      });
      return true;
    };
    cluster.computerCalls.closer = (call) => this.#end(call);
  }

  onEnd(): void {
    for (const call of this.#open.keys()) this.#end(call);
  }

  #refuse(port: number): string {
    if (!this.#reported.has(port) && this.#reported.size < MAX_REPORTED_PORTS) {
      this.#reported.add(port);
      this.#lab.post({ event: 'refusedCall', port });
    }
    return (
      'this cluster has objects from a session file, lesson or import, so kubelab calls only the ports of this computer that you allow. ' +
      `Start "kubelab serve" with --allow-ports ${port}, or run "Kubelab: More Commands… > Allow Calls to a Local Port" in VS Code`
    );
  }

  #end(call: number): void {
    const signal = this.#open.get(call);
    if (signal === undefined) return;
    this.#open.delete(call);
    this.#unanswered.delete(call);
    signal.isCancelled = true;
    signal.cancel?.();
  }
}
