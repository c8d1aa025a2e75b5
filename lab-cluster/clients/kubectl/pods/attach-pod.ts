// Attaches to the main process of a container, for `attach`, `run` and `debug`.
// Models kubectl/pkg/cmd/attach.
import { detachableInput } from './detach-keys.ts';
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail } from '../cli/errors.ts';
import { joinProcess } from '../client-session.ts';
import { checkContainer, containersOf, defaultContainer, waitForPod } from './find-pods.ts';
import { type LogSource, printLog, readLog } from './pod-log.ts';
import { checkEnd, commandRequest, type StreamOptions, usesTerminal, withSession } from './pod-session.ts';

export interface AttachOptions extends StreamOptions {
  /** Empty: the default container. */
  readonly container: string;
  readonly 'detach-keys'?: string;
  /** First print what a new container wrote before the session. */
  readonly printsEarlyLog?: boolean;
}

const NOTICE = `All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.
If you don't see a command prompt, try pressing enter.
`;

export function* attachToPod(ctx: Context, pod: Pod, options: AttachOptions): Task<void> {
  const { stdin, quiet } = options;
  const { name } = pod.metadata;
  const container = options.container || (yield* defaultContainer(ctx, pod, { isQuiet: quiet }));
  checkContainer(ctx, pod, container, 'cannot attach to the container: ');
  const found = containersOf(pod).find((each) => each.name === container);
  if (found === undefined)
    return fail(`cannot attach to the container: container ${container} not found in pod ${name}`);
  if (options.tty && found.tty !== true && !quiet)
    yield* ctx.complain(`error: Unable to use a TTY - container ${container} did not allocate one\n`);
  const tty = yield* usesTerminal(ctx, { ...options, tty: found.tty === true });
  if (!quiet) yield* ctx.complain(NOTICE);
  const canDetach = tty && ctx.release.has('AttachDetachKeys');
  const read = canDetach ? detachableInput(() => ctx.process.read(), options['detach-keys']) : undefined;
  yield* withSession(ctx, commandRequest(pod, { container, stdin, tty }), function* (session) {
    const terminal = tty ? ctx.process.descriptors.get(0)?.terminal : undefined;
    // A change of the size makes a shell print its prompt again.
    if (terminal !== undefined)
      session.send({ type: 'resize', columns: terminal.columns + 1, rows: terminal.rows + 1 });
    yield* joinProcess(ctx.process, session, { stdin, tty }, read);
    checkEnd(session);
  });
  const isEphemeral = pod.spec.ephemeralContainers?.some((each) => each.name === container) === true;
  const again = `'kubectl attach ${name} -c ${container} -n ${pod.metadata.namespace} -i -t'`;
  const advice = isEphemeral
    ? `the ephemeral container will not be restarted but may be reattached using ${again} if it is still running`
    : `resume using ${again} command`;
  if (canDetach && !quiet) yield* ctx.print(`Session ended, ${advice}\n`);
  else if (tty && !quiet && !isEphemeral && pod.spec.restartPolicy === 'Always')
    yield* ctx.print(
      `Session ended, resume using 'kubectl attach ${name} -c ${container} -i -t' command when the pod is running\n`,
    );
}

/**
 * Waits until a new container has started, and attaches to it. If it has ended by then, this prints its log instead.
 * `onWaiting` gets the kubelet's message while the container waits.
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
    const early = options.printsEarlyLog === true ? yield* printEarlyLog(ctx, { pod, container }) : '';
    try {
      return yield* attachToPod(ctx, pod, { ...options, container });
    } catch (error) {
      yield* ctx.complain(
        `warning: couldn't attach to pod/${pod.metadata.name}, falling back to streaming logs: ${caught(error).message}\n`,
      );
    }
    // Simplified: a stock kubectl asks for the lines since a time in whole seconds, so it can still repeat some.
    if (early !== '' && ctx.release.has('RunPrintsLogsOnce'))
      return yield* ctx.print((yield* readLog(ctx, { pod, container })).slice(early.length));
  }
  yield* printLog(ctx, { pod, container }, { follow: 'true' });
}

function* printEarlyLog(ctx: Context, source: LogSource): Task<string> {
  try {
    const text = yield* readLog(ctx, source);
    yield* ctx.print(text);
    return text;
  } catch (error) {
    yield* ctx.complain(`warning: couldn't fetch pre-attach logs: ${caught(error).message}\n`);
    return '';
  }
}

function statusOf({ status }: Pod, container: string): ContainerStatus | undefined {
  const all = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ];
  return all.find(({ name }) => name === container);
}
