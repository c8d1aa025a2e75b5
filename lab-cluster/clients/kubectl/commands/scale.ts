// `kubectl scale`: sets the number of replicas through the subresource `scale`.
import { patchLocally } from '../write/local-patch.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { fileFlags, selectorFlag, type Target } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { fail, failIfAny } from '../cli/errors.ts';
import { requireFlags } from '../create/generator.ts';
import { printFlags } from '../print/printer.ts';
import { valueAt } from '../values.ts';
import { followObject } from '../write/follow-object.ts';
import { findTargets } from '../write/targets.ts';
import { hasGoType } from '../resources.ts';
import { allFlag, CHANGE_CAUSE, createWriter, dryRunFlag, recordFlag, subpath, type Writer } from '../write/writer.ts';

export const scale = defineCommand({
  name: 'scale',
  summary: 'Set a new size for a deployment, replica set, or replication controller',
  usage: '[--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME)',
  example: 'kubectl scale deployment web --replicas=3',
  completes: 'objects',
  flags: {
    ...printFlags,
    ...dryRunFlag,
    ...fileFlags,
    ...selectorFlag,
    ...allFlag,
    ...recordFlag,
    replicas: { type: 'int', help: 'The new number of replicas. Required.' },
    'current-replicas': { type: 'int', default: -1, help: 'Scale only if the object has this many replicas.' },
    'resource-version': { type: 'string', help: 'Scale only if the object has this resourceVersion.' },
    timeout: { type: 'duration', help: 'How long to wait for the new replicas. 0 means not to wait.' },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    const { replicas, 'current-replicas': current, 'resource-version': version } = flags;
    requireFlags(line, ['replicas']);
    const writer = yield* createWriter(ctx, line);
    if (replicas < 0) fail('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
    if (current < -1) fail('The --current-replicas must specify an integer of -1 or greater');
    const { targets, errors } = yield* findTargets(ctx, { ...flags, args });
    if (version !== '' && targets.length > 1) fail('cannot use --resource-version with multiple resources');
    if (targets.length === 0 && ctx.release.has('ScaleReportsServerError')) failIfAny(errors);
    const reasons = errors.map(({ message }) => message);
    if (targets.length === 0)
      fail(
        `no objects passed to scale${reasons.length > 1 ? ` [${reasons.join(', ')}]` : reasons.map((text) => ` ${text}`).join('')}`,
      );
    for (const target of targets) {
      if (!writer.isLocal) {
        if (current === -1 && version === '') yield* writer.patch(target, 'merge', { spec: { replicas } }, 'scale');
        else yield* scaleIfUnchanged(writer, target, { replicas, current, version });
        if (flags.record)
          yield* writer.patch(target, 'merge', { metadata: { annotations: { [CHANGE_CAUSE]: writer.changeCause } } });
      }
      const isScaled = function* (object?: KubeObject): Task<boolean> {
        // A custom kind can have its replicas anywhere in its status.
        const shown = hasGoType(target.object)
          ? object
          : yield* ctx.request({ method: 'GET', path: subpath(target, 'scale') });
        return (valueAt(shown, ['status', 'replicas']) ?? 0) === replicas;
      };
      if (flags.timeout > 0 && writer.dryRun === 'none' && !(yield* followObject(ctx, target, flags.timeout, isScaled)))
        fail(`timed out waiting for "${target.name}" to be synced`);
      const showsResult = ctx.release.has('ScalePrintsNewReplicas') && ['', 'apps'].includes(target.resource.group);
      yield* writer.report(
        showsResult ? patchLocally({ ...target.object }, 'merge', { spec: { replicas } }) : target.object,
        'scaled',
      );
    }
    failIfAny(errors);
  },
});

function* scaleIfUnchanged(
  writer: Writer,
  target: Target,
  { replicas, current, version }: { readonly replicas: number; readonly current: number; readonly version: string },
): Task<void> {
  const found = yield* writer.ctx.request<KubeObject & { spec: { replicas?: number } }>({
    method: 'GET',
    path: subpath(target, 'scale'),
  });
  const [present, { resourceVersion }] = [found.spec.replicas ?? 0, found.metadata];
  if (current !== -1 && present !== current) fail(`Expected replicas to be ${current}, was ${present}`);
  if (version !== '' && resourceVersion !== version)
    fail(`Expected resource version to be ${version}, was ${resourceVersion}`);
  yield* writer.replace(target, { ...found, spec: { replicas } }, 'scale');
}
