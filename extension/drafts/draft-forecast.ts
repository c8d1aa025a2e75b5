// Finds the manifests of a draft that differ from the cluster, and says what one Apply of them would do. It takes the
// forecasts from its caller, so it's pure.
import type { Forecast, TextForecast } from '../../lab-cluster/index.ts';
import { refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { listed, upperFirst } from '../../lab-cluster/base/text/phrases.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { DraftForecast, DraftObject, DraftRow } from '../../lab-cluster/pictures/draft/draft-types.ts';
import { isEdit } from '../editor/lenses/forecast-row.ts';
import type { DraftDocument, PreviewAnswer } from '../editor/manifest-protocol.ts';
import { forecastWords } from './forecast-words.ts';

/** Each text stands for an Apply of its own. A forecast is undefined if the cluster has ended meanwhile. */
type Ask = (texts: readonly string[]) => Promise<readonly (TextForecast | undefined)[]>;

export interface Forecaster {
  /** For single manifests. */
  readonly each: Ask;
  /** For all that differ, as one text. */
  readonly together: Ask;
}

export interface ComparedDraft {
  readonly forecast: DraftForecast;
  /** False if the files differ only because the cluster has changed since they were applied. */
  readonly hasEdits: boolean;
  /** The names of the files that differ. */
  readonly files: readonly string[];
  /** Those of them that would change an object that exists. */
  readonly changing: readonly string[];
}

const MAX_ROWS = 12;
const MAX_NAMED_FILES = 3;

export async function compareDraft(
  { documents = [], preview, hasPlaceholders }: PreviewAnswer,
  ask: Forecaster,
): Promise<ComparedDraft | undefined> {
  const singles = await ask.each(documents.map(({ text }) => text));
  if (singles.includes(undefined)) return undefined;
  const differing = documents.flatMap((document, index) => {
    const forecast = singles[index];
    return forecast?.objects.some(differs) ? [{ document, forecast }] : [];
  });
  // Apply fills placeholders with values of its own, so a difference doesn't prove an edit.
  const isOwn = (each: Forecast): boolean =>
    each.relation === 'absent' || (isEdit(each) && !each.hasStandIns && !hasPlaceholders);
  const hasEdits = differing.some(({ forecast }) => forecast.objects.some(isOwn));
  // One manifest may create what another one needs.
  const [whole] =
    differing.length > 1
      ? await ask.together([differing.map(({ document }) => document.text).join('\n---\n')])
      : differing.map(({ forecast }) => forecast);
  if (whole === undefined && differing.length > 0) return undefined;
  const objects = withPlannedNamespaces(whole?.objects.filter(differs) ?? []);
  const rows = differing.flatMap(({ document, forecast }) => rowsOf(document, forecast, differing.length > 1));
  const files = [...new Set(differing.map(({ document }) => document.file))];
  const words = forecastWords(objects, preview.title);
  const origin = preview.files.length > 1 && files.length > 0 && `This comes from ${listed(files, MAX_NAMED_FILES)}.`;
  return {
    hasEdits,
    files,
    changing: differing.flatMap(({ document, forecast }) => (forecast.objects.some(changes) ? document.file : [])),
    forecast: {
      ...words,
      caveat: [origin, words.caveat].filter(Boolean).join(' ') || undefined,
      objects: objects.flatMap((each) => draftObjects(each, preview.diagram)),
      rows: rows.slice(0, MAX_ROWS),
    },
  };
}

function differs({ relation }: Forecast): boolean {
  return relation !== 'same';
}

function changes(forecast: Forecast): boolean {
  return differs(forecast) && forecast.relation !== 'absent';
}

/** Apply sends a Namespace first. A dry run stores nothing, so it rejects the objects in it. */
function withPlannedNamespaces(objects: readonly Forecast[]): readonly Forecast[] {
  const planned = new Set(objects.filter(({ names }) => names.kind === 'Namespace').map(({ names }) => names.name));
  return objects.map((forecast) => {
    const { rejection, ...rest } = forecast;
    const { kind, name } = forecast.names;
    const isPlanned = rejection?.cause === 'namespace' && planned.has(rejection.subject);
    return isPlanned ? { ...rest, effects: [{ type: 'creates', kind, name }] } : forecast;
  });
}

/** A stored object whose change is rejected stays as it is. */
function draftObjects(forecast: Forecast, { cards }: Diagram): readonly DraftObject[] {
  const { ref, names, relation, rejection, scaling } = forecast;
  const isNew = relation === 'absent';
  if (rejection !== undefined && !isNew) return [];
  // The cluster may not know the kind yet.
  const key = ref ? refText(ref) : cards.find(({ kind, name }) => kind === names.kind && name === names.name)?.key;
  return key === undefined ? [] : [{ key, isNew, ...(scaling && { scaling }) }];
}

function rowsOf({ file, text, firstLine }: DraftDocument, forecast: TextForecast, isOneOfMany: boolean): DraftRow[] {
  let field = 0;
  return forecast.objects.flatMap(({ names, relation, fields, values = [] }): DraftRow[] => {
    const first = field;
    field += fields.length;
    const subject = `${names.kind} ${names.name}`;
    if (relation === 'absent') {
      const line = firstLine + text.slice(0, Math.max(0, text.search(/^[^\s#%-]/m))).split('\n').length - 1;
      return [{ title: 'New', text: subject, place: { file, line } }];
    }
    return fields.map((path, index) => {
      const { from, to } = values[index] ?? {};
      const name = path.findLastIndex((step) => typeof step === 'string');
      // The key of a label or of data says little without its parent.
      const isKey = /^(?:labels|matchLabels|selector|annotations|data|stringData|limits|requests)$/.test(
        String(path[name - 1]),
      );
      const change = to === undefined ? 'changed' : [from ?? [], to].flat().join(' → ');
      const line = forecast.lines[first + index]?.[0];
      const key = isKey ? `${path[name]}: ` : '';
      const owner = isOneOfMany ? ` in ${subject}` : '';
      return {
        title: upperFirst(String(path[isKey ? name - 1 : name] ?? 'object')),
        text: `${key}${change}${owner}`,
        place: line === undefined ? undefined : { file, line: firstLine + line },
      };
    });
  });
}
