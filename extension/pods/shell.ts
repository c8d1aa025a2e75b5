// A shell in a container, like `kubectl exec -it`, for a terminal.
import { toByteArray } from '../../lab-cluster/base/text/byte-text.ts';
import { utf8ByteText } from '../../lab-cluster/base/text/utf8.ts';
import { type SessionStatus, STDIN, STDOUT } from '../../lab-cluster/index.ts';
import { subresourcePath } from './container-ref.ts';
import { pause, readContainer, reportMs } from './container-run.ts';
import { PodSession } from './pod-session.ts';
import type { Screen, TerminalContent, TerminalContext } from './pod-terminal.ts';

/** Starts bash where the image has it. */
const command = ['sh', '-c', 'command -v bash >/dev/null && exec bash || exec sh'];
/** The exit code of a process that was killed, as all are when their container ends. */
const killed = '137';

export function startShell(context: TerminalContext, screen: Screen): TerminalContent {
  const { lab, api, container } = context;
  const query = { container: container.container, command, stdin: 'true', stdout: 'true', tty: 'true' };
  // Keeps the first bytes of a character whose other bytes have not arrived yet.
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const run = readContainer(api, container).then(
    (state) => state.run,
    () => '',
  );
  let status: SessionStatus | undefined;
  const session: PodSession = new PodSession(
    lab,
    'openSession',
    { path: subresourcePath(container, 'exec'), query },
    {
      message(message) {
        if (message.type === 'exit') ({ status } = message);
        if (message.type !== 'data') return;
        screen.write(decoder.decode(toByteArray(message.bytes), { stream: true }));
        session.send({ type: 'taken', stream: STDOUT, count: message.bytes.length });
      },
      ended({ cause, problem }) {
        if (cause === 'refusal') return void explain(context, problem).then(screen.end);
        if (status === undefined) return screen.end(problem || 'The connection to the container was lost.');
        if (status.status === 'Success') return screen.close();
        const text = failureText(status);
        if (exitCodeOf(status) !== killed) return screen.end(text);
        void run
          .then((id) => endOfContainer(context, id))
          .then((end) => screen.end(end === '' ? text : `${end}\nThe shell ended with it.`));
      },
    },
  );
  return {
    type: (data) => session.send({ type: 'data', stream: STDIN, bytes: utf8ByteText(data) }),
    resize: ({ columns, rows }) => session.send({ type: 'resize', columns, rows }),
    stop: () => session.close(),
  };
}

/** A container that waits for its next start has no processes, and the kubelet does not say why. */
async function explain({ api, container }: TerminalContext, problem: string): Promise<string> {
  const state = await readContainer(api, container).catch(() => undefined);
  return `${problem}\n${state?.endOf(state.run) ?? ''}`.trim();
}

/** Waits until the status says how the container has ended. Empty if it still runs. */
async function endOfContainer({ lab, api, container }: TerminalContext, run: string): Promise<string> {
  const untilMs = lab.nowMs() + reportMs;
  try {
    for (;;) {
      const end = (await readContainer(api, container)).endOf(run);
      if (end !== '' || lab.nowMs() >= untilMs || lab.state?.paused !== false) return end;
      await pause();
    }
  } catch {
    return 'The pod was deleted.';
  }
}

/** The words of `kubectl exec`. */
function failureText(status: SessionStatus): string {
  const code = exitCodeOf(status);
  return code === undefined ? `error: ${status.message ?? ''}` : `command terminated with exit code ${code}`;
}

function exitCodeOf({ reason, details }: SessionStatus): string | undefined {
  return reason === 'NonZeroExitCode'
    ? details?.causes?.find((cause) => cause.reason === 'ExitCode')?.message
    : undefined;
}
