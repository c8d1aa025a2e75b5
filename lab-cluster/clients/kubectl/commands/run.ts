// `kubectl run`: creates a pod with one container, and attaches to it if the user asks.
import { detachKeysFlag } from '../pods/detach-keys.ts';
import { readImageTag } from '../../../api/core/pod/image-reference.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { resolveResource } from '../cli/discovery.ts';
import { caught, fail, KubectlError } from '../cli/errors.ts';
import type { FlagValues } from '../cli/flags.ts';
import { createObject, requireFlags } from '../create/generator.ts';
import { attachWhenStarted } from '../pods/attach-pod.ts';
import { streamFlags } from '../pods/pod-session.ts';
import type { JsonMap } from '../values.ts';
import { deletedText, deleteObject, deleteOptions, deletionFlags, waitUntilGone } from '../write/deletion.ts';
import { cut, integerOf, isVariableName, labelsOf } from '../write/flag-values.ts';
import { followObject } from '../write/follow-object.ts';
import { overridden, overrideFlags } from '../write/overrides.ts';
import { createWriter, type Place, recordFlag, saveConfigFlag, writeFlags, type Writer } from '../write/writer.ts';

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];
const DEPRECATED = 'has been deprecated, it is ignored by kubectl run and will be removed in a future release\n';

const runFlags = {
  ...writeFlags,
  ...saveConfigFlag,
  ...recordFlag,
  ...overrideFlags,
  ...streamFlags,
  ...detachKeysFlag,
  ...deletionFlags,
  wait: { ...deletionFlags.wait, default: true },
  filename: { type: 'strings', short: 'f', isHidden: true, help: 'Has no effect.' },
  image: { type: 'string', help: 'The image of the container. Required.' },
  'image-pull-policy': { type: 'string', values: PULL_POLICIES, help: 'Always, IfNotPresent or Never.' },
  command: { type: 'boolean', help: "The words after -- replace the image's entry point, not only its arguments." },
  env: { type: 'array', help: 'An environment variable, as KEY=VALUE.' },
  labels: { type: 'string', short: 'l', help: 'The labels of the pod, such as app=web,tier=front.' },
  annotations: { type: 'array', help: 'An annotation, as KEY=VALUE.' },
  port: { type: 'string', help: 'The port on which the container listens.' },
  expose: { type: 'boolean', help: 'Also create a Service for --port.' },
  privileged: { type: 'boolean', help: 'Run the container with all rights on the node.' },
  restart: {
    type: 'string',
    default: 'Always',
    values: RESTART_POLICIES,
    help: 'The restart policy: Always, OnFailure or Never.',
  },
  attach: { type: 'boolean', help: 'Wait for the container and show its output. -i implies it.' },
  rm: { type: 'boolean', help: 'Delete the pod when the attached session ends.' },
  'leave-stdin-open': { type: 'boolean', help: "Keep the container's standard input open after the first session." },
  'pod-running-timeout': { type: 'duration', default: 60_000, help: 'How long to wait for the pod.' },
} as const;

type RunFlags = FlagValues<typeof runFlags>;

export const run = defineCommand({
  name: 'run',
  summary: 'Run a particular image on the cluster',
  usage: 'NAME --image=image [--env="key=value"] [--port=port] [--command] -- [COMMAND] [args...]',
  example: 'kubectl run web --image=nginx --port=80\nkubectl run shell --image=busybox --restart=Never --rm -it -- sh',
  flags: runFlags,
  *run(ctx, line) {
    const [name, ...words] = line.args;
    const flags = { ...line.flags, attach: line.given.has('attach') ? line.flags.attach : line.flags.stdin };
    if (line.given.has('filename') && ctx.release.has('RunFilenameDeprecated')) {
      const isLong = ctx.process.argv.some((word) => word.startsWith('--filename'));
      yield* ctx.complain(`${isLong ? '' : `Flag shorthand -f ${DEPRECATED}`}Flag --filename ${DEPRECATED}`);
    }
    requireFlags(line, ['image']);
    const writer = yield* createWriter(ctx, line, 'kubectl-run');
    if (name === undefined || line.dashAt === 0) throw misuse(ctx, 'NAME is required for run');
    checkFlags(writer, flags);
    const labels = flags.labels === '' ? { run: name } : labelsOf(flags.labels);
    const change = (object: JsonMap): JsonMap => overridden(object, flags);
    const pod = (yield* createObject(writer, 'pods', podOf(name, labels, words, flags), { change })) as Pod;
    const isPodFirst = ctx.release.has('RunWithoutGenerators');
    if (isPodFirst && !flags.attach) yield* writer.reportTyped(pod, 'created');
    if (flags.expose) yield* expose(writer, name, labels, flags);
    if (!isPodFirst && !flags.attach) yield* writer.reportTyped(pod, 'created');
    if (!flags.attach) return;
    let failure: KubectlError | undefined;
    try {
      yield* attach(ctx, pod, flags);
    } catch (error) {
      failure = caught(error);
    }
    if (flags.rm)
      for (const type of flags.expose ? ['pods', 'services'] : ['pods'])
        yield* remove(writer, yield* placeOf(ctx, type, pod), flags);
    if (failure !== undefined) throw failure;
  },
});

function checkFlags({ ctx, dryRun }: Writer, flags: RunFlags): void {
  const isReworded = ctx.release.has('RunWithoutGenerators');
  if (flags.image === '') fail('--image is required');
  if (readImageTag(flags.image) === undefined)
    fail(`${isReworded ? 'invalid' : 'Invalid'} image name ${JSON.stringify(flags.image)}: invalid reference format`);
  if (flags.tty && !flags.stdin) throw misuse(ctx, '-i/--stdin is required for containers with -t/--tty=true');
  if (flags.expose && flags.port === '') throw misuse(ctx, '--port must be set when exposing a service');
  if (isReworded && !/^(?:[-+]?\d+)?$/.test(flags.port)) fail('--port must be a number');
  if (!RESTART_POLICIES.includes(flags.restart))
    throw misuse(ctx, `invalid restart policy: ${flags.restart}`, RESTART_POLICIES);
  if (flags.rm && !flags.attach) throw misuse(ctx, '--rm should only be used for attached containers');
  if (flags.attach && dryRun !== 'none')
    throw misuse(
      ctx,
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  const policy = flags['image-pull-policy'];
  if (policy !== '' && !PULL_POLICIES.includes(policy))
    throw misuse(ctx, `invalid image pull policy: ${policy}`, PULL_POLICIES);
}

function misuse(ctx: Context, message: string, valid?: readonly string[]): KubectlError {
  if (!ctx.release.has('RunWithoutGenerators')) return ctx.usageError(message);
  return new KubectlError(valid === undefined ? message : `${message}, valid values are: ${valid.join(', ')}`);
}

function podOf(name: string, labels: Labels, words: readonly string[], flags: RunFlags): JsonMap {
  const env = flags.env.map((text) => {
    const [key, value] = cut(text, '=');
    return value === undefined || !isVariableName(key) ? fail(`invalid env: ${text}`) : { name: key, value };
  });
  const annotations = flags.annotations.map((text) =>
    text.indexOf('=') > 0 ? cut(text, '=') : fail(`invalid annotations format: ${text}`),
  );
  const container = {
    name,
    image: flags.image,
    imagePullPolicy: flags['image-pull-policy'],
    [flags.command ? 'command' : 'args']: words,
    env,
    ports: flags.port !== '' && integerOf(flags.port) > 0 ? [{ containerPort: integerOf(flags.port) }] : [],
    stdin: flags.stdin,
    stdinOnce: flags.stdin && !flags['leave-stdin-open'],
    tty: flags.tty,
    securityContext: flags.privileged ? { privileged: true } : undefined,
  };
  return {
    metadata: { name, labels, annotations: Object.fromEntries(annotations) },
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: flags.restart },
  };
}

function* expose(writer: Writer, name: string, selector: Labels, flags: RunFlags): Task<void> {
  const port = integerOf(flags.port);
  const metadata = { name, labels: labelsOf(flags.labels) };
  const service = yield* createObject(writer, 'services', {
    metadata,
    spec: { selector, ports: [{ port, targetPort: port, protocol: 'TCP' }] },
  });
  const isFirst = !writer.ctx.release.has('RunWithoutGenerators');
  if (isFirst || !flags.attach) yield* writer.reportTyped(service, 'created');
  if (isFirst && flags.output === 'yaml') yield* writer.ctx.print('---\n');
}

function* placeOf(ctx: Context, type: string, { metadata: { namespace, name } }: Pod): Task<Place> {
  return { resource: yield* resolveResource(ctx, type), namespace, name };
}

/** For a pod that is not restarted, the command fails if the container did. */
function* attach(ctx: Context, pod: Pod, flags: RunFlags): Task<void> {
  const place = yield* placeOf(ctx, 'pods', pod);
  let latest = pod;
  function* waitFor(isReached: (status: Pod['status']) => boolean): Task<void> {
    const check = (found: Pod | undefined) =>
      finished(isReached((latest = found ?? fail(`pods "${place.name}" not found`)).status));
    if (!(yield* followObject<Pod>(ctx, place, flags['pod-running-timeout'], check)))
      fail('timed out waiting for the condition');
  }
  yield* waitFor(({ phase }) => phase !== 'Pending');
  yield* attachWhenStarted(ctx, latest, {
    ...flags,
    container: '',
    printsEarlyLog: ctx.release.has('RunPrintsEarlyLogs'),
  });
  if (flags['leave-stdin-open'] || flags.restart === 'Always') return;
  yield* waitFor(({ phase }) => phase === 'Succeeded' || (phase === 'Failed' && flags.restart === 'Never'));
  if (latest.status.phase === 'Succeeded') return;
  const { exitCode = 0, reason = '', message = '' } = latest.status.containerStatuses?.[0]?.state?.terminated ?? {};
  if (exitCode === 0) fail(`pod ${place.namespace}/${place.name} failed with unknown exit code`);
  const printed = `pod ${place.namespace}/${place.name} terminated (${reason})\n${message}`;
  throw new KubectlError(printed, { printed, exitCode });
}

/** An object that is already gone is no error. */
function* remove(writer: Writer, place: Place, flags: RunFlags): Task<void> {
  const options = deleteOptions(flags);
  try {
    const uid = yield* deleteObject(writer, place, options);
    if (!flags.quiet) yield* writer.ctx.print(`${deletedText(place, options)}\n`);
    if (flags.wait) yield* waitUntilGone(writer.ctx, place, uid, flags.timeout);
  } catch (error) {
    if (caught(error).status?.code !== 404) throw error;
  }
}
