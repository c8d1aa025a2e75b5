// `kubectl events`: lists events in the order of time.
// Models kubectl/pkg/cmd/events.
import type { JsonMap } from '../values.ts';
import { typed } from '../write/typed-object.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { allNamespacesFlag, itemsOf, pathOf } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { resolveResource } from '../cli/discovery.ts';
import { fail } from '../cli/errors.ts';
import { watchQuery } from '../cli/watch.ts';
import { Fields } from '../describe/fields.ts';
import { eventAge } from '../describe/lines.ts';
import { goSorted } from '../print/go-sort.ts';
import { createPrinter, printFlags } from '../print/printer.ts';
import { escapeTerminal, tableText } from '../print/tab-writer.ts';
import { apiVersionOf } from '../resources.ts';

export const events = defineCommand({
  name: 'events',
  summary: 'List events',
  usage: '[--for TYPE/NAME] [--watch] [--types=Normal,Warning]',
  example: `# Follow the events of a pod
kubectl events --for pod/web --watch

# List the warnings of all namespaces
kubectl events -A --types=Warning`,
  flags: {
    ...printFlags,
    ...allNamespacesFlag,
    for: { type: 'string', help: 'Only the events of this object, such as pod/web.' },
    'no-headers': { type: 'boolean', help: 'Omit the header.' },
    types: { type: 'strings', values: ['Normal', 'Warning'], help: 'Only the events of these types.' },
    watch: { type: 'boolean', short: 'w', help: 'After the list, print each new event.' },
  },
  *run(ctx, { flags }) {
    const types = flags.types.map((type) => type.toLowerCase());
    if (types.some((type) => type !== 'normal' && type !== 'warning')) fail('valid --types are Normal or Warning');
    const printer = flags.output === '' ? undefined : createPrinter(ctx, flags);
    const order = flags.output === 'kyaml' ? 'given' : 'sorted';
    const shown = ({ value }: Fields): object => (order === 'given' ? typed(value as JsonMap) : (value as JsonMap));
    const isEverywhere = flags['all-namespaces'];
    const query = {
      resource: yield* resolveResource(ctx, 'events'),
      namespace: isEverywhere ? undefined : ctx.namespace,
      name: undefined,
    };
    const selection = flags.for === '' ? {} : { fieldSelector: yield* selectorFor(ctx, flags.for) };
    const isWanted = (event: Fields): boolean => types.length === 0 || types.includes(event.text('type').toLowerCase());
    const widths: number[] = [];
    let headers = flags['no-headers'] ? [] : [['NAMESPACE', 'LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE']];
    const table = (some: readonly Fields[]): string => {
      const rows = [...headers, ...some.map((event) => cellsOf(event, ctx.dateMs))];
      headers = [];
      return tableText(
        rows.map((cells) => cells.slice(isEverywhere ? 0 : 1)),
        widths,
      );
    };
    if (flags.watch) {
      const changes = yield* watchQuery(ctx, query, { query: selection });
      for (let change = yield* changes.next(); change !== undefined; change = yield* changes.next()) {
        const event = new Fields(change.object);
        if (change.type !== 'DELETED' && isWanted(event))
          yield* ctx.print(printer?.(shown(event), '', order) ?? table([event]));
      }
      return;
    }
    const list = yield* ctx.request<ObjectList>({ method: 'GET', path: pathOf(query), query: selection });
    const found = goSorted(
      itemsOf(query, list)
        .map((event) => new Fields(event))
        .filter(isWanted),
      (left, right) => timeOf(left) < timeOf(right),
    );
    if (found.length === 0)
      yield* ctx.complain(isEverywhere ? 'No events found.\n' : `No events found in ${ctx.namespace} namespace.\n`);
    else
      yield* ctx.print(
        printer?.({ kind: 'EventList', apiVersion: 'v1', metadata: {}, items: found.map(shown) }, '', order) ??
          table(found),
      );
  },
});

function* selectorFor(ctx: Context, object: string): Task<string> {
  const [type = '', name, ...more] = object.split('/');
  if (name === undefined) fail('--for must be in resource/name form');
  if (more.length > 0) fail('arguments in resource/name form may not have more than one slash');
  const resource = yield* resolveResource(ctx, type);
  return `involvedObject.kind=${resource.kind},involvedObject.apiVersion=${apiVersionOf(resource)},involvedObject.name=${name}`;
}

function timeOf(event: Fields): number {
  // Microseconds count, and Date.parse drops them.
  const time = event.text('series.lastObservedTime') || event.text('lastTimestamp') || event.text('eventTime');
  return parseDateMs(time.replace(/\.\d+/, '')) * 1000 + Number(/\.(\d{6})/.exec(time)?.[1] ?? 0) || 0;
}

function cellsOf(event: Fields, nowMs: number): string[] {
  const object = `${event.text('involvedObject.kind')}/${event.text('involvedObject.name')}`;
  return [
    event.namespace,
    eventAge(event, nowMs),
    event.text('type'),
    event.text('reason'),
    object,
    event.text('message').trim(),
  ].map(escapeTerminal);
}
