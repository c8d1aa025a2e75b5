// `kubectl label` and `kubectl annotate`: set and remove the labels or annotations of objects.
import { labelValue } from '../../../api/shared/names/names.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { allNamespacesFlag, fieldSelectorFlag, fileFlags, selectorFlag, type Target } from '../cli/builder.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import { fail, failIfAny, KubectlError } from '../cli/errors.ts';
import { isEqual, type JsonMap } from '../values.ts';
import { patchLocally } from '../write/local-patch.ts';
import { findTargets, forEach, hasFiles, localFlag, splitChanges } from '../write/targets.ts';
import { cut } from '../write/flag-values.ts';
import { allFlag, CHANGE_CAUSE, createWriter, recordFlag, writeFlags, type Writer } from '../write/writer.ts';

type Noun = 'label' | 'annotation';
/** A key with the value null is removed. */
type Changes = ReadonlyMap<string, string | null>;

export const label = definePairCommand('label', 'label');
export const annotate = definePairCommand('annotate', 'annotation');

function definePairCommand(name: string, noun: Noun): Command {
  return defineCommand({
    name,
    summary: `Update the ${noun}s on a resource`,
    usage: '[--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version]',
    example: `kubectl ${name} pod web owner=ann\n\n# Remove the ${noun}\nkubectl ${name} pod web owner-`,
    completes: 'objects',
    flags: {
      ...writeFlags,
      ...fileFlags,
      ...selectorFlag,
      ...fieldSelectorFlag,
      ...allNamespacesFlag,
      ...allFlag,
      ...localFlag,
      ...recordFlag,
      list: { type: 'boolean', help: `Print the ${noun}s.` },
      overwrite: { type: 'boolean', help: `Allow a new value for an existing ${noun}.` },
      'resource-version': { type: 'string', help: 'Change the object only if it has this resourceVersion.' },
    },
    *run(ctx, line) {
      const { flags } = line;
      const writer = yield* createWriter(ctx, line, `kubectl-${name}`);
      const { objects, changes: written } = splitChanges(line.args, noun);
      const changes = parseChanges(written, noun);
      if (flags.list && flags.output !== '') fail('--list and --output may not be specified together');
      if (objects.length === 0 && !hasFiles(flags))
        fail('one or more resources must be specified as <resource> <name> or <resource>/<name>');
      if (changes.size === 0 && !flags.list) fail(`at least one ${noun} update is required`);
      const { targets, errors } = yield* findTargets(ctx, { ...flags, args: objects });
      const resourceVersion = flags['resource-version'];
      if (resourceVersion !== '' && targets.length > 1)
        fail('--resource-version may only be used with a single resource');
      yield* forEach(targets, errors, function* (target) {
        const before = target.object.metadata[`${noun}s`] ?? {};
        if (!flags.overwrite) checkOverwrites(before, changes, noun);
        const patch = {
          metadata: { [`${noun}s`]: Object.fromEntries(changes), ...(resourceVersion !== '' && { resourceVersion }) },
        };
        const changed = patchLocally(target.object as unknown as JsonMap, 'merge', patch);
        const after = (changed['metadata'] as Record<string, JsonMap>)[`${noun}s`] ?? {};
        if (flags.list) return yield* list(writer, target, after, targets.length > 1 ? noun : undefined);
        for (const [key, value] of noun === 'label' && !writer.isLocal ? changes : [])
          if (value === null && !Object.hasOwn(before, key)) yield* ctx.print(`label "${key}" not found.\n`);
        const isExact = noun === 'label' && ctx.release.has('LabelReportsModified');
        const result =
          writer.isLocal || (isExact && isEqual(before, after))
            ? changed
            : yield* writer.patch(target, 'merge', writer.annotated(patch));
        yield* writer.report(
          result,
          noun === 'label' ? (isExact ? exactLabelVerb : labelVerb)(before, after) : 'annotated',
        );
      });
    },
  });
}

function parseChanges(written: readonly string[], noun: Noun): Changes {
  const changes = new Map<string, string | null>();
  for (const text of written) {
    const [start, value = null] = cut(text, '=');
    const key = value === null ? start.slice(0, -1) : start;
    if (noun === 'label' && value?.includes('=')) fail(`invalid label spec: ${text}`);
    const problems = noun === 'label' ? labelValue(value ?? '') : [];
    if (problems.length > 0) fail(`invalid label value: ${JSON.stringify(text)}: ${problems.join(';')}`);
    if (changes.has(key) && (changes.get(key) === null) !== (value === null))
      fail(
        `can not both modify and remove ${noun === 'label' ? 'a label in the same command' : `the following annotation(s) in the same command: ${key}`}`,
      );
    changes.set(key, value);
  }
  return changes;
}

function checkOverwrites(present: Readonly<Record<string, string>>, changes: Changes, noun: Noun): void {
  const conflicts = [...changes]
    .filter(
      ([key, value]) => value !== null && Object.hasOwn(present, key) && present[key] !== value && key !== CHANGE_CAUSE,
    )
    .map(([key]) => `'${key}' already has a value (${present[key]})`);
  if (conflicts.length === 0) return;
  if (noun === 'label') failIfAny(conflicts.map((text) => new KubectlError(`${text}, and --overwrite is false`)));
  fail(`--overwrite is false but found the following declared annotation(s): ${conflicts.join('; ')}`);
}

function exactLabelVerb(before: JsonMap, after: JsonMap): string {
  const adds = Object.keys(after).some((key) => after[key] !== before[key]);
  if (Object.keys(before).some((key) => !Object.hasOwn(after, key))) return adds ? 'modified' : 'unlabeled';
  return adds ? 'labeled' : 'not labeled';
}

function labelVerb(before: JsonMap, after: JsonMap): string {
  if (isEqual(before, after)) return 'not labeled';
  return JSON.stringify(after).length < JSON.stringify(before).length &&
    Object.keys(after).length < Object.keys(before).length
    ? 'unlabeled'
    : 'labeled';
}

/** With a noun, the pairs are indented below a heading. */
function list({ ctx }: Writer, { resource, name }: Target, pairs: JsonMap, noun: Noun | undefined): Task<void> {
  const heading = noun === undefined ? '' : `Listing ${noun}s for ${resource.kind}.${resource.group}/${name}:\n`;
  const lines = Object.entries(pairs).map(
    ([key, value]) => `${noun === undefined ? '' : ' '}${key}=${String(value)}\n`,
  );
  return ctx.print(`${heading}${lines.join('')}`);
}
