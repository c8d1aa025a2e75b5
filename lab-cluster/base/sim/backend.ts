// A server's stream to another server, for answers that it passes on to its own client. What arrives early waits until
// the client is ready.
import type { Context, Net, NetFault, Stream, Task } from './sim.ts';

/** Receives the frames of the other server. */
export interface BackendSink<Frame> {
  send(frame: Frame, ctx: Context): void;
  /** Called once, at the end. `fault` is absent if the other server ended the stream itself. */
  end(ctx: Context, fault?: NetFault): void;
}

export class Backend<Reply, Frame> {
  #stream: Stream | undefined;
  #sink: BackendSink<Frame> | undefined;
  readonly #early: ((sink: BackendSink<Frame>) => void)[] = [];

  /** Sends the request. Returns the reply, or the fault if none arrives. */
  *open(net: Net, address: string, request: unknown, ctx: Context): Task<Reply | NetFault> {
    const opened = yield (resume) => {
      let isOpen = false;
      this.#stream = net.stream<Reply, Frame>(address, request, ctx, {
        reply: (reply) => {
          isOpen = true;
          resume(reply);
        },
        frame: (frame, frameCtx) => this.#deliver((sink) => sink.send(frame, frameCtx)),
        close: (fault, cause = { span: ctx.span, background: true }) => {
          if (isOpen) this.#deliver((sink) => sink.end(cause, fault));
          else resume(fault ?? 'reset');
        },
      });
    };
    return opened as Reply | NetFault;
  }

  /** Passes everything to `sink`, beginning with what has already arrived. */
  pass(sink: BackendSink<Frame>): void {
    this.#sink = sink;
    for (const deliver of this.#early.splice(0)) deliver(sink);
  }

  send(frame: unknown, ctx: Context): void {
    this.#stream?.write(frame, ctx);
  }

  cancel(): void {
    this.#stream?.cancel();
  }

  #deliver(deliver: (sink: BackendSink<Frame>) => void): void {
    if (this.#sink === undefined) this.#early.push(deliver);
    else deliver(this.#sink);
  }
}
