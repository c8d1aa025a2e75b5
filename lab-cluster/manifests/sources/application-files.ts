// The flags of a chart, and other rules that the reader of projects shares with its callers.
import { withReplacementCharacters } from '../../base/text/file-text.ts';
import { listed } from '../../base/text/phrases.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { isMap } from '../../clients/kubectl/values.ts';
import { isManifest, looksLikeManifest } from '../validation/is-manifest.ts';
import { releaseNameOf } from './source-of.ts';
import type { Source } from './source-types.ts';

export interface ChartArguments {
  readonly valueFiles: readonly string[];
  readonly set: readonly string[];
  /** Undefined: the name of the chart's folder. */
  readonly release: string | undefined;
}

/** False for the files of other tools. `objects` are those of the text, if the caller has read them. */
export function hasManifests({
  text,
  objects,
}: {
  readonly text: string;
  readonly objects?: readonly unknown[];
}): boolean {
  if (looksLikeManifest(text)) return true;
  // A manifest with invalid bytes has no objects, but must not be skipped.
  const readable = withReplacementCharacters(text);
  const found = objects !== undefined && readable === text ? objects : readObjects(readable).objects;
  return found.some((object) => isMap(object) && isManifest(object));
}

export function chartFlagErrors(
  chart: ChartArguments | undefined,
  sources: readonly Source[],
  isReadable: (file: string) => boolean,
  quoted: (file: string) => string,
): readonly string[] {
  if (chart === undefined) return [];
  const flags = '--values, --set and --release';
  const charts = new Set(sources.flatMap(({ type, path }) => (type === 'chart' ? [path] : []))).size;
  if (charts === 0) return [`${flags} are for a Helm chart, and the arguments have none`];
  if (charts > 1) return [`${flags} are for one chart, and the arguments have ${charts}. Name one of them`];
  return chart.valueFiles
    .filter((file) => !isReadable(file))
    .map((file) => `--values: ${quoted(file)} is no file that can be read`);
}

/** `names` are those of `rivalOverlays`, as the user knows them. */
export function rivalErrors(names: readonly string[], advice: string): readonly string[] {
  return names.length === 0 ? [] : [`${listed(names)} are overlays of the same base. ${advice}`];
}

/** Both versions of a chart are one release with the same values, whatever their folders are called. */
export function previousChart(
  chart: ChartArguments | undefined,
  sources: readonly Source[],
): ChartArguments | undefined {
  const [only, another] = sources.filter(({ type }) => type === 'chart');
  return only && !another
    ? { valueFiles: [], set: [], ...chart, release: chart?.release ?? releaseNameOf(only) }
    : chart;
}
