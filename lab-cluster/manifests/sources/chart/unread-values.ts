// Finds the keys in values files that no template can read. Helm accepts them silently, and most are misspelt or
// misplaced.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { printPath } from '../../../api/shared/schema/field-path.ts';
import { TextCache } from '../../../clients/go-template/text-cache.ts';
import { isMap, type JsonMap, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { lineAround } from '../places.ts';
import type { ChartModel, ReadKey } from './chart-model.ts';
import { isTypo } from './typos.ts';

export interface UnreadValue extends Place {
  readonly key: readonly string[];
  readonly message: string;
  /** The key beside it that templates read. */
  readonly meant: string | undefined;
}

type Finding = Pick<UnreadValue, 'key' | 'meant' | 'message'>;

/** Of a file with more, the user has probably chosen the wrong chart. */
const MAX_PER_FILE = 50;

const contents = new TextCache<readonly unknown[]>(2_000_000);

export function unreadValues(chart: ChartModel): readonly UnreadValue[] {
  if (!chart.loaded.isComplete) return [];
  return chart.valueFiles.flatMap((path, index) => {
    const text = chart.files.text(path) ?? '';
    const documents = contents.get(text, () =>
      splitDocuments(text).map((segment) => valueAt(readDocument(segment.text), ['value'])),
    );
    const search = { chart, isDefaults: index === 0 };
    const findings = documents.flatMap((values) =>
      isMap(values) ? unreadIn(values, [], [chart.readKeys], search) : [],
    );
    return findings.slice(0, MAX_PER_FILE).flatMap((finding) => {
      const place = chart.loaded.placeInFile({ path, text }, finding.key);
      return place === undefined || hasAnchor(text, place.start)
        ? []
        : [{ ...chart.keyAt(place, finding.key.at(-1)), ...finding }];
    });
  });
}

interface Search {
  readonly chart: ChartModel;
  /** The file is the chart's own values.yaml. */
  readonly isDefaults: boolean;
}

/** `read` has the keys of the tree that this map can be, as the chart and each subchart above it see it. */
function unreadIn(map: JsonMap, path: readonly string[], read: readonly ReadKey[], search: Search): readonly Finding[] {
  const { chart, isDefaults } = search;
  if (read.some(({ isWhole }) => isWhole)) return isDefaults ? [] : misspeltDefaults(map, path, chart);
  return Object.entries(map).flatMap(([name, value]): readonly Finding[] => {
    const key = [...path, name];
    const isSubchart = chart.loaded.parts.some(
      ({ prefix }) => prefix.length === key.length && prefix.every((step, at) => step === key[at]),
    );
    const below = [...read.flatMap((each) => each.below.get(name) ?? []), ...(isSubchart ? [chart.readKeys] : [])];
    if (below.length > 0) return isMap(value) ? unreadIn(value, key, below, search) : [];
    const others = read.flatMap((each) => [...each.below.keys()]).filter((other) => !Object.hasOwn(map, other));
    const meant = others.find((other) => isTypo(name, other)) ?? (isDefaults ? undefined : similarName(name, others));
    // The defaults may have keys for a parent chart, which switches its subcharts on and shares its globals with them.
    if (isDefaults && meant === undefined && (key[0] === 'global' || key.join() === 'enabled')) return [];
    return [{ key, meant, message: `No template reads ${printPath(key)}, so it has no effect.` }];
  });
}

/** Users also write the name of the field that a value sets, such as `replicas` for `replicaCount`. */
function similarName(name: string, others: readonly string[]): string | undefined {
  return nearestName(name, others) ?? others.find((other) => name.length > 4 && other.startsWith(name.slice(0, -1)));
}

/** Where a template passes a whole map on, only the defaults show which keys it expects. */
function misspeltDefaults(map: JsonMap, path: readonly string[], chart: ChartModel): readonly Finding[] {
  const merged = chart.valueAt(path);
  return Object.entries(map).flatMap(([name, value]): readonly Finding[] => {
    const key = [...path, name];
    const meant = Object.keys(isMap(merged) ? merged : {}).find(
      (other) => !Object.hasOwn(map, other) && isTypo(name, other),
    );
    if (meant === undefined || isMentioned(name, chart)) return isMap(value) ? misspeltDefaults(value, key, chart) : [];
    return [{ key, meant, message: `Neither the templates nor the defaults of the chart have a key ${name}.` }];
  });
}

function isMentioned(name: string, { loaded }: ChartModel): boolean {
  const word = new RegExp(`\\b${name.replace(/\W/g, '.')}\\b`);
  return loaded.parts.some(({ chart }) =>
    chart.raw.some((file) => /^(?:templates\/|values\.(?:yaml|schema))/.test(file.name) && word.test(file.text)),
  );
}

/** An alias may use the entry, or something in it, elsewhere. */
function hasAnchor(text: string, offset: number): boolean {
  const { start } = lineAround(text, offset);
  const column = start - (start === 0 ? 0 : text.lastIndexOf('\n', start - 1) + 1);
  const rest = text.slice(start);
  const end = rest.search(new RegExp(`\\n {0,${column}}[^\\s#-]`));
  return /\s&[\w-]/.test(end < 0 ? rest : rest.slice(0, end));
}
