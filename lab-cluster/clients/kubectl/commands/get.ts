// `kubectl get`: prints objects as tables or in another format, once or whenever they change.
// Models kubectl/pkg/cmd/get.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ObjectList } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import {
  allNamespacesFlag,
  fetchQuery,
  fieldSelectorFlag,
  fileFlags,
  itemsOf,
  type Plan,
  planQueries,
  type Query,
  requestOf,
  selectorFlag,
} from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, failIfAny, failWithEach, KubectlError } from '../cli/errors.ts';
import { readBytes } from '../cli/files.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import { printRaw } from '../cli/raw-request.ts';
import { watchQuery } from '../cli/watch.ts';
import { relaxedJsonPath } from '../../../api/shared/jsonpath/jsonpath-parse.ts';
import { createPrinter, listOf, type Printer, printFlags } from '../print/printer.ts';
import { asTable, type Table, TABLE_ACCEPT, tableCells } from '../print/server-table.ts';
import { sortedBy } from '../print/sort-objects.ts';
import { tableText } from '../print/tab-writer.ts';
import { customColumnsPrinter, customColumnsSpec } from '../print/template-printers.ts';

const getFlags = {
  ...printFlags,
  ...fileFlags,
  ...selectorFlag,
  ...fieldSelectorFlag,
  ...allNamespacesFlag,
  output: {
    ...printFlags.output,
    values: ['wide', ...printFlags.output.values, 'custom-columns='],
    help: 'The output format: wide, json, yaml, name, jsonpath=…, go-template=… or custom-columns=….',
    since: [
      'KyamlByDefault',
      {
        values: ['wide', ...printFlags.output.since[1].values, 'custom-columns='],
        help: 'The output format: wide, json, yaml, kyaml, name, jsonpath=…, go-template=… or custom-columns=….',
      },
    ],
  },
  'chunk-size': { type: 'int', default: 500, help: 'Has no effect: lists are read in one request.' },
  'ignore-not-found': { type: 'boolean', help: 'Print nothing and succeed if an object does not exist.' },
  'label-columns': { type: 'strings', short: 'L', help: 'Labels to show as columns.' },
  'no-headers': { type: 'boolean', help: 'Omit the header of a table.' },
  'output-watch-events': { type: 'boolean', help: 'With --watch, also print the type of each change.' },
  raw: { type: 'string', help: 'A path to request from the server.' },
  'show-kind': { type: 'boolean', help: 'Put the type before each name.' },
  'show-labels': { type: 'boolean', help: 'Show all labels as the last column.' },
  'sort-by': { type: 'string', help: 'Sort by a field, such as .metadata.creationTimestamp.' },
  subresource: { type: 'string', values: ['status', 'scale'], help: 'Read a subresource of the objects.' },
  watch: { type: 'boolean', short: 'w', help: 'After the list, print each change.' },
  'watch-only': { type: 'boolean', help: 'Print each change, without the list.' },
} as const satisfies Flags;

type Options = FlagValues<typeof getFlags>;

interface Answer {
  readonly query: Query;
  readonly body: KubeObject | ObjectList;
}

export const get = defineCommand({
  name: 'get',
  summary: 'Display one or many resources',
  usage: '(TYPE [NAME | -l label] | TYPE/NAME ...) [-o FORMAT] [flags]',
  example: `# List the pods with their addresses and nodes
kubectl get pods -o wide

# Print one Deployment as YAML
kubectl get deployment web -o yaml

# Print one field
kubectl get service web -o jsonpath='{.spec.clusterIP}'

# Follow the changes of the pods with a label
kubectl get pods -l app=web --watch`,
  completes: 'objects',
  flags: getFlags,
  *run(ctx, { args, flags }) {
    if (flags.raw !== '') {
      if (args.length > 0) fail('arguments may not be passed when --raw is specified');
      if (flags.watch || flags['watch-only'] || flags.selector !== '')
        fail('--raw may not be specified with other flags that filter the server request or alter the output');
      if (flags.output !== '') fail('--raw and --output are mutually exclusive');
      return yield* printRaw(ctx, flags.raw);
    }
    if (args.length === 0 && flags.filename.length === 0 && flags.kustomize === '') {
      yield* ctx.complain(
        'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
      );
      throw ctx.usageError(
        'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
      );
    }
    const isWatch = flags.watch || flags['watch-only'];
    if (isWatch && flags['sort-by'] !== '')
      yield* ctx.complain(
        flags['watch-only']
          ? 'warning: --watch-only requested, --sort-by will be ignored\n'
          : 'warning: --watch requested, --sort-by will be ignored for watch events received\n',
      );
    if (flags['show-labels'] && flags.output !== '' && flags.output !== 'wide')
      fail(`--show-labels option cannot be used with ${flags.output} printer`);
    if (
      flags['label-columns'].length > 0 &&
      flags.output.startsWith('custom-columns') &&
      ctx.release.has('GetRejectsLabelsInCustomColumns')
    )
      fail(`--label-columns option cannot be used with ${flags.output} printer`);
    if (flags['output-watch-events'] && !isWatch)
      fail('--output-watch-events option can only be used with --watch or --watch-only');
    const plan = yield* planQueries(ctx, { ...flags, args, listsByDefault: true });
    const printer = printerOf(ctx, flags);
    if (isWatch) return yield* watch(ctx, plan, printer, flags);
    const { answers, errors } = yield* fetchAll(ctx, plan, printer, flags);
    if (printer === undefined) yield* printTables(ctx, answers, errors, flags);
    else if (answers.length > 0 || !(plan.isSingle || flags['ignore-not-found'])) {
      const objects =
        sortedBy(
          answers.flatMap(({ query, body }) => itemsOf(query, body)),
          flags['sort-by'],
          (object) => object,
        ) ?? fail(`couldn't find any field with path "${relaxedJsonPath(flags['sort-by'])}" in the list of objects`);
      if (objects.length > 0 || !flags['ignore-not-found'])
        yield* ctx.print(printer((plan.isSingle && objects[0]) || listOf(objects)));
    }
    return printer === undefined && errors.some((error) => plan.queries.includes(error))
      ? failWithEach(errors)
      : failIfAny(errors);
  },
});

/** Undefined stands for the server's table. */
function printerOf(ctx: Context, options: Options): Printer | undefined {
  const { output, template } = options;
  if ((output === '' && template === '') || output === 'wide') return undefined;
  const [whole, isFile, spec = ''] = /^custom-columns(-file)?(?:=(.*))?$/s.exec(output) ?? [];
  if (whole === undefined) return createPrinter(ctx, options, ['custom-columns', 'custom-columns-file', 'wide']);
  return customColumnsPrinter(
    isFile && spec !== '' ? customColumnsSpec(toText(readBytes(ctx.process, spec))) : spec,
    options,
  );
}

function requestFor(query: Query, printer: Printer | undefined, options: Options): ApiRequest {
  const request = requestOf(query, options);
  const path = options.subresource === '' ? request.path : `${request.path}/${options.subresource}`;
  if (printer !== undefined) return { ...request, path };
  const included = options['sort-by'] === '' ? {} : { includeObject: 'Object' };
  return { ...request, path, headers: { accept: TABLE_ACCEPT }, query: { ...request.query, ...included } };
}

function* fetchAll(
  ctx: Context,
  plan: Plan,
  printer: Printer | undefined,
  options: Options,
): Task<{ answers: Answer[]; errors: KubectlError[] }> {
  const answers: Answer[] = [];
  const errors: KubectlError[] = [];
  for (const query of plan.queries) {
    try {
      if (query instanceof KubectlError) throw query;
      if (options.subresource !== '' && query.name === undefined)
        fail('subresource cannot be used when bulk resources are specified');
      answers.push({ query, body: yield* fetchQuery(ctx, query, requestFor(query, printer, options)) });
    } catch (thrown) {
      const error = caught(thrown);
      if (!options['ignore-not-found'] || error.status?.reason !== 'NotFound') errors.push(error);
    }
  }
  return { answers, errors };
}

function* printTables(
  ctx: Context,
  answers: readonly Answer[],
  errors: readonly KubectlError[],
  options: Options,
): Task<void> {
  const showsKind = options['show-kind'] || answers.some(({ query }) => query.resource !== answers[0]?.query.resource);
  const blocks: (readonly string[])[][] = [];
  for (const [at, { query, body }] of answers.entries()) {
    // After a namespaced type, kubectl keeps the column for all later types.
    const hasNamespace =
      options['all-namespaces'] && answers.slice(0, at + 1).some((one) => one.query.resource.namespaced);
    const [header = [], ...rows] = cellsOf(asTable(body, ctx.dateMs), query, {
      ...options,
      'show-kind': showsKind,
      'all-namespaces': hasNamespace,
    });
    if (rows.length === 0) continue;
    if (query.resource !== answers[at - 1]?.query.resource) blocks.push(options['no-headers'] ? [] : [header]);
    blocks.at(-1)?.push(...rows);
  }
  yield* ctx.print(blocks.map((rows) => tableText(rows)).join(options['no-headers'] ? '' : '\n'));
  if (blocks.length > 0 || errors.length > 0 || options['ignore-not-found']) return;
  const isNamespaced = answers.every(({ query }) => query.namespace !== undefined);
  yield* ctx.complain(isNamespaced ? `No resources found in ${ctx.namespace} namespace.\n` : 'No resources found\n');
}

function cellsOf(table: Table, { resource }: Query, options: Options): readonly (readonly string[])[] {
  return tableCells(
    { ...table, rows: sortedBy(table.rows, options['sort-by'], (row) => row.object) ?? [] },
    resource,
    options,
  );
}

function* watch(ctx: Context, { queries }: Plan, printer: Printer | undefined, options: Options): Task<void> {
  const [query] = queries;
  if (query instanceof KubectlError) throw query;
  if (query === undefined || queries.length > 1) return fail('you may only specify a single resource type');
  const request = requestFor(query, printer, options);
  const body = yield* fetchQuery(ctx, query, request);
  const widths: number[] = [];
  let needsHeader = !options['no-headers'];
  const text = (type: string, object: object): string => {
    const hasEvents = options['output-watch-events'];
    if (printer !== undefined) return printer(hasEvents ? { type, object } : object);
    const table = { ...asTable(object, ctx.dateMs), columnDefinitions: asTable(body, ctx.dateMs).columnDefinitions };
    const hasNamespace = options['all-namespaces'] && query.resource.namespaced;
    const rows = cellsOf(table, query, { ...options, 'all-namespaces': hasNamespace }).map((cells, at) =>
      hasEvents ? [at === 0 ? 'EVENT' : type.padEnd(8), ...cells] : cells,
    );
    if (rows.length === 1) return '';
    const shown = needsHeader ? rows : rows.slice(1);
    needsHeader = false;
    return tableText(shown, widths);
  };
  if (!options['watch-only'])
    for (const object of printer === undefined ? [body] : itemsOf(query, body)) yield* ctx.print(text('ADDED', object));
  // The version of a single object may be too old for a watch. So that watch starts with the current state, which is
  // skipped.
  const resourceVersion = query.name === undefined ? body.metadata.resourceVersion : '0';
  const changes = yield* watchQuery(ctx, query, { ...request, query: { ...request.query, resourceVersion } });
  if (query.name !== undefined) yield* changes.next();
  for (let change = yield* changes.next(); change !== undefined; change = yield* changes.next())
    yield* ctx.print(text(change.type, change.object));
}
