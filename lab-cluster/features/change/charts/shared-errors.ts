// Gets a chart past the errors that both its versions have. The previous version counts as running, so its installer
// got past them too.
import { listed } from '../../../base/text/phrases.ts';
import { hasPlaceholder } from '../../../manifests/application/placeholders.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import type { ChartPart } from '../../../manifests/project/installer.ts';
import type { Installation } from '../../../manifests/project/project-types.ts';
import { standInValue } from '../../../manifests/project/values/stand-in-values.ts';
import type { RenderingFailure, SourceFiles } from '../../../clients/rendering/rendering.ts';
import { failuresOf } from '../touched/members.ts';
import { both, type Both, SIDES } from '../touched/versions.ts';
import {
  type Charts,
  hasFailures,
  nameInChart,
  pathInChart,
  renderedWith,
  skippedIn,
  templatesOf,
} from './chart-pair.ts';
import { definitionsIn, reachedTexts } from './helper-calls.ts';

interface Waiver {
  readonly changes: Both<Partial<Installation>>;
  /** To follow `Both versions of the chart`. */
  readonly assumption: string;
  /** The change itself may lie in what is waived. To follow the chart's name. */
  readonly doubt?: string | undefined;
}

/** A template stops at its first error. */
const MAX_ROUNDS = 10;
const INVALID_SCHEMA = /is not valid against metaschema/;
const VERSION_LINE = /^((?:appV|v)ersion:| +(?:- )?version:)(.*)$/gm;

export function withoutSharedErrors(given: Charts): { readonly charts: Charts; readonly waivers: readonly Waiver[] } {
  let charts = given;
  const waivers: Waiver[] = [];
  const once = new Set([placeholders, kubeVersion, lackingValues, schema]);
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const current = charts;
    const rule = [...once, refusals].find((each) => each(current) !== undefined);
    const waiver = rule?.(current);
    if (rule === undefined || waiver === undefined) break;
    once.delete(rule);
    charts = both((side) => renderedWith(current[side], waiver.changes[side]));
    // Stand-ins do not help against every error.
    if (rule !== lackingValues || missingKeysOf(charts.before).join() !== missingKeysOf(current.before).join())
      waivers.push(waiver);
    else charts = current;
  }
  return { charts, waivers };
}

/** Leaves out the templates that fail on both sides. */
export function withoutBrokenTemplates(given: Charts): Charts {
  let charts = given;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const current = charts;
    const { before, after } = both((side) => brokenIn(current[side]));
    const broken = before.filter((name) => after.includes(name));
    // The objects of a template that only one side skips would seem to come or go.
    const names = [
      ...broken,
      ...SIDES.flatMap((side) => skippedIn(current[side]).map((path) => nameInChart(current[side], path))),
    ];
    charts = both((side) => {
      const part = current[side];
      const paths = templatesOf(part).flatMap(({ path, offset }) => (offset === undefined ? [] : path));
      const skipped = [...new Set(names.flatMap((name) => pathInChart(part, name, paths) ?? []))];
      return skipped.every((path) => skippedIn(part).includes(path))
        ? part
        : renderedWith(part, { preparation: { skipped } });
    });
    if (SIDES.every((side) => charts[side] === current[side])) break;
  }
  return charts.before.rendered.rendering.documents.length === 0 ? given : charts;
}

/** The messages of `required` and `fail`, also those of skipped templates. */
export function refusalsIn(part: ChartPart): readonly string[] {
  const messages = [...failuresOf({ parts: [part] }), ...(part.leftOut ?? []).flatMap(({ message }) => message ?? [])];
  return messages.flatMap(refusalIn);
}

function refusalIn(message: string): readonly string[] {
  return /^execution error at \(.*?\): (.*)/s.exec(message)?.slice(1) ?? [];
}

function brokenIn(part: ChartPart): readonly string[] {
  const nameOf = ({ templateFile, message }: RenderingFailure): string | undefined =>
    templateFile === undefined
      ? /^YAML parse error on [^/]+\/(.*?): /.exec(message)?.[1]
      : nameInChart(part, templateFile);
  return part.rendered.rendering.failures.flatMap((failure) => nameOf(failure) ?? []);
}

function bothFail(charts: Charts, pattern: RegExp): boolean {
  return SIDES.every((side) => failuresOf({ parts: [charts[side]] }).some((message) => pattern.test(message)));
}

function edited({ files }: ChartPart, paths: RegExp, edit: (text: string) => string): { readonly files: SourceFiles } {
  const text = (path: string): string | undefined => {
    const written = files.text(path);
    return written !== undefined && paths.test(path) ? edit(written) : written;
  };
  return {
    files: {
      text,
      bytes: (path) => files.bytes(path),
      names: (path) => files.names(path),
      realPath: (path) => files.realPath?.(path),
    },
  };
}

function placeholders(charts: Charts): Waiver | undefined {
  const isOpen = (key: string, value: string): boolean =>
    key === 'version:'
      ? !/^v?\d+(?:\.\d+){0,2}(?:[-+][\da-z.+-]+)?$/i.test(value)
      : /[$%{@]|^[<_]+[a-z]/i.test(value) && hasPlaceholder(value);
  const fill = (text: string): string =>
    (/^["']?version\b|^\{/m.test(text) ? text : `${text}\nversion:`).replace(
      VERSION_LINE,
      (line, key: string, value: string) =>
        isOpen(key, value.replace(/\s#.*|&\S+|["'\s]/g, '')) && !/^\s*\*/.test(value) ? `${key} 0.0.0` : line,
    );
  const texts = SIDES.map((side) => charts[side].files.text(`${charts[side].rendered.request.chart}/Chart.yaml`));
  if (texts.some((text) => text === undefined || fill(text) === text)) return undefined;
  return {
    changes: both((side) => edited(charts[side], /\/Chart\.yaml$/, fill)),
    assumption: 'leave a version in Chart.yaml to your pipeline. kubelab uses 0.0.0',
  };
}

function kubeVersion(charts: Charts): Waiver | undefined {
  if (!failuresOf({ parts: [charts.before] }).some((message) => message.startsWith('chart requires kubeVersion')))
    return undefined;
  const { before, after } = both((side) => charts[side].rendered.chart?.parts[0]?.chart.metadata.kubeVersion);
  return {
    changes: both(() => ({ preparation: { skipsKubeVersion: true } })),
    assumption: 'accept your version of Kubernetes, although the previous one refuses the simulated one',
    doubt:
      before === after || after === undefined
        ? undefined
        : 'changes its kubeVersion, and the version of your cluster is unknown',
  };
}

function lackingValues(charts: Charts): Waiver | undefined {
  const fails = SIDES.every((side) => hasFailures(charts[side]));
  // A value can also be missing from an object that renders. Without flags, the reader has filled those.
  const hasFlags = charts.after.delivery?.place === undefined && (charts.after.set?.length ?? 0) > 0;
  if ((!fails && !hasFlags) || bothFail(charts, INVALID_SCHEMA)) return undefined;
  const before = missingKeysOf(charts.before);
  const after = before.length === 0 ? [] : missingKeysOf(charts.after);
  if (after.length === 0 || (!fails && after.some((key) => !before.includes(key)))) return undefined;
  return {
    changes: both(() => ({ hasAllValues: false, lacksValues: true })),
    assumption: 'need values that these files and flags lack. kubelab makes them up',
  };
}

function missingKeysOf({ rendered }: ChartPart): readonly string[] {
  return rendered.missingValues().map(({ path }) => path.join('.'));
}

/**
 * Many charts refuse each upgrade that does not repeat the generated passwords. The user of such a chart passes them.
 */
export function withUpgradeValues(charts: Charts): ReturnType<typeof withoutSharedErrors> {
  const before = upgradeRefusalsOf(charts.before);
  const after = before.length === 0 ? [] : upgradeRefusalsOf(charts.after);
  if (after.length === 0) return { charts, waivers: [] };
  const values = charts.before.rendered.chart?.values();
  const keys = [...new Set(before.join(' ').match(/(?<=--set )\w+(?:[.-]\w+)*(?==)/g))].filter(
    (key) => !valueAt(values, key.split('.')),
  );
  const set = keys.map((key) => `${key}=${standInValue(['password'], key)}`);
  const waivedRefusals = [...(charts.before.rendered.request.preparation?.waivedRefusals ?? []), ...before];
  const changes = both((side) => ({ set: [...set, ...(charts[side].set ?? [])], preparation: { waivedRefusals } }));
  const assumption = `refuse each upgrade without more values. You pass ${listed(keys) || 'them'}`;
  return { charts: both((side) => renderedWith(charts[side], changes[side])), waivers: [{ changes, assumption }] };
}

/** Without those that depend on `lookup`, which only the run can answer. */
function upgradeRefusalsOf(part: ChartPart): readonly string[] {
  const templates = templatesOf(part);
  const checks = templates.some(
    ({ text }) => /\.Release\.Is(?:Upgrade|Install)/.test(text) && /\b(?:fail|required)\b/.test(text),
  );
  if (!checks || part.delivery?.place !== undefined || hasFailures(part)) return [];
  const known = definitionsIn(templates);
  const { request } = part.rendered;
  const preparation = request.preparation && { ...request.preparation, isUpgrade: true, skipsKubeVersion: true };
  return loadHelm()
    .previewChart(part.files, { ...request, preparation })
    .rendering.failures.flatMap(({ message, templateFile }) => {
      const own = templates.filter(({ path, name }) => path === templateFile && message.includes(`/${name}:`));
      const asksCluster = own
        .flatMap(({ text }) => reachedTexts(text, known))
        .some((text) => /\blookup\s+"/.test(text));
      return asksCluster ? [] : refusalIn(message);
    });
}

function schema(charts: Charts): Waiver | undefined {
  if (!bothFail(charts, /^values don't meet the specifications/)) return undefined;
  const { before, after } = both((side) => failuresOf({ parts: [charts[side]] })[0]?.split('\n') ?? []);
  return {
    changes: both(() => ({ skipsSchema: true })),
    assumption: 'fail the check against values.schema.json. kubelab skips that check',
    doubt: after.every((line) => before.includes(line))
      ? undefined
      : 'fails the check against values.schema.json in a new way',
  };
}

function refusals(charts: Charts): Waiver | undefined {
  const { before, after } = both((side) => refusalsIn(charts[side]));
  const waived = charts.before.rendered.request.preparation?.waivedRefusals ?? [];
  const shared = before.filter((message) => after.includes(message) && !waived.includes(message));
  if (shared.length === 0) return undefined;
  return {
    changes: both(() => ({ preparation: { waivedRefusals: [...waived, ...shared] } })),
    assumption: 'stop at the same call of required or fail. Your values and your cluster pass that check',
  };
}
