// Git usually ignores `charts/*.tgz`, so only today's archives exist. Says whether one of them also fits the old chart.
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { listFiles } from '../../project/files/listing.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';

const LISTS = ['Chart.yaml', 'Chart.lock', 'requirements.yaml', 'requirements.lock'];

/** Undefined if the dependency is the same, and for any other file. */
export function dependencyChange(path: string, old: SourceFiles, today: SourceFiles): 'added' | 'changed' | undefined {
  const [, chart, name] = /^(.*)\/charts\/([^/]+?)-v?\d+\.\d[^/]*\.tgz$/.exec(path) ?? [];
  if (chart === undefined) return undefined;
  const [before = [], after = []] = [old, today].map((files) =>
    LISTS.flatMap((list) => valueAt(readObjects(files.text(`${chart}/${list}`) ?? '').objects[0], ['dependencies']))
      .filter((entry) => stringAt(entry, 'name') === name)
      .map((entry) => ({ version: valueAt(entry, ['version']), repository: stringAt(entry, 'repository') ?? '' })),
  );
  if (before.length === 0) return after.length === 0 ? undefined : 'added';
  const known = new Set(before.map((entry) => JSON.stringify(entry)));
  if (after.some((entry) => !known.has(JSON.stringify(entry)))) return 'changed';
  const folders = after.flatMap(({ repository }) => /^file:\/\/(.+)/.exec(repository)?.[1] ?? []);
  const sources = folders.flatMap((folder) =>
    [old, today].flatMap((files) => listFiles(files, `${chart}/${folder}`).paths),
  );
  // Archives are left out, because dependencies may form a cycle.
  return sources.some((source) => !source.endsWith('.tgz') && old.text(source) !== today.text(source))
    ? 'changed'
    : undefined;
}
