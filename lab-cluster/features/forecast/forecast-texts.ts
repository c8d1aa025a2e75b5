// Forecasts what `kubectl apply` would do with a text. It runs kubectl's own steps against a dry run.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { lastApplied, parsedLastApplied } from '../../clients/kubectl/apply-object.ts';
import { applyManifests, flattenLists } from '../../clients/kubectl/apply.ts';
import { type ReadObjects, readObjects } from '../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { parseYaml } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { placeOf } from '../../manifests/validation/field-ranges.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { combinedForecasts, DryApply, neighboursIn } from './dry-apply.ts';
import type { Forecast, TextForecast } from './forecast-types.ts';

/** Each text stands for an Apply of its own. Only a text with one document gets `lines`. */
export async function forecastTexts(
  cluster: Cluster,
  texts: readonly string[],
  namespace: string,
): Promise<readonly TextForecast[]> {
  const around = neighboursIn(cluster);
  const mapper = new RestMapper(new DryApply(cluster, around));
  const forecasts: TextForecast[] = [];
  for (const text of texts) {
    const { objects: documents, errors } = documentsOf(text);
    const manifests = errors.length > 0 ? [] : flattenLists(documents);
    const dry = new DryApply(cluster, around, { isAlone: manifests.length === 1 });
    const objects: Forecast[] = [];
    for (const manifest of manifests) {
      const outcomes = await applyManifests(dry, mapper, [manifest], {
        source: 'the manifest',
        namespace,
        dryRun: true,
      });
      objects.push(
        ...outcomes.map((outcome) => withPlannedKind(dry.forecastOf(outcome, manifest, appliedManifestOf), manifests)),
      );
    }
    const lines = documents.length === 1 ? linesOf(text, objects, manifests[0] !== documents[0]) : [];
    forecasts.push({
      objects: combinedForecasts(objects),
      lines,
      ...(errors[0] !== undefined && { failure: errors[0] }),
    });
  }
  return forecasts;
}

/** A keystroke changes few documents of an overlay or a chart, so the others are not parsed again. */
const parsed = new Map<string, ReadObjects>();
const MAX_PARSED_CHARACTERS = 2_000_000;
let parsedCharacters = 0;

export function documentsOf(whole: string): ReadObjects {
  if (parsedCharacters > MAX_PARSED_CHARACTERS) {
    parsed.clear();
    parsedCharacters = 0;
  }
  const all = splitDocuments(whole).map(({ text }) => {
    if (!parsed.has(text)) parsedCharacters += text.length;
    const read = parsed.get(text) ?? readObjects(text, 'the manifest');
    parsed.set(text, read);
    return read;
  });
  return { objects: all.flatMap(({ objects }) => objects), errors: all.flatMap(({ errors }) => errors) };
}

function appliedManifestOf({ metadata }: KubeObject): unknown {
  const applied = parsedLastApplied(metadata.annotations?.[lastApplied]);
  return 'kind' in applied ? applied : undefined;
}

/**
 * Apply sends the definitions of kinds first, and waits for them. A dry run cannot check the objects of these kinds.
 */
function withPlannedKind(forecast: Forecast, manifests: readonly unknown[]): Forecast {
  const { rejection, ...rest } = forecast;
  const { kind, name } = forecast.names;
  const isPlanned =
    rejection?.cause === 'kind' && manifests.some((each) => valueAt(each, ['spec', 'names', 'kind']) === kind);
  return isPlanned ? { ...rest, effects: [{ type: 'creates', kind, name }] } : forecast;
}

function linesOf(text: string, objects: readonly Forecast[], isList: boolean): TextForecast['lines'] {
  const paths = objects.flatMap(({ fields }, index) =>
    fields.map((field) => (isList ? ['items', index, ...field] : field)),
  );
  if (paths.length === 0) return [];
  const document = parseYaml(text);
  const breaks = [...text.matchAll(/\n|$/g)].map(({ index }) => index);
  const lineOf = (offset: number): number => breaks.findIndex((end) => end >= offset);
  return paths.map((path) => {
    const { key, value, node } = placeOf(document, path);
    const { start = 0 } = (typeof path.at(-1) === 'number' ? value : key) ?? value ?? {};
    return [lineOf(start), lineOf(node && value && !('items' in node) ? Math.max(start, value.end - 1) : start)];
  });
}
