// Compares what the webhooks and the aggregated server received with what the recorded ones received.
import { differencesAt, type Masks, sortedBy } from './comparable.ts';
import { type HookCall, textAt, valueAt } from './recording.ts';

export interface EntryCalls {
  readonly recorded: readonly HookCall[];
  readonly ours: readonly HookCall[];
}

/** Compares all calls of one entry but its conversions. Calls to the `mutating` paths have a fixed order. */
export function callDifferences(
  masks: Masks,
  { recorded, ours }: EntryCalls,
  mutating: ReadonlySet<string>,
): readonly string[] {
  const [theirs = [], mine = []] = [recorded, ours].map((calls) => inOrder(calls.filter(isNoted), mutating));
  const paths = differencesAt('hooks', theirs.map(pathOf), mine.map(pathOf));
  if (paths.length > 0) return paths;
  return theirs.flatMap((call, index) =>
    differencesAt(`hooks[${index}]`, comparable(masks, call), comparable(masks, mine[index] ?? call)),
  );
}

/**
 * The caches of a real server decide when and how often it converts an object. So the entries of a group must together
 * convert the same objects to the same versions. Returns the differences by entry, each at the entry in which the
 * conversion occurs first.
 */
export function conversionDifferences(masks: Masks, entries: readonly EntryCalls[]): readonly (readonly string[])[] {
  const firstOf = (
    side: keyof EntryCalls,
  ): ReadonlyMap<string, { readonly index: number; readonly call: HookCall }> => {
    const all = entries.flatMap((entry, index) =>
      entry[side].flatMap((call) => conversionsOf(call).map((conversion) => [conversion, { index, call }] as const)),
    );
    return new Map(all.toReversed());
  };
  const [theirs, mine] = [firstOf('recorded'), firstOf('ours')];
  const found = entries.map((): string[] => []);
  for (const [conversion, { index }] of mine)
    if (!theirs.has(conversion)) found[index]?.push(`only ours converts ${conversion}`);
  for (const [conversion, { index, call }] of theirs) {
    const own = mine.get(conversion);
    if (own === undefined) found[index]?.push(`only the real one converts ${conversion}`);
    else found[own.index]?.push(...differencesAt('conversion', envelopeOf(masks, call), envelopeOf(masks, own.call)));
  }
  return found;
}

function conversionsOf(call: HookCall): readonly string[] {
  if (!isConversion(call)) return [];
  const objects = valueAt(call.request.body, '/request/objects') as readonly unknown[];
  const version = String(valueAt(call.request.body, '/request/desiredAPIVersion'));
  return objects.map((object) => `${String(valueAt(object, '/metadata/name'))} to ${version}`);
}

function envelopeOf(masks: Masks, call: HookCall): unknown {
  const body = call.request.body as { readonly request: object };
  return comparable(masks, {
    ...call,
    request: { ...call.request, body: { ...body, request: { ...body.request, objects: [] } } },
  });
}

function comparable(masks: Masks, { path, request: { method, headers, body } }: HookCall): unknown {
  return { path, method, headers: masks.headers(headers, 'request'), body: masks.json(body) };
}

function isConversion({ request }: HookCall): boolean {
  return valueAt(request.body, '/kind') === 'ConversionReview';
}

/** The recordings leave out calls for discovery, and those for the requests of controllers. */
function isNoted(call: HookCall): boolean {
  const user = textAt(call.request.body, '/request/userInfo/username') ?? call.request.headers['x-remote-user'];
  const isDiscovery = /^\/(?:apis(?:\/[^/]+){0,2}|openapi\/.*)$/.test(call.path.split('?')[0] ?? '');
  return (
    !isConversion(call) && !isDiscovery && !/^system:(?:serviceaccount:kube-system:|kube-|apiserver)/.test(String(user))
  );
}

function pathOf({ path }: HookCall): string {
  return path;
}

/** Validating webhooks are called at the same time, so each run of them is sorted. */
function inOrder(calls: readonly HookCall[], mutating: ReadonlySet<string>): readonly HookCall[] {
  const runs: HookCall[][] = [[]];
  for (const call of calls) {
    if (mutating.has(call.path.split('?')[0] ?? '')) runs.push([call], []);
    else runs.at(-1)?.push(call);
  }
  return runs.flatMap((run) => sortedBy(run, ['path']));
}
