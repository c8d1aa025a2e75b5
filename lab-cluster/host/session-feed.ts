// The sessions that the owner of a cluster opens with pods, for example for a terminal of the editor. They use the same
// gateway as clients over HTTPS.
import type { ApiRequest, ClientMessage } from '../index.ts';
import type { RequestResult, SessionLink } from './gateway.ts';
import type { SessionChange } from './lab-messages.ts';
import type { Lab } from './lab.ts';

export class SessionFeed {
  readonly #lab: Lab;
  readonly #open = new Map<number, SessionLink>();
  #next = 1;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Returns the number of the session. What happens in it follows as events with this number. */
  open(request: ApiRequest): number {
    return this.#begin((post, end) =>
      this.#lab.gateway.connect(request, {
        opened: (result) => post({ type: 'opened', ...answerOf(result) }),
        message: post,
        end,
      }),
    );
  }

  /** Reads a log, which the client only receives. The text follows as events with the returned number. */
  openLog(request: ApiRequest): number {
    return this.#begin((post, end) => {
      const close = this.#lab.gateway.open(request, {
        opened: (result) => {
          post({ type: 'opened', ...answerOf(result) });
          if (typeof result !== 'string' && result.code === 200 && result.raw !== undefined)
            post({ type: 'log', text: result.raw.text });
        },
        frame: (frame) => {
          if ('text' in frame) post({ type: 'log', text: frame.text });
        },
        end,
      });
      return { send: () => {}, close };
    });
  }

  /** The session may have ended before it gets the messages. */
  send(session: number, messages: readonly ClientMessage[]): void {
    this.#open.get(session)?.send(messages);
  }

  close(session: number): void {
    this.#open.get(session)?.close();
    this.#open.delete(session);
  }

  #begin(connect: (post: (change: SessionChange) => void, end: () => void) => SessionLink): number {
    const session = this.#next++;
    const post = (change: SessionChange): void => this.#lab.post({ event: 'session', session, change });
    let hasEnded = false;
    const link = connect(post, () => {
      hasEnded = true;
      this.#open.delete(session);
      post({ type: 'closed' });
    });
    if (!hasEnded) this.#open.set(session, link);
    return session;
  }
}

function answerOf(result: RequestResult): { readonly code: number; readonly problem?: string } {
  if (typeof result === 'string') return { code: 503, problem: `the API server is not reachable: ${result}` };
  const { code, body, raw } = result;
  if (code === 101 || code === 200) return { code };
  // The log of a pod without a node is empty.
  if (code === 204) return { code: 200 };
  return { code, problem: (body as { readonly message?: string } | undefined)?.message ?? raw?.text ?? '' };
}
