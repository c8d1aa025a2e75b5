// `kubectl cordon`, `uncordon` and `drain`: close a node to new pods, and evict those that it has.
// Models kubectl/pkg/drain.
import type { Pod } from '../../../api/core/pod/types.ts';
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { goDuration } from '../../../base/text/duration.ts';
import { findObjects, selectorFlag, type Target } from '../cli/builder.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import { type Context, statusOf } from '../cli/context.ts';
import { caught, fail, failIfAny, KubectlError } from '../cli/errors.ts';
import type { FlagValues } from '../cli/flags.ts';
import { valueAt } from '../values.ts';
import { type DrainPlan, planDrain } from '../write/drain-plan.ts';
import { createWriter, dryRunFlag, type Writer } from '../write/writer.ts';

const RETRY_MS = 5000;
const POLL_MS = 1000;

const drainFlags = {
  ...dryRunFlag,
  ...selectorFlag,
  force: { type: 'boolean', help: 'Also remove pods without a controller. Nothing creates them again.' },
  'ignore-daemonsets': { type: 'boolean', help: 'Leave the pods of DaemonSets on the node.' },
  'delete-emptydir-data': { type: 'boolean', help: 'Also remove pods with emptyDir volumes, whose data is lost.' },
  'disable-eviction': { type: 'boolean', help: 'Delete the pods, which ignores PodDisruptionBudgets.' },
  'grace-period': {
    type: 'int',
    default: -1,
    help: 'The seconds that a pod has to stop. A negative number means its own setting.',
  },
  'pod-selector': { type: 'string', help: 'Remove only the pods with these labels.' },
  'skip-wait-for-delete-timeout': {
    type: 'int',
    help: 'Do not wait for pods whose deletion is overdue by this many seconds.',
  },
  timeout: { type: 'duration', help: 'How long to try. 0 means no limit.' },
} as const;

type DrainFlags = FlagValues<typeof drainFlags>;

export const cordon = defineCordon('cordon', 'Mark node as unschedulable');
export const uncordon = defineCordon('uncordon', 'Mark node as schedulable');

function defineCordon(name: 'cordon' | 'uncordon', summary: string): Command {
  return defineCommand({
    name,
    summary,
    usage: 'NODE',
    completes: { namesOf: 'nodes' },
    flags: { ...dryRunFlag, ...selectorFlag },
    *run(ctx, line) {
      const writer = yield* createWriter(ctx, line);
      for (const node of yield* findNodes(ctx, name, line.args, line.flags.selector))
        yield* markNode(writer, node, name);
    },
  });
}

export const drain = defineCommand({
  name: 'drain',
  summary: 'Drain node in preparation for maintenance',
  usage: 'NODE',
  example: 'kubectl drain node-1 --ignore-daemonsets',
  completes: { namesOf: 'nodes' },
  flags: drainFlags,
  *run(ctx, line) {
    const writer = yield* createWriter(ctx, line);
    const nodes = yield* findNodes(ctx, 'drain', line.args, line.flags.selector);
    for (const node of nodes) yield* markNode(writer, node, 'cordon');
    const failures = new Map<string, readonly string[]>();
    for (const { name, object } of nodes) {
      const errors = yield* drainNode(writer, name, line.flags);
      if (errors.length === 0) yield* writer.report(object, 'drained');
      else {
        failures.set(name, errors);
        yield* ctx.complain(
          `error: unable to drain node "${name}" due to error: ${aggregate(errors)}, continuing command...\n`,
        );
      }
    }
    if (failures.size === 0) return;
    yield* ctx.complain(
      `There are pending nodes to be drained:\n${[...failures.keys()].map((name) => ` ${name}\n`).join('')}`,
    );
    const printed = [...failures.values()].flat().join('\n');
    throw new KubectlError(printed, { printed });
  },
});

function* findNodes(ctx: Context, command: string, args: readonly string[], selector: string): Task<readonly Target[]> {
  if (args.length === 0 && selector === '') throw ctx.usageError(`USAGE: ${command} NODE [flags]`);
  if (args.length > 0 && selector !== '')
    throw ctx.usageError('error: cannot specify both a node name and a --selector option');
  const named = args.length === 0 ? ['nodes'] : args.map((arg) => (arg.includes('/') ? arg : `nodes/${arg}`));
  const { targets, errors } = yield* findObjects(ctx, { args: named, selector });
  failIfAny(errors);
  for (const {
    resource: { group, version, plural },
  } of targets)
    if (plural !== 'nodes') fail(`expected resource of type node, got "${group}/${version}, Resource=${plural}"`);
  return targets;
}

function* markNode(writer: Writer, node: Target, verb: 'cordon' | 'uncordon'): Task<void> {
  const isClosed = valueAt(node.object, ['spec', 'unschedulable']) === true;
  if (isClosed === (verb === 'cordon')) return yield* writer.report(node.object, `already ${verb}ed`);
  try {
    if (!writer.isLocal)
      yield* writer.patch(node, 'strategic-merge', { spec: { unschedulable: isClosed ? null : true } });
    yield* writer.report(node.object, `${verb}ed`);
  } catch (error) {
    yield* writer.ctx.complain(`error: unable to ${verb} node "${node.name}": ${caught(error).message}\n`);
  }
}

/** Returns the errors. */
function* drainNode(writer: Writer, node: string, flags: DrainFlags): Task<readonly string[]> {
  const { ctx } = writer;
  const { pods, warnings, errors } = yield* planFor(ctx, node, flags);
  if (errors.length > 0) return errors;
  if (warnings.length > 0) yield* ctx.warn(warnings.join('; '));
  if (writer.isLocal) {
    yield* ctx.print(
      pods.map(({ metadata }) => `evicting pod ${metadata.namespace}/${metadata.name} (dry run)\n`).join(''),
    );
    return [];
  }
  const failures = yield* removePods(writer, pods, flags);
  if (failures.length === 0) return [];
  const pending = (yield* planFor(ctx, node, flags)).pods.map(({ metadata }) => `pod/${metadata.name}\n`).join('');
  yield* ctx.complain(
    `There are pending pods in node "${node}" when an error occurred: ${aggregate(failures)}\n${pending}`,
  );
  return failures;
}

function* planFor(ctx: Context, node: string, flags: DrainFlags): Task<DrainPlan> {
  const query = { fieldSelector: `spec.nodeName=${node}`, labelSelector: flags['pod-selector'] };
  const { items } = yield* ctx.request<ObjectList<Pod>>({ method: 'GET', path: '/api/v1/pods', query });
  return planDrain(
    items.filter((pod) => !isOverdue(ctx, pod, flags)),
    flags,
    ctx.release,
  );
}

function isOverdue(ctx: Context, { metadata }: Pod, { 'skip-wait-for-delete-timeout': seconds }: DrainFlags): boolean {
  return (
    seconds > 0 &&
    metadata.deletionTimestamp !== undefined &&
    ctx.dateMs - parseDateMs(metadata.deletionTimestamp) > seconds * 1000
  );
}

/**
 * Handles all pods side by side: each second it retries the refused evictions that are due, and looks for the evicted
 * pods.
 */
function* removePods(writer: Writer, pods: readonly Pod[], flags: DrainFlags): Task<readonly string[]> {
  const { ctx } = writer;
  const endMs = flags.timeout > 0 ? ctx.dateMs + flags.timeout : Number.POSITIVE_INFINITY;
  const failures: string[] = [];
  /** When to ask again, or `accepted`. */
  const pending = new Map<Pod, number | 'accepted'>(pods.map((pod) => [pod, 0]));
  for (;;) {
    for (const [pod, state] of pending) {
      const { name, namespace } = pod.metadata;
      const isLate = ctx.dateMs >= endMs;
      let next: typeof state | 'done' = state;
      try {
        if (state === 'accepted') {
          if (yield* isGone(ctx, pod, flags)) next = 'done';
          else if (isLate)
            fail(
              `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: context deadline exceeded`,
            );
          if (next === 'done') yield* ctx.print(`pod/${name} ${flags['disable-eviction'] ? 'deleted' : 'evicted'}\n`);
        } else if (ctx.dateMs >= state) {
          if (!flags['disable-eviction']) yield* ctx.print(`evicting pod ${namespace}/${name}${writer.suffix}\n`);
          if (isLate)
            fail(
              `error when evicting pods/"${name}" -n "${namespace}": global timeout reached: ${goDuration(flags.timeout)}`,
            );
          next = !(yield* requestRemoval(writer, pod, flags))
            ? ctx.dateMs + RETRY_MS
            : writer.dryRun === 'server'
              ? 'done'
              : 'accepted';
        }
      } catch (error) {
        failures.push(caught(error).message);
        next = 'done';
      }
      if (next === 'done') pending.delete(pod);
      else pending.set(pod, next);
    }
    if (pending.size === 0) return failures;
    yield* ctx.process.sleep(POLL_MS);
  }
}

function podPath({ metadata }: Pod): string {
  return `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
}

/** Returns false if a budget refuses for now. */
function* requestRemoval({ ctx, dryRun }: Writer, pod: Pod, flags: DrainFlags): Task<boolean> {
  const { name, namespace } = pod.metadata;
  const seconds = flags['grace-period'];
  const deleteOptions = {
    ...(seconds >= 0 && { gracePeriodSeconds: seconds }),
    ...(dryRun === 'server' && { dryRun: ['All'] }),
  };
  const headers = { 'content-type': 'application/json' };
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions };
  const response = yield* ctx.send(
    flags['disable-eviction']
      ? { method: 'DELETE', path: podPath(pod), headers, body: deleteOptions }
      : { method: 'POST', path: `${podPath(pod)}/eviction`, headers, body: eviction },
  );
  if (response.code < 400 || response.code === 404) return true;
  const start = `error when evicting pods/"${name}" -n "${namespace}"`;
  if (response.code !== 429) fail(`${start}: ${statusOf(response).message}`);
  yield* ctx.complain(`${start} (will retry after ${goDuration(RETRY_MS)}): ${statusOf(response).message}\n`);
  return false;
}

function* isGone(ctx: Context, pod: Pod, flags: DrainFlags): Task<boolean> {
  try {
    const present = yield* ctx.request<Pod>({ method: 'GET', path: podPath(pod) });
    return present.metadata.uid !== pod.metadata.uid || isOverdue(ctx, present, flags);
  } catch (error) {
    if (caught(error).status?.code === 404) return true;
    throw error;
  }
}
