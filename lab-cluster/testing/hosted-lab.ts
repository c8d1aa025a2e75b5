// A cluster that tests control with messages, as the extension does, and whose real time they advance by hand.
import { expect } from 'vitest';
import { LabHost } from '../host/lab-host.ts';
import type { Platform } from '../host/pace.ts';
import type { LabMessage, LabMethod, LabMethods, LabRequest, LabState } from '../host/protocol.ts';
import type { PictureDelta } from '../index.ts';

const NOON_MS = Date.UTC(2026, 5, 1, 12);

/** A platform whose clock and timers the test controls. */
class FakePlatform implements Platform {
  ms = 0;
  timers: { atMs: number; act: () => void }[] = [];

  /** How much the clock advances each time it is read, so that a slice reaches its end. */
  tickMs = 0;

  nowMs(): number {
    this.ms += this.tickMs;
    return this.ms;
  }

  /** How long the computer has slept. Sleep changes the date, but delays the timers. */
  sleptMs = 0;

  dateMs(): number {
    return NOON_MS + this.ms + this.sleptMs;
  }

  after(ms: number, act: () => void): () => void {
    const timer = { atMs: this.ms + ms, act };
    this.timers.push(timer);
    return () => {
      this.timers = this.timers.filter((each) => each !== timer);
    };
  }

  /** Advances real time, runs the timers that are due, and waits for promises. */
  async advance(ms: number): Promise<void> {
    const endMs = this.ms + ms;
    for (;;) {
      await Promise.resolve();
      const due = this.timers.filter(({ atMs }) => atMs <= endMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (due === undefined) break;
      this.timers = this.timers.filter((each) => each !== due);
      this.ms = Math.max(this.ms, due.atMs);
      due.act();
    }
    this.ms = endMs;
    for (let i = 0; i < 20; i++) await Promise.resolve();
  }
}

export class HostedLab {
  readonly platform = new FakePlatform();
  readonly messages: LabMessage[] = [];
  readonly #host = new LabHost((message) => this.messages.push(structuredClone(message)), this.platform);
  #id = 0;

  async call<M extends LabMethod>(method: M, params: LabMethods[M]['params'], waitMs = 0): Promise<LabMethods[M]['result']> {
    const id = ++this.#id;
    const done = this.#host.receive({ id, method, params });
    await this.platform.advance(waitMs);
    await Promise.race([done, Promise.resolve()]);
    return this.#answer<M>(id, method);
  }

  #answer<M extends LabMethod>(id: number, method: M): LabMethods[M]['result'] {
    const answer = this.messages.find((message) => 'id' in message && message.id === id);
    if (answer === undefined) throw new Error(`${method} was not answered`);
    if ('error' in answer) throw new Error(answer.error);
    return (answer as { result: LabMethods[M]['result'] }).result;
  }

  /** Sends a request without advancing real time, and returns a promise of the answer. */
  send<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    const id = ++this.#id;
    const answer = this.#host.receive({ id, method, params }).then(() => this.#answer<M>(id, method));
    // A test may await the answer only after it was rejected, which Node would report as unhandled.
    answer.catch(() => undefined);
    return answer;
  }

  /** Sends a request that the types would not allow, and returns the error message. */
  async raw(request: unknown): Promise<string> {
    const before = this.messages.length;
    await this.#host.receive(request as LabRequest);
    const answers = this.messages.slice(before).filter((message) => 'id' in message);
    expect(answers).toHaveLength(1);
    return (answers[0] as { error: string }).error;
  }

  get state(): LabState {
    const states = this.messages.filter((message) => 'event' in message && message.event === 'state');
    return (states.at(-1) as { state: LabState }).state;
  }

  get deltas(): PictureDelta[] {
    return this.messages.flatMap((message) => ('event' in message && message.event === 'picture' ? [message.delta] : []));
  }
}
