// How a lab sends a request to a server on this computer. Only Node can do that.
import type { DialAnswer, DialRequest } from '../index.ts';

/** An answer of unknown length has `follow`, which passes on the parts of its body until it ends. */
export type LoopbackAnswer = DialAnswer & { readonly follow?: (take: (part: string) => void) => Promise<void> };

/** Sends an HTTPS request to a loopback address. `signal` ends it early. The promise is never rejected. */
export type CallLoopback = (request: DialRequest, signal: Cancellation) => Promise<LoopbackAnswer>;

export interface Cancellation {
  /** The sender sets it to a function that ends the request. */
  cancel: (() => void) | undefined;
  isCancelled: boolean;
}
