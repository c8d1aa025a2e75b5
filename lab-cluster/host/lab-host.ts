// Runs a cluster that is controlled with messages: calls the method of each request and posts its result. Worker threads and web workers
// both use it.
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

  /** For callers in the same thread, which need no messages. They call `afterChange` after an input. */
  get lab(): Lab {
    return this.#lab;
  }

  /** For the HTTPS server. */
  get gateway(): Gateway {
    return this.#lab.gateway;
  }

  /** Answers a request. An invalid request or an error of its method is answered with an error; this function never throws. */
  async receive(request: LabRequest): Promise<void> {
    const call = callOf(request);
    if (typeof call === 'string') {
      const id = (request as Partial<LabRequest> | null | undefined)?.id;
      this.#post({ id: Number.isSafeInteger(id) ? (id as number) : 0, error: call });
      return;
    }
    try {
      const { changeCount } = this.#lab;
      const keeper = this.#lab.feature(Keeper);
      const result = await this.#start(call);
      if (keeper.isKeeping && this.#lab.changeCount !== changeCount) {
        const problem = await keeper.save();
        // Other changes, such as a killed process, take effect also while the cluster cannot be saved.
        if (problem !== undefined && request.method === 'api') throw new Error(problem);
      }
      this.#post({ id: request.id, result });
    } catch (error) {
      this.#post({ id: request.id, error: textToSend(error) });
    }
    this.#lab.afterChange();
  }

  /** Throws an error for an invalid request. */
  #start(call: ReturnType<typeof callOf>): unknown {
    if (typeof call === 'string') throw new Error(call);
    const pending = call(this.#lab);
    // Do not wait for the result first: it may need the work that the input has caused, or take long.
    this.#lab.afterChange();
    return pending;
  }
}
