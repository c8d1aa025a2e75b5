// Finds the builds in a Compose file.
import { relativePath } from '../../../sources/places.ts';
import { nameOf } from '../../../sources/source-of.ts';
import { folderOf } from '../../../validation/warnings/folders.ts';
import { textAt } from '../../compose/entries.ts';
import { readValidCompose } from '../../compose/read-compose.ts';
import { buildOf } from '../../compose/service-settings.ts';
import type { Repository } from '../repository.ts';
import type { Variables } from './variables.ts';
import type { WrittenBuild } from './written-build.ts';

/** `variables` are those of .env that are no secret. */
export function composeBuilds(path: string, variables: Variables, repository: Repository): readonly WrittenBuild[] {
  const compose = readValidCompose(repository, [path]);
  if (compose === undefined) return [];
  const filled = (text: string): string =>
    compose.privateValues.replace(text, ({ name, fallback }) => variables.get(name) ?? filled(fallback ?? '*'));
  const fromFile = (to: string): string => (to === folderOf(path) ? '.' : relativePath(folderOf(path), to));
  return compose.services.flatMap(({ name, entry }) => {
    const build = buildOf(entry);
    if (build === undefined) return [];
    const image = textAt(entry, 'image');
    // The first version of Compose joined the names with an underscore.
    const names = image ? [filled(image)] : ['-', '_'].map((sign) => compose.name + sign + name);
    const dockerfile =
      textAt(entry, 'build', 'dockerfile') === undefined && nameOf(build.dockerfile) === 'Dockerfile'
        ? ''
        : relativePath(build.context, build.dockerfile);
    const args = Object.entries(build.args).map(([key, value]) =>
      value === `\${${key}}` ? `${key}=*` : filled(`${key}=${value}`),
    );
    const paths = { folder: '.', context: filled(fromFile(build.context)), dockerfile: filled(dockerfile) };
    return { ...paths, names, target: filled(build.target ?? ''), args, isInContext: true, service: name };
  });
}
