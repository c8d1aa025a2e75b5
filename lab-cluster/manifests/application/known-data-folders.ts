// Finds the folders in which a known program keeps its data.
import { resolvePath } from '../../components/node/images/conditions/start-paths.ts';
import { usualDataFolder } from '../../components/node/images/databases.ts';
import { imageVariable } from '../../components/node/images/versions.ts';
import { settingsOf } from './container-settings.ts';
import { imageOf } from './hazards/reading/image-facts.ts';
import { isPersistent, mountsOf } from './hazards/reading/mounts.ts';
import type { Surroundings } from './surroundings.ts';
import type { PlacedContainer, Workload } from './workload.ts';

/** Undefined if the program is not known to keep data. */
export function knownDataFolders(
  workload: Workload,
  placed: PlacedContainer,
  around: Surroundings,
): readonly string[] | undefined {
  const { name, definition } = imageOf(placed.container, around);
  const usual = usualDataFolder(name);
  if (definition?.data === undefined && usual === undefined) return undefined;
  const { variables, words, files } = settingsOf(workload, placed, around);
  const options = words.map(({ text }) => text);
  const line = options.join(' ');
  // A replica gets its data again, and a cache that saves nothing has none.
  if (/--(?:replicaof|slaveof)\b|--save (?:""|''| |$)/.test(line) && !/--appendonly yes/.test(line)) return [];
  // A script or a configuration file may move the folder, or run only a client.
  const settings = [...words, ...files.values()];
  const named = mountsOf(placed, workload).filter(
    (mount) => isPersistent(mount) && settings.some(({ text }) => text.includes(mount.at)),
  );
  if (named.length > 0) return named.map(({ at }) => at);
  if (
    placed.container.command !== undefined &&
    definition?.executables.some((program) => line.includes(program)) !== true
  )
    return undefined;
  const variable = (key: string): string =>
    variables.get(key)?.text ?? (definition && imageVariable(definition, placed.container.image ?? '', key)) ?? '';
  const workingDir = placed.container.workingDir ?? definition?.workingDir ?? '/';
  const folder =
    definition?.data === undefined ? usual : resolvePath('{data}', definition, { options, variable, workingDir });
  return folder === undefined ? undefined : [folder];
}
