// Adds what the Dockerfile of a project's image sets to the settings of a container: variables, command, and the
// configuration of nginx.
import { isWithin } from '../../components/node/images/configured-by.ts';
import { type ContainerSettings, type Setting, settingsOf } from './container-settings.ts';
import { imageOf } from './hazards/reading/image-facts.ts';
import type { Surroundings } from './surroundings.ts';
import type { PlacedContainer, Workload } from './workload.ts';

const DEFAULT_SERVER = '/etc/nginx/conf.d/default.conf';

/** The added settings have the path of the field `image`, which no repair may edit. */
export function settingsWithDockerfile(
  workload: Workload,
  placed: PlacedContainer,
  around: Surroundings,
): ContainerSettings {
  const settings = settingsOf(workload, placed, around);
  const image = imageOf(placed.container, around).traits;
  if (image?.project === undefined) return settings;
  const { dockerfile, command } = image.project;
  const { env = [], volumeMounts = [] } = placed.container;
  const setting = (text: string): Setting => ({ text, path: [...placed.path, 'image'], isSecret: false, dockerfile });
  const variables = Object.entries(settings.hasAllVariables ? image.env : {}).filter(
    ([name]) => !env.some((own) => own.name === name),
  );
  const removals = image.built?.layers.flatMap(({ entries }) => entries.filter(({ type }) => type === 'removed')) ?? [];
  const all = {
    ...(removals.some(({ path }) => isWithin(DEFAULT_SERVER, path)) && { [DEFAULT_SERVER]: '' }),
    ...image.files,
  };
  const files = Object.entries(all).filter(
    ([path]) => isWithin(path, '/etc/nginx') && !volumeMounts.some(({ mountPath }) => isWithin(path, mountPath)),
  );
  return {
    ...settings,
    variables: new Map([...variables.map(([name, text]) => [name, setting(text)] as const), ...settings.variables]),
    words: settings.words.length > 0 ? settings.words : command.map(setting),
    files: new Map([...files.map(([path, text]) => [path, setting(text)] as const), ...settings.files]),
  };
}
