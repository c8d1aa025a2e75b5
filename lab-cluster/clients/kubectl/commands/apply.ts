// `kubectl apply`: creates the objects of manifests, or changes them to match.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { lastApplied, withLastApplied } from '../apply-object.ts';
import { fileFlags, pathOf, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { caught, fail, failIfAny } from '../cli/errors.ts';
import type { FlagValues } from '../cli/flags.ts';
import { escapedForHtml, jsonText } from '../../../api/shared/go/go-values.ts';
import { listOf, printFlags } from '../print/printer.ts';
import { sortedJson } from '../values.ts';
import { applyManager, applyOnClient, applyOnServer, serverSideFlags } from '../write/apply-manifest.ts';
import { migrateToServerSide } from '../write/migrate-to-server-side.ts';
import { deleteObject, deleteOptions, deletionFlags, waitUntilGone } from '../write/deletion.ts';
import { findPrunable, pruneFlags } from '../write/prune.ts';
import { findTargets, forEach, type Manifest, readManifests, withSource } from '../write/targets.ts';
import {
  allFlag,
  createWriter,
  dryRunFlag,
  recordFlag,
  validateFlag,
  writeFlags,
  type Writer,
} from '../write/writer.ts';
import { readDocument } from '../yaml-documents.ts';

const applyFlags = {
  ...writeFlags,
  ...fileFlags,
  ...selectorFlag,
  ...allFlag,
  ...validateFlag,
  ...recordFlag,
  ...serverSideFlags,
  overwrite: {
    type: 'boolean',
    default: true,
    help: 'The manifest wins over changes to the live object. false is not simulated.',
  },
  ...pruneFlags,
  ...deletionFlags,
  force: { type: 'boolean', help: 'Delete and create an object if the server refuses to change it.' },
} as const;

type ApplyFlags = FlagValues<typeof applyFlags>;

const viewLastApplied = defineCommand({
  name: 'view-last-applied',
  summary: 'View the latest last-applied-configuration annotations of a resource/object',
  usage: '(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME)',
  completes: 'objects',
  flags: {
    ...fileFlags,
    ...selectorFlag,
    ...allFlag,
    output: { type: 'string', short: 'o', default: 'yaml', help: 'yaml or json.' },
  },
  *run(ctx, { args, flags }) {
    if (flags.output !== 'yaml' && flags.output !== 'json')
      throw ctx.usageError(`Unexpected -o output mode: ${flags.output}, the flag 'output' must be one of yaml|json`);
    const { targets, errors } = yield* findTargets(ctx, { ...flags, args });
    failIfAny(errors);
    for (const { object } of targets) {
      const text = object.metadata.annotations?.[lastApplied];
      if (text === undefined) continue;
      const read = readDocument(text);
      if (!read.ok) return fail(read.problem);
      yield* ctx.print(flags.output === 'json' ? `${jsonText(read.value, 2)}\n` : yamlText(read.value));
    }
  },
});

const setLastApplied = defineCommand({
  name: 'set-last-applied',
  summary: 'Set the last-applied-configuration annotation on a live object to match the contents of a file',
  usage: '-f FILENAME',
  flags: {
    ...printFlags,
    ...dryRunFlag,
    ...fileFlags,
    'create-annotation': { type: 'boolean', help: 'Create the annotation if the object has none.' },
  },
  *run(ctx, line) {
    const writer = yield* createWriter(ctx, line);
    const { manifests, errors } = yield* readManifests(ctx, { ...line.flags, args: line.args });
    yield* forEach(manifests, errors, function* (target) {
      const live = yield* ctx.request({ method: 'GET', path: pathOf(target) });
      if (live.metadata.annotations?.[lastApplied] === undefined && !line.flags['create-annotation'])
        fail(
          `no last-applied-configuration annotation found on resource: ${target.name}, to create the annotation, run the command with --create-annotation`,
        );
      const annotations = { [lastApplied]: `${escapedForHtml(sortedJson(target.manifest))}\n` };
      yield* writer.report(
        writer.isLocal ? live : yield* writer.patch(target, 'merge', { metadata: { annotations } }),
        'configured',
      );
    });
  },
});

export const apply = defineCommand({
  name: 'apply',
  summary: 'Apply a configuration to a resource by file name or stdin',
  usage: '(-f FILENAME | -k DIRECTORY)',
  example: 'kubectl apply -f web.yaml\nkubectl apply -f manifests/ --dry-run=server',
  subcommands: [setLastApplied, viewLastApplied],
  flags: applyFlags,
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, applyManager(flags));
    checkFlags(flags, writer);
    const { manifests, errors } = yield* readManifests(ctx, { ...flags, args });
    if (manifests.length === 0 && errors.length === 0) fail('no objects passed to apply');
    ctx.action?.noteManifests(manifests.length);
    const printsObjects = flags.output !== '' && flags.output !== 'name';
    const objects: KubeObject[] = [];
    yield* forEach(manifests, errors, function* (target) {
      const { change, after } = yield* applyOne(
        writer,
        { ...target, manifest: writer.annotated(target.manifest) },
        flags,
      );
      if (after.metadata.deletionTimestamp !== undefined)
        yield* ctx.warn(`Detected changes to resource ${target.name} which is currently being deleted.`);
      objects.push(after);
      if (writer.dryRun === 'none') ctx.link.noteApplied?.(ctx.process, target.source, ctx.namespace);
      if (!printsObjects) yield* writer.report(after, change);
    });
    if (printsObjects)
      yield* writer.report((objects.length === 1 && objects[0]) || { ...listOf(objects), metadata: {} }, '');
    for (const target of flags.prune ? yield* findPrunable(ctx, manifests, flags) : []) {
      yield* deleteObject(writer, target, deleteOptions(flags));
      yield* writer.report(target.object, 'pruned');
    }
  },
});

function checkFlags(flags: ApplyFlags, { dryRun }: Writer): void {
  if (flags['server-side'] && dryRun === 'client')
    fail("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  if (flags.force && flags['server-side']) fail('--force cannot be used with --server-side');
  if (flags.force && dryRun === 'server') fail('--dry-run=server cannot be used with --force');
  if (flags.all && flags.selector !== '') fail('cannot set --all and --selector at the same time');
  if (!flags.prune) return;
  if (flags.force) fail('--force cannot be used with --prune');
  if (!flags.all && flags.selector === '')
    fail(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  if (flags['server-side'])
    fail("--prune is in alpha and doesn't currently work on objects created by server-side apply");
}

function* applyOne(
  writer: Writer,
  target: Manifest,
  flags: ApplyFlags,
): Task<{ readonly change: string; readonly after: KubeObject }> {
  if (!flags.overwrite)
    fail('--overwrite=false is not simulated: use "kubectl diff" first, or --server-side, which reports conflicts');
  if (flags['server-side'])
    return {
      change: 'serverside-applied',
      after: yield* migrateToServerSide(writer, target, yield* applyOnServer(writer, target)),
    };
  try {
    return yield* applyOnClient(writer, target, 'apply');
  } catch (error) {
    const { status, message } = caught(error);
    const isRefusedChange =
      (status?.code === 409 || status?.code === 422) && message.startsWith('error when applying patch');
    if (!flags.force || !isRefusedChange) throw error;
    return { change: 'configured', after: yield* recreate(writer, target, flags) };
  }
}

/** If the server refuses the new object, the old one comes back. */
function* recreate(writer: Writer, target: Manifest, flags: ApplyFlags): Task<KubeObject> {
  const { ctx } = writer;
  const old = yield* ctx.request({ method: 'GET', path: pathOf(target) });
  yield* waitUntilGone(ctx, target, yield* deleteObject(writer, target, deleteOptions(flags)), flags.timeout);
  try {
    return yield* withSource('creating', target.source, writer.create(target, withLastApplied(target.manifest)));
  } catch (error) {
    yield* writer.create(target, old);
    throw error;
  }
}
