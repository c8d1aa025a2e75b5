// `kubectl logs`: prints the output of containers.
// Models kubectl/pkg/cmd/logs.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Parameters } from '../../../api/shared/requests/request.ts';
import { readGoTime } from '../../../api/shared/time/go-time.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { TaskGroup } from '../../../base/sim/task-group.ts';
import { Promised } from '../../../base/sim/task.ts';
import { findObjects, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, failIfAny } from '../cli/errors.ts';
import type { CommandLine, Flags, FlagValues } from '../cli/flags.ts';
import {
  checkContainer,
  containerFlag,
  containersOf,
  defaultContainer,
  podsOf,
  podTimeoutFlag,
  withPodType,
} from '../pods/find-pods.ts';
import { type LogSource, printLog } from '../pods/pod-log.ts';

const USAGE = '[-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]';
const SELECTOR_TAIL = 10;
const RETRY_MS = 1000;

const logFlags = {
  ...containerFlag,
  ...selectorFlag,
  'pod-running-timeout': { ...podTimeoutFlag['pod-running-timeout'], default: 20_000 },
  'all-containers': { type: 'boolean', help: 'Print the logs of all containers of the pod.' },
  'all-pods': { type: 'boolean', help: 'Print the logs of all pods of the workload, with --prefix.' },
  follow: { type: 'boolean', short: 'f', help: 'Keep printing new lines.' },
  previous: { type: 'boolean', short: 'p', help: 'Print the log from before the last restart.' },
  prefix: { type: 'boolean', help: 'Begin each line with its pod and container.' },
  timestamps: { type: 'boolean', help: 'Begin each line with its time.' },
  tail: { type: 'int', default: -1, help: 'Print only this many lines from the end. Default: all, or 10 with -l.' },
  since: { type: 'duration', help: 'Print only lines that are newer than this, such as 5s or 2m.' },
  'since-time': { type: 'string', help: 'Print only lines after this time, written as in RFC 3339.' },
  'limit-bytes': { type: 'int', help: 'Print at most this many bytes.' },
  'ignore-errors': { type: 'boolean', help: 'Continue with the other logs after an error.' },
  'max-log-requests': { type: 'int', default: 5, help: 'How many logs -f may follow at once.' },
  'insecure-skip-tls-verify-backend': { type: 'boolean', help: 'Accept any certificate of the kubelet.' },
} as const satisfies Flags;

type LogFlags = FlagValues<typeof logFlags>;

export const logs = defineCommand({
  name: 'logs',
  summary: 'Print the logs for a container in a pod',
  usage: USAGE,
  example: `# Follow the log of a pod
kubectl logs -f web

# Print the log of a container from before its last crash
kubectl logs web -c app --previous

# Print the last lines of all pods with a label
kubectl logs -l app=web --prefix`,
  completes: { namesOf: 'pods' },
  flags: logFlags,
  *run(ctx, line) {
    const { args, flags, given } = line;
    const [name, inline] = args;
    if (args.length > 2 || (name === undefined && flags.selector === ''))
      throw ctx.usageError(`expected 'logs ${USAGE}'.\nPOD or TYPE/NAME is a required argument for the logs command`);
    if (args.length === 1 && flags.selector !== '')
      throw ctx.usageError('only a selector (-l) or a POD name is allowed');
    const pods = yield* findPods(ctx, name, flags);
    const container = inline ?? flags.container;
    if (flags['all-containers'] && container !== '')
      fail(`--all-containers=true should not be specified with container name ${container}`);
    if (inline !== undefined && given.has('container')) fail('only one of -c or an inline [CONTAINER] arg is allowed');
    const query = queryOf(line);
    const sources: LogSource[] = [];
    for (const pod of pods)
      for (const each of yield* chooseContainers(ctx, pod, container, flags)) sources.push({ pod, container: each });
    yield* printLogs(ctx, sources, query, flags);
  },
});

function* findPods(ctx: Context, name: string | undefined, flags: LogFlags): Task<readonly Pod[]> {
  const { selector } = flags;
  const { targets, errors } = yield* findObjects(
    ctx,
    name === undefined ? { args: ['pods'], selector } : { args: [withPodType(name)], isTyped: true },
  );
  const [error] = errors;
  if (error?.status?.reason === 'NotFound')
    fail(`error from server (NotFound): ${error.message} in namespace "${ctx.namespace}"`);
  failIfAny(errors);
  const [first] = targets;
  if (first === undefined) yield* ctx.complain(`No resources found in ${ctx.namespace} namespace.\n`);
  if (first === undefined || name === undefined) return targets.map(({ object }) => object as Pod);
  const pods = yield* podsOf(ctx, first.object, { purpose: 'logs', timeoutMs: flags['pod-running-timeout'] });
  if (flags['all-pods']) return pods;
  if (pods.length > 1) yield* ctx.complain(`Found ${pods.length} pods, using pod/${pods[0].metadata.name}\n`);
  return [pods[0]];
}

function queryOf({ flags, given }: CommandLine<typeof logFlags>): Parameters {
  const { since, 'since-time': sinceTime, 'limit-bytes': limit } = flags;
  const time = sinceTime === '' ? undefined : readGoTime(sinceTime, 'Time');
  if (time !== undefined && 'problem' in time) return fail(time.problem);
  if (time !== undefined && since !== 0) fail('at most one of `sinceTime` or `sinceSeconds` may be specified');
  if (limit < 0) fail('--limit-bytes must be greater than 0');
  if (since < 0) fail('--since must be greater than 0');
  if (flags.tail < -1) fail('--tail must be greater than or equal to -1');
  const tail = flags.selector !== '' && !given.has('tail') ? SELECTOR_TAIL : flags.tail;
  return {
    ...(flags.follow && { follow: 'true' }),
    ...(flags.previous && { previous: 'true' }),
    ...(flags.timestamps && { timestamps: 'true' }),
    ...(tail >= 0 && { tailLines: String(tail) }),
    ...(limit > 0 && { limitBytes: String(limit) }),
    ...(since > 0 && { sinceSeconds: String(Math.round(since / 1000)) }),
    ...(time && { sinceTime: time.text }),
  };
}

function* chooseContainers(ctx: Context, pod: Pod, container: string, flags: LogFlags): Task<readonly string[]> {
  const names = containersOf(pod).map(({ name }) => name);
  if (flags['all-containers']) return names;
  if (container === '') return [yield* defaultContainer(ctx, pod, { isQuiet: flags['all-pods'], isForLogs: true })];
  checkContainer(ctx, pod, container);
  return names.includes(container)
    ? [container]
    : fail(`container ${container} is not valid for pod ${pod.metadata.name}`);
}

function* printLogs(ctx: Context, sources: readonly LogSource[], query: Parameters, flags: LogFlags): Task<void> {
  const isParallel = flags.follow && sources.length > 1;
  const retries = flags.follow && !flags['ignore-errors'] && ctx.release.has('LogsFollowRetries');
  const hasPrefix = flags.prefix || flags['all-pods'];
  function* print(source: LogSource): Task<void> {
    const prefix = hasPrefix ? `[pod/${source.pod.metadata.name}/${source.container}] ` : isParallel ? '' : undefined;
    try {
      const attempt = (): Task<void> =>
        printLog(ctx, source, query, prefix === undefined ? undefined : (line) => prefix + line);
      yield* retries ? retryWhileRejected(ctx, flags['pod-running-timeout'], attempt) : attempt();
    } catch (error) {
      if (!flags['ignore-errors']) throw error;
      yield* ctx.print(`error: ${caught(error).message}\n`);
    }
  }
  if (!isParallel) {
    for (const source of sources) yield* print(source);
    return;
  }
  if (sources.length > flags['max-log-requests'])
    fail(
      `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${flags['max-log-requests']}, use --max-log-requests to increase the limit`,
    );
  const group = new TaskGroup();
  const haveEnded = new Promised<undefined>();
  let open = sources.length;
  function* follow(source: LogSource): Task<void> {
    yield* print(source);
    if (--open === 0) haveEnded.settle(undefined);
  }
  for (const source of sources) group.spawn(follow(source));
  yield* group.run(haveEnded.wait());
}

/** The server rejects the request until the container has started. */
function* retryWhileRejected(ctx: Context, timeoutMs: number, attempt: () => Task<void>): Task<void> {
  const deadlineMs = ctx.dateMs + timeoutMs;
  do {
    try {
      return yield* attempt();
    } catch (error) {
      yield* ctx.complain(`${caught(error).message}\n`);
      if (caught(error).status === undefined) throw error;
    }
    yield* ctx.process.sleep(RETRY_MS);
  } while (ctx.dateMs < deadlineMs);
  fail('context deadline exceeded');
}
