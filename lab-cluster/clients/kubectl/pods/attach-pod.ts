// Attaches to the main process of a container, for `attach`, `run` and `debug`.
// Models kubectl/pkg/cmd/attach.
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail } from '../cli/errors.ts';
import { joinProcess } from '../client-session.ts';
import { containersOf, defaultContainer, waitForPod } from './find-pods.ts';
import { printLog } from './pod-log.ts';
import { checkEnd, commandRequest, type StreamOptions, usesTerminal, withSession } from './pod-session.ts';

export interface AttachOptions extends StreamOptions {
  /** Empty: the default container. */
  readonly container: string;
}

const NOTICE = `All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.
If you don't see a command prompt, try pressing enter.
`;

export function* attachToPod(ctx: Context, pod: Pod, options: AttachOptions): Task<void> {
  const { stdin, quiet } = options;
  const { name } = pod.metadata;
  const container = options.container || (yield* defaultContainer(ctx, pod, { isQuiet: quiet }));
  const found = containersOf(pod).find((each) => each.name === container);
  if (found === undefined) return fail(`cannot attach to the container: container ${container} not found in pod ${name}`);
  if (options.tty && found.tty !== true && !quiet)
    yield* ctx.complain(`error: Unable to use a TTY - container ${container} did not allocate one\n`);
  const tty = yield* usesTerminal(ctx, { ...options, tty: found.tty === true });
  if (!quiet) yield* ctx.complain(NOTICE);
  yield* withSession(ctx, commandRequest(pod, { container, stdin, tty }), function* (session) {
    const terminal = tty ? ctx.process.descriptors.get(0)?.terminal : undefined;
    // A change of the size makes a shell print its prompt again.
    if (terminal !== undefined) session.send({ type: 'resize', columns: terminal.columns + 1, rows: terminal.rows + 1 });
    yield* joinProcess(ctx.process, session, { stdin, tty });
    checkEnd(session);
  });
  const isEphemeral = pod.spec.ephemeralContainers?.some((each) => each.name === container) === true;
  if (tty && !quiet && !isEphemeral && pod.spec.restartPolicy === 'Always')
    yield* ctx.print(`Session ended, resume using 'kubectl attach ${name} -c ${container} -i -t' command when the pod is running\n`);
}

/**
 * Waits until a new container has started, and attaches to it. If it has ended by then, this prints its log instead. `onWaiting` gets
 * the kubelet's message while the container waits.
 */
export function* attachWhenStarted(
  ctx: Context,
  created: Pod,
  options: AttachOptions,
  onWaiting?: (message: string) => Task<void>,
): Task<void> {
  const container = options.container || (created.spec.containers[0]?.name ?? '');
  const pod = yield* waitForPod(ctx, created, function* (latest) {
    const { waiting, running, terminated } = statusOf(latest, container)?.state ?? {};
    if (waiting?.message !== undefined && onWaiting !== undefined) yield* onWaiting(waiting.message);
    return running !== undefined || terminated !== undefined || latest.status?.phase === 'Failed';
  });
  if (statusOf(pod, container)?.state?.running !== undefined) {
    try {
      return yield* attachToPod(ctx, pod, { ...options, container });
    } catch (error) {
      yield* ctx.complain(
        `warning: couldn't attach to pod/${pod.metadata.name}, falling back to streaming logs: ${caught(error).message}\n`,
      );
    }
  }
  yield* printLog(ctx, { pod, container }, { follow: 'true' });
}

function statusOf({ status }: Pod, container: string): ContainerStatus | undefined {
  const all = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ];
  return all.find(({ name }) => name === container);
}
