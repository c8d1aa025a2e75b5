// `kubectl rollout`: follows, lists, undoes, restarts and pauses the rollouts of Deployments, DaemonSets and
// StatefulSets.
import { lastApplied } from '../apply-object.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { fileFlags, findObjects, type Found, type Selection, selectorFlag, type Target } from '../cli/builder.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { Fields } from '../describe/fields.ts';
import { podTemplateLines } from '../describe/pod.ts';
import { printFlags } from '../print/printer.ts';
import { alignTabs } from '../print/tab-writer.ts';
import { qualified } from '../resources.ts';
import { type Revision, revisionsOf } from '../revisions.ts';
import { isEqual, type JsonMap, valueAt } from '../values.ts';
import { followObject } from '../write/follow-object.ts';
import { patchLocally } from '../write/local-patch.ts';
import { progressOf, type Workload } from '../write/rollout-progress.ts';
import { forEach, hasFiles, withPrefix } from '../write/targets.ts';
import { CHANGE_CAUSE, createWriter, dryRunFlag, managerFlag, type Writer } from '../write/writer.ts';

const KINDS = ['Deployment', 'DaemonSet', 'StatefulSet'];
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';
const shared = { usage: '(TYPE NAME | TYPE/NAME) [flags]', completes: 'objects' } as const;
const targetFlags = { ...fileFlags, ...selectorFlag } as const;

const status = defineCommand({
  ...shared,
  name: 'status',
  summary: 'Show the status of the rollout',
  flags: {
    ...targetFlags,
    revision: { type: 'int', help: 'Fail if the Deployment has another revision.' },
    timeout: { type: 'duration', help: 'How long to wait. 0 means no limit.' },
    watch: { type: 'boolean', short: 'w', default: true, help: 'Wait until the rollout has ended.' },
  },
  *run(ctx, { args, flags }) {
    if (flags.revision < 0) fail(`revision must be a positive integer: ${flags.revision}`);
    const { targets, errors } = yield* findWorkloads(ctx, { ...flags, args });
    yield* forEach(targets, errors, function* (target) {
      const { kind } = target.object;
      if (!KINDS.includes(kind)) fail(`no status viewer has been implemented for ${qualified(kind, target.resource)}`);
      const hasEnded = yield* followObject<Workload>(ctx, target, flags.timeout, function* (workload) {
        const { state, text } = progressOf(workload ?? fail('object has been deleted'), flags.revision);
        yield* ctx.print(`${state === 'failed' ? fail(text) : text}\n`);
        return state === 'done' || !flags.watch;
      });
      if (!hasEnded) fail('timed out waiting for the condition');
    });
  },
});

const history = defineCommand({
  ...shared,
  name: 'history',
  summary: 'View rollout history',
  flags: { ...printFlags, ...targetFlags, revision: { type: 'int', help: 'Show the pod template of this revision.' } },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line);
    if (flags.revision < 0) fail(`revision must be a positive integer: ${flags.revision}`);
    const { targets, errors } = yield* findWorkloads(ctx, { ...flags, args });
    yield* forEach(targets, errors, function* (target) {
      const all = (yield* readRevisions(ctx, target, 'history viewer')).toReversed();
      const shown = all.filter(({ number }) => flags.revision === 0 || number === flags.revision);
      const [first] = shown;
      if (flags.revision > 0 && first === undefined) fail('unable to find the specified revision');
      if (flags.output !== '')
        for (const revision of shown) yield* writer.reportTyped(objectAt(target.object, revision), '');
      else if (first === undefined) yield* writer.report(target.object, '\nNo rollout history found.');
      else if (flags.revision > 0)
        yield* writer.report(
          target.object,
          `with revision #${first.number}\n${templateText(writer, recordedTemplate(first))}`,
        );
      else {
        const rows = shown.map(
          ({ number, record }) => `${number}\t${record.metadata.annotations?.[CHANGE_CAUSE] ?? '<none>'}\n`,
        );
        yield* writer.report(
          target.object,
          `\n${alignTabs(`REVISION\tCHANGE-CAUSE\n${rows.join('')}`, { padding: 2, minWidth: 0 })}`,
        );
      }
    });
  },
});

const undo = defineCommand({
  ...shared,
  name: 'undo',
  summary: 'Undo a previous rollout',
  flags: {
    ...printFlags,
    ...dryRunFlag,
    ...targetFlags,
    'to-revision': { type: 'int', help: 'The revision to return to. 0 means the one before the newest.' },
  },
  *run(ctx, line) {
    const writer = yield* createWriter(ctx, line);
    const { targets, errors } = yield* findWorkloads(ctx, { ...line.flags, args: line.args });
    yield* forEach(targets, errors, function* (target) {
      if (ctx.release.has('RolloutUndoWarning') && target.object.metadata.annotations?.[lastApplied] !== undefined)
        yield* ctx.warn(
          `resource ${target.resource.plural}/${target.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${lastApplied} annotation, ` +
            "which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.",
        );
      yield* writer.reportTyped(target.object, yield* rollBack(writer, target, line.flags['to-revision']));
    });
  },
});

const pause = definePatch('pause', 'paused', 'Mark the provided resource as paused', (object) => {
  if (object.kind !== 'Deployment') return 'pausing is not supported';
  return isPaused(object) ? 'is already paused' : { paused: true };
});

const resume = definePatch('resume', 'resumed', 'Resume a paused resource', (object) => {
  if (object.kind !== 'Deployment') return 'resuming is not supported';
  return isPaused(object) ? { paused: null } : 'is not paused';
});

const restart = definePatch('restart', 'restarted', 'Restart a resource', (object, ctx) => {
  if (!KINDS.includes(object.kind)) return 'restarting is not supported';
  if (isPaused(object)) return "can't restart paused deployment (run rollout resume first)";
  const now = new Date(ctx.dateMs).toISOString().replace(/\.\d+/, '');
  if (valueAt(object, ['spec', 'template', 'metadata', 'annotations', RESTARTED_AT]) === now)
    fail(
      `failed to create patch for ${object.metadata.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
    );
  return { template: { metadata: { annotations: { [RESTARTED_AT]: now } } } };
});

export const rollout = defineCommand({
  name: 'rollout',
  summary: 'Manage the rollout of a resource',
  example: 'kubectl rollout status deployment/web\nkubectl rollout undo deployment/web',
  subcommands: [history, pause, restart, resume, status, undo],
});

/** `specPatch` returns the change of the spec, or why there is none. */
function definePatch(
  name: string,
  operation: string,
  summary: string,
  specPatch: (object: KubeObject, ctx: Context) => JsonMap | string,
): Command {
  return defineCommand({
    ...shared,
    name,
    summary,
    flags: { ...printFlags, ...managerFlag, ...targetFlags },
    *run(ctx, line) {
      const writer = yield* createWriter(ctx, line, 'kubectl-rollout');
      const { targets, errors } = yield* findWorkloads(ctx, { ...line.flags, args: line.args });
      yield* forEach(targets, errors, function* (target) {
        const { resource, object } = target;
        const spec = specPatch(object, ctx);
        if (typeof spec === 'string') fail(`error: ${qualified(resource.plural, resource)} "${target.name}" ${spec}`);
        yield* writer.reportTyped(
          yield* withPrefix('failed to patch: ', writer.patch(target, 'strategic-merge', { spec })),
          operation,
        );
      });
    },
  });
}

function* findWorkloads(ctx: Context, selection: Selection): Task<Found> {
  if (selection.args?.length === 0 && !hasFiles(selection)) fail('required resource not specified');
  const found = yield* findObjects(ctx, { ...selection, listsByDefault: true, isTyped: true });
  if (found.targets.length + found.errors.length === 0)
    yield* ctx.complain(`No resources found in ${ctx.namespace} namespace.\n`);
  return found;
}

function isPaused(object: KubeObject): boolean {
  return valueAt(object, ['spec', 'paused']) === true;
}

/** `feature` names what another kind lacks. */
function* readRevisions(
  ctx: Context,
  { object, resource, namespace }: Target,
  feature: string,
): Task<readonly Revision[]> {
  if (!KINDS.includes(object.kind))
    fail(`no ${feature} has been implemented for "${qualified(object.kind, resource)}"`);
  const kind = object.kind === 'Deployment' ? 'ReplicaSet' : 'ControllerRevision';
  const { items } = yield* ctx.request<ObjectList>({
    method: 'GET',
    path: `/apis/apps/v1/namespaces/${namespace}/${kind.toLowerCase()}s`,
  });
  return revisionsOf(
    object,
    items.map((item) => ({ ...item, apiVersion: 'apps/v1', kind })),
  );
}

/** What `-o` prints for a revision. */
function objectAt(workload: KubeObject, { record, patch }: Revision): object {
  return record.kind === 'ReplicaSet' ? record : patchLocally(workload as unknown as JsonMap, 'strategic-merge', patch);
}

/** A ReplicaSet's template is shown with its hash and the cause of the change. */
function recordedTemplate({ record, template }: Revision): PodTemplateSpec {
  if (record.kind !== 'ReplicaSet') return template;
  const own = valueAt(record, ['spec', 'template']) as PodTemplateSpec;
  const cause = record.metadata.annotations?.[CHANGE_CAUSE];
  return cause === undefined
    ? own
    : { ...own, metadata: { ...own.metadata, annotations: { ...own.metadata?.annotations, [CHANGE_CAUSE]: cause } } };
}

/** Returns the text after the object's name. */
function* rollBack(writer: Writer, target: Target, wanted: number): Task<string> {
  const { object } = target;
  const isDeployment = object.kind === 'Deployment';
  const revisions = yield* readRevisions(writer.ctx, target, 'rollbacker');
  const revision = wanted === 0 ? revisions[1] : revisions.find(({ number }) => number === wanted);
  if (revision === undefined && wanted !== 0) fail(`unable to find specified revision ${wanted} in history`);
  if (revision === undefined)
    fail(
      isDeployment ? `no rollout history found for deployment "${target.name}"` : 'no last revision to roll back to',
    );
  if (writer.isLocal) {
    const template = isDeployment
      ? (valueAt(revision.record, ['spec', 'template']) as PodTemplateSpec)
      : revision.template;
    return `${isDeployment ? '' : 'will roll back to '}${templateText(writer, template)}`;
  }
  if (isPaused(object))
    fail("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again");
  if (isEqual(revision.template, valueAt(object, ['spec', 'template'])))
    return `skipped rollback (current template already matches revision ${wanted})`;
  yield* withPrefix(
    `failed restoring revision ${wanted}: `,
    writer.patch(target, isDeployment ? 'json' : 'strategic-merge', revision.patch),
  );
  return 'rolled back';
}

/** Unlike `kubectl describe`, this leaves the tabs in the text. */
function templateText({ ctx }: Writer, template: PodTemplateSpec): string {
  return `${podTemplateLines(new Fields(template), ctx.release).join('\n')}\n`;
}
