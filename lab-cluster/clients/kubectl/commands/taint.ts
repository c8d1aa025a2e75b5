// `kubectl taint`: adds and removes the taints of nodes.
import { labelValue, qualifiedName } from '../../../api/shared/names/names.ts';
import { selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { findResource } from '../cli/discovery.ts';
import { fail, failIfAny, KubectlError } from '../cli/errors.ts';
import { type JsonMap, valueAt } from '../values.ts';
import { patchLocally } from '../write/local-patch.ts';
import { findTargets, forEach } from '../write/targets.ts';
import { cut } from '../write/flag-values.ts';
import { allFlag, createWriter, validateFlag, writeFlags } from '../write/writer.ts';

interface Taint {
  readonly key: string;
  readonly value?: string;
  /** Empty in a removal: any effect. */
  readonly effect: string;
}

export const taint = defineCommand({
  name: 'taint',
  summary: 'Update the taints on one or more nodes',
  usage: 'NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N',
  example:
    'kubectl taint node node-1 gpu=yes:NoSchedule\n\n# Remove the taint\nkubectl taint node node-1 gpu:NoSchedule-',
  completes: 'objects',
  flags: {
    ...writeFlags,
    ...validateFlag,
    ...selectorFlag,
    ...allFlag,
    overwrite: { type: 'boolean', help: 'Allow a new value for an existing taint.' },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, 'kubectl-taint');
    const isTaint = (arg: string): boolean => /[=:]|-$/.test(arg);
    const objects = args.filter((arg) => !isTaint(arg));
    const late = args.slice(objects.length).find((arg) => !isTaint(arg));
    if (late !== undefined) fail(`all resources must be specified before taint changes: ${late}`);
    const [type = ''] = cut(objects[0] ?? fail('one or more resources must be specified as <resource> <name>'), '/');
    if (objects.length === args.length) fail('at least one taint update is required');
    const { added, removed } = parseTaints(ctx, args.slice(objects.length));
    if (flags.all && flags.selector !== '') fail("setting 'all' parameter with a non empty selector is prohibited");
    if (!flags.all && flags.selector === '' && objects.length < 2)
      fail("at least one resource name must be specified since 'all' parameter is not set");
    if ((yield* findResource(ctx, type))?.kind !== 'Node')
      fail(`invalid resource type ${type}, only node types are supported`);
    const { targets, errors } = yield* findTargets(ctx, { ...flags, args: objects });
    yield* forEach(targets, errors, function* (target) {
      const present = (valueAt(target.object, ['spec', 'taints']) ?? []) as readonly Taint[];
      const existing = added.filter((one) => present.some((old) => matches(one, old))).map(({ key }) => key);
      if (existing.length > 0 && !flags.overwrite)
        fail(
          `node ${target.name} already has ${existing.join(',')} taint(s) with same effect(s) and --overwrite is false`,
        );
      const missing = removed.filter((one) => !present.some((old) => matches(one, old)));
      failIfAny(
        missing.map(({ key, effect }) => new KubectlError(`taint "${key}${effect && `:${effect}`}" not found`)),
      );
      const taints = [...added, ...present.filter((old) => ![...added, ...removed].some((one) => matches(one, old)))];
      const patch = { spec: { taints: taints.length > 0 ? taints : null } };
      const result = writer.isLocal
        ? patchLocally(target.object as unknown as JsonMap, 'merge', patch)
        : yield* writer.patch(target, 'strategic-merge', patch);
      const isMixed = flags.overwrite || (added.length > 0 && removed.length > 0);
      yield* writer.report(result, isMixed ? 'modified' : added.length > 0 ? 'tainted' : 'untainted');
    });
  },
});

function matches({ key, effect }: Taint, other: Taint): boolean {
  return key === other.key && (effect === '' || effect === other.effect);
}

function parseTaints(
  ctx: Context,
  texts: readonly string[],
): { readonly added: readonly Taint[]; readonly removed: readonly Taint[] } {
  const removed = texts.filter((text) => text.endsWith('-')).map((text) => parseTaint(ctx, text.slice(0, -1)));
  const added: Taint[] = [];
  for (const text of texts.filter((one) => !one.endsWith('-'))) {
    const parsed = parseTaint(ctx, text);
    const { key, value = '', effect } = parsed;
    if (added.some((other) => matches(parsed, other)))
      throw ctx.usageError(`duplicated taints with the same key and effect: {${key} ${value} ${effect} <nil>}`);
    const removal = removed.find((other) => matches(other, parsed));
    if (removal !== undefined)
      fail(`can not both modify and remove the following taint(s) in the same command: ${key}=${removal.effect}`);
    added.push(parsed);
  }
  return { added, removed };
}

function parseTaint(ctx: Context, text: string): Taint {
  const [pair = '', effect, ...rest] = text.split(':');
  const [key = '', value = '', ...more] = effect === undefined ? [pair] : pair.split('=');
  if (rest.length > 0) throw ctx.usageError(`invalid taint spec: ${text}`);
  if (effect !== undefined && !['NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect))
    throw ctx.usageError(`invalid taint effect: ${effect}, unsupported taint effect`);
  if (more.length > 0) throw ctx.usageError(`invalid taint spec: ${text}`);
  const problems = labelValue(value).length > 0 ? labelValue(value) : qualifiedName(key);
  if (problems.length > 0) throw ctx.usageError(`invalid taint spec: ${text}, ${problems.join('; ')}`);
  return { key, ...(value !== '' && { value }), effect: effect ?? '' };
}
