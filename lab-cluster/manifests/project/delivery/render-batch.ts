// Gives the objects of a batch. A chart is rendered again, because its random values and `lookup` depend on the moment.
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import type { ChartRequest, BlockingReleaseApi } from '../../../clients/helm/release/release-requests.ts';
import type { Release as Revision, ReleaseContent } from '../../../clients/helm/release/release-types.ts';
import { flattenLists } from '../../../clients/kubectl/apply.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { isTestHook } from '../../validation/is-manifest.ts';
import { inNamespace } from '../release.ts';
import type { Batch } from './batches.ts';
import { type Item, itemOf } from './items.ts';
import type { UnitRun } from './unit-run.ts';

export interface Rendered {
  readonly items: readonly Item[];
  readonly content?: ReleaseContent | undefined;
  /** With it, the items are those that the project has read. */
  readonly error?: string | undefined;
}

interface Earlier {
  readonly batch: Batch;
  readonly history: readonly Revision[];
}

export function releaseRequestOf({ parts: [part] }: Batch): ChartRequest | undefined {
  return part && 'rendered' in part.source ? part.source.rendered.request : undefined;
}

export function randomStreamOf({ namespace, name }: ChartRequest, round: number, seed?: number): string {
  return `${seed} ${round} ${namespace} ${name}`;
}

export function helmApiOf({ writer }: UnitRun): BlockingReleaseApi {
  return {
    request: (request) => writer.api.requestOrThrow(request),
    dateMs: () => writer.clock.dateMs,
    pause: (ms) => void writer.until(ms, () => false),
  };
}

export function renderBatch(run: UnitRun, old: Earlier | undefined): Rendered {
  const { batch, rules, round } = run;
  const { version, options } = round;
  const items: Item[] = [];
  let outcome: Omit<Rendered, 'items'> = {};
  for (const part of batch.parts) {
    const { source } = part;
    const request = 'rendered' in source ? source.rendered.request : undefined;
    const origin = {
      version,
      batch,
      part,
      rules,
      release: rules.hasReleases ? request : undefined,
      adapt: options.adapt,
    };
    const asRead = (): Item[] =>
      part.manifests.filter((each) => each !== part.createdNamespace).map((each) => itemOf(each, origin, false));
    if (request === undefined || 'text' in source) {
      items.push(...asRead());
      if ('rendered' in source) outcome = { error: outcome.error ?? source.rendered.rendering.failures[0]?.message };
      continue;
    }
    const { crds, text, content, error } = loadHelm().renderRevision(helmApiOf(run), source.files, request, {
      history: rules.hasReleases ? (old?.history ?? []) : undefined,
      oldValues: rules.oldValues === 'reuse if none' ? usualOldValues(old) : rules.oldValues,
      stream: randomStreamOf(request, round.number, options.seed),
      isSettled: round.isLenient,
    });
    const read = [readObjects(crds), readObjects(text)];
    const [definitions = [], others = []] = read.map(({ objects }, index) =>
      flattenLists(objects)
        .filter((each) => !isTestHook(each))
        .map((each) => itemOf(inNamespace(each, request.namespace), origin, index === 0 && rules.crds !== 'as others')),
    );
    items.push(
      ...definitions,
      ...(error === undefined ? others : asRead().filter(({ id }) => !definitions.some((each) => each.id === id))),
    );
    outcome = { content, error: outcome.error ?? error ?? read.flatMap(({ errors }) => errors)[0] };
  }
  return { ...outcome, items: withoutDuplicates(run, items) };
}

/**
 * helm reuses only the values that the user gave. Ours, such as a filled placeholder, would override those of the new
 * chart.
 */
function usualOldValues(old: Earlier | undefined): 'reset' | undefined {
  const source = old?.batch.parts[0]?.source;
  if (source === undefined || 'text' in source) return undefined;
  const { valueFiles = [], set = [] } = source.rendered.request ?? {};
  return set.length > 0 || valueFiles.some((file) => file !== source.guessedValues) ? undefined : 'reset';
}

/** Simplified: of several manifests of one object in a unit, only the last one is sent. `try` reports the others. */
function withoutDuplicates(run: UnitRun, items: readonly Item[]): readonly Item[] {
  const last = new Map(items.flatMap((item) => (item.options.hook || item.isOfCrds ? [] : [[item.id, item]])));
  return items.filter((item) => {
    const holder = run.round.version.holders.get(item.id) ?? run.batch;
    const isLast =
      last.get(item.id) === item && (holder === run.batch || run.other(holder.delivery.unit) !== undefined);
    return isLast || item.options.hook !== undefined || item.isOfCrds || item.object.name === '';
  });
}
