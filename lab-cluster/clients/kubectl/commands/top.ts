// `kubectl top`: prints the CPU and memory that nodes and pods use, from the metrics server.
// Models kubectl/pkg/cmd/top.
import { milliValue, wholeValue } from '../../../api/shared/quantities/quantity.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { allNamespacesFlag, fieldSelectorFlag, requestOf, type Selection, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { accepted, type Context } from '../cli/context.ts';
import { findResource, resolveResource } from '../cli/discovery.ts';
import { fail } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';
import { Fields } from '../describe/fields.ts';
import { goSorted } from '../print/go-sort.ts';
import { tableText } from '../print/tab-writer.ts';

interface Usage {
  readonly cpu: number;
  readonly memory: number;
}

const sharedFlags = {
  ...selectorFlag,
  'no-headers': { type: 'boolean', help: 'Omit the header.' },
  'sort-by': { type: 'string', values: ['cpu', 'memory'], help: 'Sort by cpu or memory, the highest first.' },
  'use-protocol-buffers': { type: 'boolean', default: true, help: 'Has no effect.' },
} as const satisfies Flags;

const node = defineCommand({
  name: 'node',
  aliases: ['nodes', 'no'],
  summary: 'Display resource (CPU/memory) usage of nodes',
  usage: '[NAME | -l label]',
  completes: { namesOf: 'nodes' },
  flags: {
    ...sharedFlags,
    'show-capacity': { type: 'boolean', help: 'Compute percentages from the capacity, not from what is allocatable.' },
  },
  *run(ctx, { args, flags }) {
    check(ctx, 'node [NAME | -l label]', args, flags);
    const metrics = yield* read(ctx, 'nodes.metrics.k8s.io', { ...flags, args });
    if (metrics.length === 0) fail('metrics not available yet');
    const nodes = yield* read(ctx, 'nodes', { ...flags, args });
    const rows = sorted(metrics, flags['sort-by'], (one) => usageOf([one])).map((one) => {
      const used = usageOf([one]);
      const whole = usageOf(
        nodes.filter(({ name }) => name === one.name),
        flags['show-capacity'] ? 'status.capacity' : 'status.allocatable',
      );
      const [cpu = '', memory = ''] = cellsOf(used);
      return [one.name, cpu, percent(used.cpu, whole.cpu), memory, percent(used.memory, whole.memory)];
    });
    const unknown = nodes
      .filter(({ name }) => !metrics.some((one) => one.name === name))
      .map(({ name }) => [name, ...Array<string>(4).fill('<unknown>')]);
    yield* print(ctx, flags['no-headers'] ? [] : ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'], [
      ...rows,
      ...unknown,
    ]);
  },
});

const pod = defineCommand({
  name: 'pod',
  aliases: ['pods', 'po'],
  summary: 'Display resource (CPU/memory) usage of pods',
  usage: '[NAME | -l label]',
  example: `# Find the pod that uses the most memory
kubectl top pod -A --sort-by=memory`,
  completes: { namesOf: 'pods' },
  flags: {
    ...sharedFlags,
    ...fieldSelectorFlag,
    ...allNamespacesFlag,
    containers: { type: 'boolean', help: 'Print a row for each container.' },
    sum: { type: 'boolean', help: 'Also print the sum.' },
  },
  *run(ctx, { args, flags }) {
    check(ctx, 'pod [NAME | -l label]', args, flags);
    const metrics = yield* readPodMetrics(ctx, { ...flags, args });
    const isEverywhere = flags['all-namespaces'];
    if (metrics.length === 0) {
      if ((yield* read(ctx, 'pods', { ...flags, args })).length > 0) fail('metrics not available yet');
      return yield* ctx.complain(
        isEverywhere ? 'No resources found\n' : `No resources found in ${ctx.namespace} namespace.\n`,
      );
    }
    const rows = sorted(metrics, flags['sort-by'], (one) => usageOf(one.list('containers'))).flatMap((one) => {
      const start = [...(isEverywhere ? [one.namespace] : []), one.name];
      if (!flags.containers) return [[...start, ...cellsOf(usageOf(one.list('containers')))]];
      return sorted(one.list('containers'), flags['sort-by'], (part) => usageOf([part])).map((part) => [
        ...start,
        part.text('name'),
        ...cellsOf(usageOf([part])),
      ]);
    });
    const titles = [...(isEverywhere ? ['NAMESPACE'] : []), ...(flags.containers ? ['POD'] : []), 'NAME'];
    const blank = titles.map(() => '');
    if (flags.sum)
      rows.push(
        [...blank, '________', '________'],
        [...blank, ...cellsOf(usageOf(metrics.flatMap((one) => one.list('containers'))))],
      );
    return yield* print(ctx, flags['no-headers'] ? [] : [...titles, 'CPU(cores)', 'MEMORY(bytes)'], rows);
  },
});

export const top = defineCommand({
  name: 'top',
  summary: 'Display resource (CPU/memory) usage',
  subcommands: [node, pod],
});

function check(
  ctx: Context,
  usage: string,
  args: readonly string[],
  flags: { readonly selector: string; readonly 'sort-by': string },
): void {
  if (args.length > 1) throw ctx.usageError(usage);
  if (!['', 'cpu', 'memory'].includes(flags['sort-by'])) fail('--sort-by accepts only cpu or memory');
  // The two subcommands of a stock kubectl spell the flag differently.
  const selector = usage.startsWith('node') ? '--selector' : 'selector';
  if (args.length > 0 && flags.selector !== '') fail(`only one of NAME or ${selector} can be provided`);
}

/** The metrics API knows only the names of pods, so a newer kubectl selects by other fields itself. */
function* readPodMetrics(ctx: Context, selection: Selection): Task<readonly Fields[]> {
  if (!selection['field-selector'] || !ctx.release.has('TopSelectsPodFields'))
    return yield* read(ctx, 'pods.metrics.k8s.io', selection);
  const metrics = yield* read(ctx, 'pods.metrics.k8s.io', { ...selection, 'field-selector': '' });
  const selected = new Set(
    (yield* read(ctx, 'pods', { ...selection, args: [] })).map(({ namespace, name }) => `${namespace}/${name}`),
  );
  return metrics.filter(({ namespace, name }) => selected.has(`${namespace}/${name}`));
}

function* read(ctx: Context, type: string, selection: Selection): Task<readonly Fields[]> {
  const resource = type.includes('.')
    ? ((yield* findResource(ctx, type)) ?? (yield* failWithoutMetrics(ctx, type)))
    : yield* resolveResource(ctx, type);
  const query = {
    resource,
    namespace: selection['all-namespaces'] === true ? undefined : ctx.namespace,
    name: selection.args?.[0],
  };
  const response = yield* ctx.send(requestOf(query, selection));
  if (response.code === 503) fail('Metrics API not available');
  const body = new Fields(accepted(response).body);
  return query.name === undefined ? body.list('items') : [body];
}

/** A server that is not simulated lists no resources, and says so when a client asks for one. */
function* failWithoutMetrics(ctx: Context, type: string): Task<never> {
  const response = yield* ctx.send({ method: 'GET', path: `/apis/metrics.k8s.io/v1beta1/${type.split('.')[0]}` });
  if (response.code === 501) accepted(response);
  return fail('Metrics API not available');
}

function usageOf(parts: readonly Fields[], path = 'usage'): Usage {
  const sum = (value: (part: Fields) => number): number => parts.reduce((total, part) => total + value(part), 0);
  return {
    cpu: sum((part) => milliValue(part.text(`${path}.cpu`, '0'))),
    memory: sum((part) => wholeValue(part.text(`${path}.memory`, '0'))),
  };
}

function sorted(items: readonly Fields[], by: string, usage: (item: Fields) => Usage): readonly Fields[] {
  const key = (item: Fields): string => `${item.namespace} ${item.name || item.text('name')}`;
  return goSorted(items, (left, right) =>
    by === 'cpu' || by === 'memory' ? usage(left)[by] > usage(right)[by] : key(left) < key(right),
  );
}

function cellsOf({ cpu, memory }: Usage): string[] {
  return [`${cpu}m`, `${Math.floor(memory / 2 ** 20)}Mi`];
}

function percent(used: number, whole: number): string {
  return `${whole === 0 ? 0 : Math.trunc((used / whole) * 100)}%`;
}

/** kubectl pads the last column, too. */
function print(ctx: Context, header: readonly string[], rows: readonly (readonly string[])[]): Task<void> {
  return ctx.print(tableText([header, ...rows].filter((cells) => cells.length > 0).map((cells) => [...cells, ''])));
}
