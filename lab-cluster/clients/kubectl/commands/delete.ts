// `kubectl delete`: deletes objects and waits until they are gone.
import type { Task } from '../../../base/sim/sim.ts';
import {
  allNamespacesFlag,
  fieldSelectorFlag,
  fileFlags,
  findObjects,
  planQueries,
  type Query,
  type Selection,
  selectorFlag,
} from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, KubectlError } from '../cli/errors.ts';
import { objectName } from '../kubectl-words.ts';
import { deletedText, deleteObject, deleteOptions, deletionFlags, waitUntilGone } from '../write/deletion.ts';
import { rawFlag, sendRaw } from '../write/raw-write.ts';
import { forEach, withSource } from '../write/targets.ts';
import { allFlag, createWriter, dryRunFlag } from '../write/writer.ts';

const IMMEDIATE =
  'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.';

export const deleteCommand = defineCommand({
  name: 'delete',
  summary: 'Delete resources by file names, stdin, resources and names, or by resources and label selector',
  usage: '([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)])',
  example: 'kubectl delete pod web\nkubectl delete pods -l app=web\nkubectl delete -f web.yaml',
  completes: 'objects',
  flags: {
    ...fileFlags,
    ...rawFlag,
    ...selectorFlag,
    ...fieldSelectorFlag,
    ...allNamespacesFlag,
    ...allFlag,
    ...dryRunFlag,
    ...deletionFlags,
    wait: { ...deletionFlags.wait, default: true },
    now: { type: 'boolean', help: 'The same as --grace-period=1.' },
    'ignore-not-found': { type: 'boolean', help: 'An object that does not exist is no error.' },
    interactive: { type: 'boolean', short: 'i', help: 'List the objects and ask before deleting them.' },
    output: { type: 'string', short: 'o', values: ['name'], help: 'With -o name, print only type and name.' },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    if (line.flags.raw !== '') return yield* sendRaw(ctx, 'DELETE', line.flags);
    const options = deleteOptions({ ...flags, 'grace-period': gracePeriodOf(flags) });
    if (flags.output !== '' && flags.output !== 'name')
      fail(`unexpected -o output mode: ${flags.output}. We only support '-o name'`);
    if (flags.all && flags.selector !== '') fail('cannot set --all and --selector at the same time');
    if (flags.all && flags['field-selector'] !== '') fail('cannot set --all and --field-selector at the same time');
    const writer = yield* createWriter(ctx, line);
    const { places, errors } = yield* placesOf(ctx, { ...flags, args });
    if (options.gracePeriodSeconds === 0) yield* ctx.warn(IMMEDIATE);
    if (places.length === 0 && errors.length === 0) return yield* ctx.print('No resources found\n');
    if (flags.interactive && !(yield* confirm(ctx, places))) return yield* ctx.print('deletion is cancelled\n');
    if (ctx.isNamespaceGiven && !flags['all-namespaces'] && places.some(({ resource }) => !resource.namespaced))
      yield* ctx.warn('deleting cluster-scoped resources, not scoped to the provided namespace');
    if (flags.kustomize !== '' || flags.filename.length > 0) ctx.action?.noteManifests(places.length);
    const isSelected = flags.all || flags.selector !== '' || flags['field-selector'] !== '';
    const ignoresMissing = line.given.has('ignore-not-found') ? flags['ignore-not-found'] : isSelected;
    const uids = new Map<Query, string | undefined>();
    yield* forEach(places, errors, function* (place) {
      try {
        uids.set(place, yield* withSource('deleting', place.source, deleteObject(writer, place, options)));
      } catch (error) {
        if (ignoresMissing && caught(error).status?.code === 404) return;
        throw error;
      }
      const text =
        flags.output === 'name'
          ? objectName(place.resource, place.name ?? '')
          : `${deletedText(place, options)}${writer.suffix}`;
      yield* ctx.print(`${text}\n`);
    });
    if (!flags.wait || writer.dryRun !== 'none') return;
    const endMs = ctx.dateMs + flags.timeout;
    const leftMs = (): number => (flags.timeout === 0 ? 0 : Math.max(1, endMs - ctx.dateMs));
    yield* forEach([...uids], [], ([place, uid]) => waitUntilGone(ctx, place, uid, leftMs()));
  },
});

/** Only `--force` deletes without any grace period. */
function gracePeriodOf(flags: {
  readonly now: boolean;
  readonly force: boolean;
  readonly 'grace-period': number;
}): number {
  if (flags.now && flags['grace-period'] !== -1) fail('--now and --grace-period cannot be specified together');
  const seconds = flags.now ? 1 : flags['grace-period'];
  if (!flags.force) return seconds === 0 ? 1 : seconds;
  return seconds > 0 ? fail('--force and --grace-period greater than 0 cannot be specified together') : 0;
}

/** Named objects are not read first, so the right to delete them is enough. */
function* placesOf(
  ctx: Context,
  selection: Selection,
): Task<{ readonly places: readonly Query[]; readonly errors: KubectlError[] }> {
  const { queries } = yield* planQueries(ctx, selection);
  const places = queries.filter((query): query is Query => !(query instanceof KubectlError));
  if (places.every(({ name }) => name !== undefined))
    return { places, errors: queries.filter((query) => query instanceof KubectlError) };
  const { targets, errors } = yield* findObjects(ctx, selection);
  return { places: targets, errors };
}

function* confirm(ctx: Context, places: readonly Query[]): Task<boolean> {
  const names = places.map(({ resource, name }) => `${objectName(resource, name ?? '')}\n`).join('');
  yield* ctx.print(
    `You are about to delete the following ${places.length} resource(s):\n${names}Do you want to continue? (y/N): `,
  );
  return /^\s*y\s/i.test(`${yield* ctx.process.read()}\n`);
}
