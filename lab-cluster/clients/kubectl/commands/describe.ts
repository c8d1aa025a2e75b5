// `kubectl describe`: prints objects with their related objects and events.
// Models kubectl/pkg/cmd/describe.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { allNamespacesFlag, fileFlags, findObjects, selectorFlag, type Target } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail, failIfAny } from '../cli/errors.ts';
import { describeObject } from '../describe/describe.ts';
import type { Reading } from '../describe/describer.ts';

export const describe = defineCommand({
  name: 'describe',
  summary: 'Show details of a specific resource or group of resources',
  usage: '(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)',
  example: `# Describe a node
kubectl describe node node-1

# Describe the pods whose names begin with web
kubectl describe pods web`,
  completes: 'objects',
  flags: {
    ...fileFlags,
    ...selectorFlag,
    ...allNamespacesFlag,
    'chunk-size': { type: 'int', default: 500, help: 'Has no effect: lists are read in one request.' },
    'show-events': {
      type: 'boolean',
      default: true,
      help: 'Also print the events of each object.',
      since: [
        'DescribeEventsOfOneOnly',
        { help: 'Also print events. Off by default for several objects and for a name prefix.' },
      ],
    },
  },
  *run(ctx, { args, flags, given }) {
    if (args.length === 0 && flags.filename.length === 0 && flags.kustomize === '')
      fail(
        'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.\n',
      );
    const { targets, errors } = yield* findObjects(ctx, { ...flags, args, listsByDefault: true });
    const { release } = ctx;
    const omitsEvents = release.has('DescribeEventsOfOneOnly') && (errors.length > 0 || targets.length > 1);
    const showsEvents = given.has('show-events') ? flags['show-events'] : !omitsEvents;
    const textOf = ({ object }: Target): Task<string> =>
      read(ctx, describeObject(object, { nowMs: ctx.dateMs, showsEvents, release }));
    const [type = '', prefix = ''] = args;
    if (args.length === 2 && !type.includes('/') && errors.length === 1 && errors[0]?.status?.reason === 'NotFound') {
      const all = yield* findObjects(ctx, { args: [type], listsByDefault: true });
      const matching = all.targets.filter(({ name }) => name.startsWith(prefix));
      for (const target of matching) yield* ctx.print(`${yield* textOf(target)}\n`);
      if (matching.length > 0) return yield* noteAssumptions(ctx, matching);
    }
    for (const [at, target] of targets.entries()) {
      const text = yield* textOf(target);
      yield* ctx.print(at === 0 ? text : `\n\n${text}`);
    }
    yield* noteAssumptions(ctx, targets);
    failIfAny(errors);
    if (targets.length === 0)
      yield* ctx.complain(
        flags['all-namespaces'] ? 'No resources found\n' : `No resources found in ${ctx.namespace} namespace.\n`,
      );
  },
});

/**
 * Simplified: the placeholder for an unknown image answers every path, so a probe with a wrong path passes. Servers
 * skip options.
 */
function* noteAssumptions(ctx: Context, targets: readonly Target[]): Task<undefined> {
  const notes = new Set<string>();
  for (const { object } of targets) {
    const { kind, spec } = object as {
      readonly kind?: string;
      readonly spec?: { readonly containers?: readonly Container[] };
    };
    if (kind !== 'Pod') continue;
    for (const container of spec?.containers ?? []) {
      const { image = '', startupProbe, readinessProbe, livenessProbe } = container;
      const skipped = ctx.link.noteOnServer?.(container, object as Pod);
      if (skipped !== undefined) notes.add(skipped);
      const paths = new Set(
        [startupProbe, readinessProbe, livenessProbe].flatMap((probe) => probe?.httpGet?.path ?? []),
      );
      if (paths.size > 0 && ctx.link.isUnknownImage?.(image) === true)
        notes.add(
          `kubelab does not know the image ${image}, and assumes that it serves each probe's path: ${[...paths].join(', ')}\n`,
        );
    }
  }
  for (const note of notes) yield* ctx.complain(note);
  return undefined;
}

function* read<T>(ctx: Context, reading: Reading<T>): Task<T> {
  let step = reading.next();
  while (step.done !== true) step = reading.next(yield* ctx.send(step.value));
  return step.value;
}
