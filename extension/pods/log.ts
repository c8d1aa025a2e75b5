// The log of a container for a terminal, like `kubectl logs -f`. It also follows the runs after a restart of the
// container.
import { textOf } from '../lab/errors.ts';
import { subresourcePath } from './container-ref.ts';
import { pause, readContainer, reportMs } from './container-run.ts';
import { PodSession, type SessionEnd } from './pod-session.ts';
import { type Screen, type TerminalContent, type TerminalContext, terminalLines } from './pod-terminal.ts';

const interrupt = '\x03';

export function startLog(context: TerminalContext, screen: Screen): TerminalContent {
  const log = new FollowedLog(context, screen);
  log.follow().catch((error: unknown) => screen.end(textOf(error)));
  return interruptible(log, screen);
}

/** Ctrl+C ends the log. */
export function interruptible(log: { stop(): void }, screen: Screen): TerminalContent {
  return {
    type(data) {
      if (data !== interrupt) return;
      log.stop();
      screen.end('');
    },
    stop: () => log.stop(),
  };
}

class FollowedLog {
  readonly #context: TerminalContext;
  readonly #screen: Screen;
  #session: PodSession | undefined;
  #isStopped = false;

  constructor(context: TerminalContext, screen: Screen) {
    this.#context = context;
    this.#screen = screen;
  }

  stop(): void {
    this.#isStopped = true;
    this.#session?.close();
  }

  /** While a crashed container waits for its restart, the kubelet returns the log of its last run. */
  async follow(): Promise<void> {
    const { lab, api, container } = this.#context;
    const screen = this.#screen;
    let shown: string | undefined;
    let endedMs = 0;
    let isReported = false;
    while (!this.#isStopped) {
      const { run, isLast, endOf } = await readContainer(api, container);
      if (this.#isStopped) return;
      if (run !== shown) {
        if (shown) screen.note('The container has restarted.');
        const end = await this.#showRun();
        if (end.cause === 'rewind' || end.cause === 'stop') return screen.end(end.problem);
        if (end.cause === 'refusal') screen.note(end.problem);
        shown = run;
        endedMs = lab.nowMs();
        isReported = false;
        continue;
      }
      const text: string = isReported ? '' : endOf(run);
      isReported ||= text !== '';
      if (isLast) return screen.end(text);
      if (text !== '') screen.note(text);
      const isLost = run !== '' && !isReported && lab.nowMs() > endedMs + reportMs;
      if (isLost) return screen.end('The connection to the container was lost.');
      await pause();
    }
  }

  /** Resolves when the run has ended. If the user closes the session, it stays pending. */
  #showRun(): Promise<SessionEnd> {
    const { lab, container } = this.#context;
    return new Promise((resolve) => {
      const query = { container: container.container, follow: 'true' };
      this.#session = new PodSession(
        lab,
        'openLog',
        { path: subresourcePath(container, 'log'), query },
        {
          message: (message) => {
            if (message.type === 'log') this.#screen.write(terminalLines(message.text));
          },
          ended: resolve,
        },
      );
    });
  }
}
