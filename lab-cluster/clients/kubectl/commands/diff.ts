// `kubectl diff`: shows what `kubectl apply` would change. It exits with 1 if something differs, and with 2 after an
// error.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { asSent, fileFlags, pathOf, type Query, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, errorOutput, fail, failIfAny } from '../cli/errors.ts';
import { writeText } from '../cli/files.ts';
import type { CommandLine, FlagValues } from '../cli/flags.ts';
import { printFlags } from '../print/printer.ts';
import { type JsonMap, valueAt } from '../values.ts';
import { applyManager, applyOnClient, applyOnServer, serverSideFlags } from '../write/apply-manifest.ts';
import { findPrunable, pruneFlags } from '../write/prune.ts';
import { readManifests } from '../write/targets.ts';
import { runWithPaths, temporaryPath } from '../write/temporary-files.ts';
import { managerFlag, Writer } from '../write/writer.ts';

const diffFlags = {
  ...fileFlags,
  ...selectorFlag,
  ...managerFlag,
  ...serverSideFlags,
  ...pruneFlags,
  'show-managed-fields': printFlags['show-managed-fields'],
  'show-secrets': { type: 'boolean', needs: 'DiffShowSecrets', help: 'Show the values of Secrets.' },
} as const;

interface Pair {
  readonly place: Query;
  readonly live: KubeObject | undefined;
  readonly merged: KubeObject | undefined;
}

export const diff = defineCommand({
  name: 'diff',
  summary: 'Diff the live version against a would-be applied version',
  usage: '-f FILENAME',
  flags: diffFlags,
  *run(ctx, line) {
    try {
      return yield* showDifferences(ctx, yield* previewPairs(ctx, line), line.flags);
    } catch (error) {
      yield* ctx.complain(errorOutput(caught(error)));
      return 2;
    }
  },
});

function* previewPairs(ctx: Context, line: CommandLine<typeof diffFlags>): Task<readonly Pair[]> {
  const { args, flags } = line;
  const writer = new Writer(ctx, line, applyManager(flags), 'server');
  const { manifests, errors } = yield* readManifests(ctx, { ...flags, args, validate: 'ignore' });
  failIfAny(errors);
  const pairs: Pair[] = [];
  for (const place of manifests) {
    if (flags['server-side']) {
      const merged = yield* applyOnServer(writer, place);
      const { code, body } = yield* ctx.send({ method: 'GET', path: pathOf(place) });
      pairs.push({ place, live: code === 200 ? (body as KubeObject) : undefined, merged });
    } else {
      const { before, after } = yield* applyOnClient(writer, place, 'preview');
      pairs.push({ place, live: before, merged: after });
    }
  }
  const pruned = flags.prune ? yield* findPrunable(ctx, manifests, flags) : [];
  return [...pairs, ...pruned.map((place) => ({ place, live: place.object, merged: undefined }))];
}

function* showDifferences(
  { process }: Context,
  pairs: readonly Pair[],
  flags: FlagValues<typeof diffFlags>,
): Task<number> {
  const folders = [temporaryPath(process, 'LIVE-'), temporaryPath(process, 'MERGED-')];
  const paths: string[] = [];
  for (const folder of folders) process.files.makeFolder(toBytes(folder));
  for (const { place, live, merged } of pairs) {
    const { group, version, kind } = place.resource;
    const name = `${group && `${group}.`}${version}.${kind}.${place.namespace ?? ''}.${place.name}`;
    const sides = flags['show-secrets']
      ? [live, merged]
      : [masked(live, merged, 'before'), masked(merged, live, 'after')];
    for (const [side, object] of sides.entries()) {
      const managedFields = flags['show-managed-fields'] ? object?.metadata.managedFields : undefined;
      const path = `${folders[side]}/${name}`;
      writeText(
        process,
        path,
        object === undefined ? '' : yamlText(asSent({ ...object, metadata: { ...object.metadata, managedFields } })),
      );
      paths.push(path);
    }
  }
  const program = toText(process.environment.get('KUBECTL_EXTERNAL_DIFF') ?? '') || 'diff -u -N';
  const exitCode = yield* runWithPaths(process, program, folders);
  for (const path of paths) process.files.remove(toBytes(path));
  for (const folder of folders) process.files.removeFolder(toBytes(folder));
  return exitCode ?? fail(`failed to run "${program}": executable file not found in $PATH`);
}

/** Hides the values of a Secret, but shows which of them change. */
function masked(object: KubeObject | undefined, other: KubeObject | undefined, side: string): KubeObject | undefined {
  const data = valueAt(object, ['data']) as JsonMap | undefined;
  if (object?.kind !== 'Secret' || data === undefined) return object;
  const isChanged = (key: string): boolean => (valueAt(other, ['data', key]) ?? data[key]) !== data[key];
  return {
    ...object,
    data: Object.fromEntries(Object.keys(data).map((key) => [key, isChanged(key) ? `*** (${side})` : '***'])),
  } as KubeObject;
}
