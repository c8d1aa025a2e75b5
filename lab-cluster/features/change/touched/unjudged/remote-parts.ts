// Names the changes to what a chart or an overlay takes from elsewhere: dependencies, remote bases and charts, and
// plugins.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import { readObjects } from '../../../../clients/kubectl/read-objects.ts';
import { valueAt } from '../../../../clients/kubectl/values.ts';
import { isBelow } from '../../../../clients/rendering/is-below.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import { documentsOf, inputsOf } from '../../../../manifests/project/applications/heads.ts';
import { pathInside } from '../../../../manifests/project/files/patterns.ts';
import { isChart } from '../../../../manifests/project/installer.ts';
import type { LeftOut, RenderedPart } from '../../../../manifests/project/project-types.ts';
import { itemsAt } from '../../../../manifests/project/release.ts';
import { isComponent, kustomizationIn, namedPaths, nameOf } from '../../../../manifests/sources/source-of.ts';
import { KUSTOMIZATIONS } from '../../../../manifests/validation/file-role.ts';
import { folderOf } from '../../../../manifests/validation/warnings/folders.ts';
import { failuresOf, type Member } from '../members.ts';
import { membersIn, type Pair } from '../pairs.ts';
import { both, type Both, type Version } from '../versions.ts';
import { changedLine, type Comparison, differences, fileStep, lineOf, valuesStep, versionStep } from './comparison.ts';
import type { Unjudged } from './unjudged-types.ts';

type RemoteGap = LeftOut & { readonly type: 'remote base' | 'remote chart' | 'plugin' };

export function remoteParts({ versions, pairs }: Comparison): readonly Unjudged[] {
  return pairs
    .filter(({ after }) => after === undefined || failuresOf(after.application).length === 0)
    .flatMap((pair) => [...dependencies(versions, pair), ...remoteBases(versions, pair)]);
}

function dependenciesOf(member: Member | undefined) {
  const found = (member?.application.parts ?? []).filter(isChart).flatMap(({ rendered: { chart, source }, files }) => {
    const missing = chart?.missing.filter(({ isEnabled }) => isEnabled) ?? [];
    return missing.map(({ name, prefix, place }) => {
      const entryIn = (path: string): unknown =>
        itemsAt(readObjects(files.text(path) ?? '').objects[0], ['dependencies']).find(
          (each) => (valueAt(each, ['alias']) ?? valueAt(each, ['name'])) === name,
        );
      const entries = [entryIn(place?.path ?? ''), entryIn(`${source.path}/Chart.lock`)];
      const values = [prefix, ['global']].map((path) => ({ path, value: valueAt(chart?.values(), path) }));
      return [prefix.join('.'), { name, place, entries, values, chart }] as const;
    });
  });
  return new Map(found);
}

function dependencies(versions: Both<Version>, pair: Pair): readonly Unjudged[] {
  const all = both((side) => dependenciesOf(pair[side]));
  return [...new Map([...all.before, ...all.after])].flatMap(([key, { name, place }]) => {
    const { before, after } = both((side) => all[side].get(key));
    const item = (what: string, at = lineOf(versions[after ? 'after' : 'before'], place)): Unjudged => ({
      text: `The dependency ${name} ${what}. It is not in charts/. To try it, add --allow-downloads, or run: helm dependency build`,
      place: at,
    });
    if (before === undefined || after === undefined)
      return item(after === undefined ? 'is removed or switched off' : 'is added or switched on');
    const at = after.entries.findIndex((entry, index) =>
      ['version', 'repository'].some((field) => valueAt(entry, [field]) !== valueAt(before.entries[index], [field])),
    );
    const [old, next] = [before, after].map(({ entries }) => valueAt(entries[at], ['version']));
    if (at >= 0) return item(`changes${old === next ? ' its repository' : versionStep(old, next)}`);
    const [field] = after.values.flatMap(({ path, value }, index) =>
      differences(before.values[index]?.value, value, path),
    );
    if (field === undefined) return [];
    const [was, now] = [before, after].map(({ values: [own, global] }) => ({
      ...Object(own?.value),
      global: global?.value,
    }));
    return item(
      `gets other values${valuesStep(versions, was, now)}`,
      lineOf(versions.after, after.chart?.placeOfValue(field)) ??
        lineOf(versions.before, before.chart?.placeOfValue(field)),
    );
  });
}

function remoteBases(versions: Both<Version>, pair: Pair): readonly Unjudged[] {
  const isRemote = (gap: LeftOut): gap is RemoteGap => /^(?:remote |plugin)/.test(gap.type);
  const gaps = both((side) =>
    (pair[side]?.application.parts ?? []).flatMap((part) =>
      'rendered' in part ? (part.leftOut ?? []).filter(isRemote).map((gap) => ({ gap, part })) : [],
    ),
  );
  const stemOf = ({ name }: LeftOut): string => name.replace(/\?.*|v?\d+(?:\.\d+)+/g, '');
  const item = ({ type, name }: RemoteGap, verb: string, place: Unjudged['place'], values = ''): Unjudged => ({
    text: `The change ${verb} ${type === 'remote chart' ? 'the chart ' : ''}${name}, which ${type === 'plugin' ? 'kubelab cannot run' : 'is not in this repository'}${values}.`,
    place,
  });
  const removed = gaps.before.filter((old) => !gaps.after.some(({ gap }) => stemOf(gap) === stemOf(old.gap)));
  const items = [
    ...gaps.after.flatMap(({ gap, part }) => {
      const olds = gaps.before.filter((old) => stemOf(old.gap) === stemOf(gap));
      if (!olds.some((old) => old.gap.name === gap.name))
        return item(gap, olds.length === 0 ? 'adds' : 'switches to', lineOf(versions.after, gap.place));
      // A patch or a generator may have the values of a Secret.
      const hasValues = (path: string): boolean => gap.type === 'remote chart' && !inputsOf(part).includes(path);
      return changedSettings(versions, part, gap).map((place) =>
        item(gap, 'can affect', place, place && hasValues(place.path) ? fileStep(versions, place.path) : ''),
      );
    }),
    ...removed.map(({ gap }) => item(gap, 'removes', lineOf(versions.before, gap.place))),
  ];
  return items.filter(
    ({ place }) => place === undefined || membersIn(pair).some(({ version }) => version.isRead(place.path)),
  );
}

/** The kustomizations that lead to the gap, with their patches and values files. */
function changedSettings(
  versions: Both<Version>,
  part: RenderedPart,
  { place }: LeftOut,
): readonly Unjudged['place'][] {
  const { after, before } = versions;
  const { files, root } = after.project;
  const inputs = inputsOf(part);
  const contentOf = ({ project }: Version, path: string): object =>
    readObjects(project.files.text(path) ?? '').objects[0] ?? {};
  const valueFiles = itemsAt(contentOf(after, place?.path ?? ''), ['helmCharts'])
    .flatMap((chart) => [valueAt(chart, ['valuesFile']), ...itemsAt(chart, ['additionalValuesFiles'])])
    .flatMap((file) => (typeof file === 'string' ? (pathInside(root, file, folderOf(place?.path ?? '')) ?? []) : []));
  if (![...inputs, ...valueFiles].some(after.hasChanged)) return [];
  const users = grouped(inputs.filter((path) => KUSTOMIZATIONS.includes(nameOf(path))).map(folderOf), (folder) =>
    namedPaths(folder, files),
  );
  const folders = new Set([folderOf(place?.path ?? '')]);
  for (const folder of folders) for (const user of users.get(folder) ?? []) folders.add(user);
  const settingsOf = (version: Version, path: string): object => ({
    ...contentOf(version, path),
    resources: [],
    bases: [],
  });
  const kustomizations = [...folders]
    .flatMap((folder) => kustomizationIn(folder, files) ?? [])
    .filter((path) => !deepEqual(settingsOf(after, path), settingsOf(before, after.counterpartOf(path))));
  const resources = new Set(documentsOf(part).map(({ source }) => source));
  const patches = [...folders]
    .flatMap((folder) => namedPaths(folder, files))
    .flatMap((path) => (isComponent(path, files) ? inputs.filter((input) => isBelow(input, path)) : path))
    .filter((path) => !resources.has(path));
  return [...kustomizations, ...patches, ...valueFiles].flatMap((path) => changedLine(versions, after, path) ?? []);
}
