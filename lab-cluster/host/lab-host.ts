// The worker's end of the connection to the editor. Each message names a method, such as `api` for a request to the API
// server. The host calls that method on the cluster, and posts the result back. Worker threads and web workers both use
// it.
import type { Gateway } from './gateway.ts';
import { features } from './feature-registry.ts';
import { Keeper } from './keeper.ts';
import type { LabExtras } from './lab-extras.ts';
import { Lab } from './lab.ts';
import type { Platform } from './pace.ts';
import type { LabMessage, LabRequest } from './protocol.ts';
import { callOf } from './request-check.ts';
import type { CallMethod } from './served-methods.ts';
import { textToSend } from '../base/text/internal-error.ts';

export class LabHost {
  readonly #post: (message: LabMessage) => void;
  readonly #lab: Lab;

  constructor(post: (message: LabMessage) => void, platform: Platform, extras: LabExtras = {}) {
    this.#post = post;
    const callMethod: CallMethod = (method, params) => this.#start(callOf({ id: 0, method, params }));
    this.#lab = new Lab({ post, platform, callMethod, features, extras });
  }

  /**
   * For callers in the same thread, which need no messages. After each input they must call `afterChange`, which lets
   * the cluster run.
   */
  get lab(): Lab {
    return this.#lab;
  }

  /** For the HTTPS server. */
  get gateway(): Gateway {
    return this.#lab.gateway;
  }

  /**
   * Answers a request. An invalid request or an error of its method is answered with an error; this function never
   * throws.
   */
  async receive(request: LabRequest): Promise<void> {
    const call = callOf(request);
    if (typeof call === 'string') {
      const id = (request as Partial<LabRequest> | null | undefined)?.id;
      this.#post({ id: Number.isSafeInteger(id) ? (id as number) : 0, error: call });
      return;
    }
    try {
      const changesBefore = this.#lab.changeCount;
      const keeper = this.#lab.feature(Keeper);
      const result = await this.#start(call);
      // If the keeper saves this cluster, a change is saved before it is confirmed, so that a confirmed write survives
      // a crash.
      if (keeper.isKeeping && this.#lab.changeCount !== changesBefore) {
        const problem = await keeper.save();
        if (problem !== undefined && call.writesObjects()) throw new Error(problem);
      }
      this.#post({ id: request.id, result });
    } catch (error) {
      this.#post({ id: request.id, error: textToSend(error) });
    }
    this.#lab.afterChange();
  }

  /**
   * Calls the method, and lets the cluster run. `callOf` returns a text for an invalid request, which is thrown here.
   */
  #start(call: ReturnType<typeof callOf>): unknown {
    if (typeof call === 'string') throw new Error(call);
    const pending = call.run(this.#lab);
    // The cluster must run before the result is awaited, because the result usually depends on work that it has yet to
    // do.
    this.#lab.afterChange();
    return pending;
  }
}
