// A session with a pod of the running cluster: exec, port-forward, or the log of a container. It does not depend on VS
// Code.
import type { LabMessage } from '../../lab-cluster/host/protocol.ts';
import type { ApiRequest, ClientMessage } from '../../lab-cluster/index.ts';
import type { Subscription } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';

type SessionEvent = Extract<LabMessage, { event: 'session' }>;
export type SessionMessage = Exclude<SessionEvent['change'], { readonly type: 'opened' | 'closed' }>;

/** The part of the lab that sessions need. */
export type SessionLab = Pick<LabClient, 'call' | 'onSession' | 'onState' | 'isRewinding'>;

export interface SessionEnd {
  /** `end`: in the cluster, for example because the command has ended. `refusal`: it was never open. */
  readonly cause: 'end' | 'refusal' | 'rewind' | 'stop';
  /** Empty if the cause is `end`. */
  readonly problem: string;
}

export interface SessionReceiver {
  message(message: SessionMessage): void;
  /** Called once, unless the client closes the session itself. */
  ended(end: SessionEnd): void;
}

/** The path and query of the pod's subresource. */
export type SessionTarget = Pick<ApiRequest, 'path' | 'query'>;

const stopped: SessionEnd = { cause: 'stop', problem: 'The cluster has stopped.' };
const rewound: SessionEnd = { cause: 'rewind', problem: 'The cluster was rewound.' };

export class PodSession {
  readonly #lab: SessionLab;
  readonly #receiver: SessionReceiver;
  readonly #subscriptions: readonly Subscription[];
  #number: number | undefined;
  /** Events that arrived before the answer with the number of this session. Some may belong to other sessions. */
  #early: SessionEvent[] = [];
  #unsent: ClientMessage[] = [];
  #isOpen = true;

  constructor(lab: SessionLab, method: 'openSession' | 'openLog', target: SessionTarget, receiver: SessionReceiver) {
    this.#lab = lab;
    this.#receiver = receiver;
    this.#subscriptions = [
      lab.onSession((event) => this.#receive(event)),
      lab.onState((state) => {
        if (state === null) this.#end(stopped);
      }),
    ];
    lab.call(method, target).then(
      ({ session }) => this.#begin(session),
      (error: unknown) => this.#end({ cause: 'refusal', problem: textOf(error) }),
    );
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Messages of the same moment are sent together, because each call is an input of the cluster. */
  send(message: ClientMessage): void {
    if (!this.#isOpen) return;
    this.#unsent.push(message);
    if (this.#unsent.length === 1 && this.#number !== undefined) queueMicrotask(() => this.#flush());
  }

  close(): void {
    if (!this.#isOpen) return;
    this.#flush();
    this.#release();
    if (this.#number !== undefined) this.#closeInCluster(this.#number);
  }

  #begin(session: number): void {
    this.#number = session;
    if (!this.#isOpen) return this.#closeInCluster(session);
    const early = this.#early;
    this.#early = [];
    this.#flush();
    for (const event of early) this.#receive(event);
  }

  #receive(event: SessionEvent): void {
    if (!this.#isOpen) return;
    if (this.#number === undefined) {
      this.#early.push(event);
      return;
    }
    if (event.session !== this.#number) return;
    const { change } = event;
    if (change.type === 'closed') this.#end(this.#lab.isRewinding ? rewound : { cause: 'end', problem: '' });
    else if (change.type !== 'opened') this.#receiver.message(change);
    else if (change.problem !== undefined) this.#end({ cause: 'refusal', problem: change.problem.trim() });
  }

  #flush(): void {
    const messages = this.#unsent;
    if (messages.length === 0 || this.#number === undefined || !this.#isOpen) return;
    this.#unsent = [];
    // If the cluster has ended, the session ends too, and its receiver gets the reason.
    this.#lab.call('sendToSession', { session: this.#number, messages }).catch(() => undefined);
  }

  #end(end: SessionEnd): void {
    if (!this.#isOpen) return;
    this.#release();
    this.#receiver.ended(end);
  }

  #release(): void {
    this.#isOpen = false;
    this.#early = [];
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  #closeInCluster(session: number): void {
    this.#lab.call('closeSession', { session }).catch(() => undefined);
  }
}
