// Records what the runtime leaves out when it creates a container: the real program, some of its settings and needs,
// or the files of a volume. What the container's processes leave out later is in its log.
import { optionNames, skippedOptions } from '../../../../base/text/commands/server-options.ts';
import { skippedOptionsFact } from '../../../../unix/unsimulated.ts';
import { hasBuiltInProgram } from '../../images/built-in-program.ts';
import { usualDataFolder } from '../../images/databases.ts';
import type { ImageDefinition } from '../../images/image-definition.ts';
import { imageGapOf } from '../../images/image-gap.ts';
import { parseImageReference } from '../../images/image-reference.ts';
import type { ContainerConfig, CriMount } from '../cri.ts';
import { type EntryPoint, isShell } from '../entry-point.ts';
import type { StartGap } from '../gap-types.ts';
import { namedCommands } from '../named-commands.ts';
import { placeholderFact } from '../program.ts';
import { declaredProbePorts, guessedProbePorts } from './placeholder-ports.ts';
import { isOwnProgram } from './start-entry.ts';
import { unreadSettings } from './unread-settings.ts';
import { runtimeNeeds, untestedNeeds, untestedPages } from './untested-needs.ts';

interface ContainerStart {
  readonly image: ImageDefinition;
  /** As the kubelet has sent it. */
  readonly asked: ContainerConfig;
  /** With the settings of the image's Dockerfile. */
  readonly config: ContainerConfig;
  /** Undefined if a start condition stops the program. That is its real failure, so it is assumed to do nothing. */
  readonly entry: EntryPoint | undefined;
  readonly hasUnknownFiles: (mount: CriMount) => boolean;
}

/** Most containers have none, and share this list. */
const NO_GAPS: readonly StartGap[] = [];

export function startGapsOf(start: ContainerStart): readonly StartGap[] {
  const { image, asked, config, entry } = start;
  const gaps = [...ofImage(image, asked), ...ofVolumes(start), ...(entry ? ofProgram(image, config, entry) : [])];
  return gaps.length === 0 ? NO_GAPS : gaps;
}

function* ofImage(image: ImageDefinition, asked: ContainerConfig): Iterable<StartGap> {
  const gap = imageGapOf(image, asked);
  if (gap !== undefined) yield { type: 'image', ...gap };
  const isDescribed = image.isUnlisted !== true && image.built === undefined;
  if (!isDescribed || image.data !== undefined || asked.isInit === true || asked.command.length > 0) return;
  if (asked.mounts.some((mount) => mount.content === undefined && mount.image === undefined)) return;
  const product = (parseImageReference(asked.image)?.repository ?? '').replace(/^docker\.io\/(?:library\/)?/, '');
  const folder = usualDataFolder(product);
  if (folder !== undefined) yield { type: 'unstored-data', product, folder };
}

function* ofVolumes({ config, hasUnknownFiles }: ContainerStart): Iterable<StartGap> {
  for (const mount of config.mounts)
    if (mount.image !== undefined && hasUnknownFiles(mount))
      yield { type: 'unknown-volume', volume: mount.volume, image: mount.image };
  for (const name of config.madeUpVariables ?? []) yield { type: 'made-up-variable', name };
}

function* ofProgram(image: ImageDefinition, config: ContainerConfig, entry: EntryPoint): Iterable<StartGap> {
  if (entry.program?.isPlaceholder === true) {
    yield placeholderFact(entry.program);
  } else if (isOwnProgram(entry)) {
    yield* unparsedOptions(image, config, entry.argv.slice(1));
    yield* undescribedTag(image, config);
  } else if (startsOwnCommand(image, config)) {
    // A demo application that is described by a script. The options of a tool, such as curl, are the tool's matter.
    if (image.describedTags !== undefined) yield* unparsedOptions(image, config, [...config.command, ...config.args]);
    yield* undescribedTag(image, config);
  } else if (leadsToOwnProgram(image, entry) || namedCommands(entry.argv).includes(image.entrypoint?.[0] ?? '')) {
    yield* undescribedTag(image, config);
  }
  yield* guessedPorts(image, config, entry);
  yield* untestedPages(image, config);
  if (!hasBuiltInProgram(image) || !leadsToOwnProgram(image, entry)) return yield* runtimeNeeds(config);
  yield* unreadSettings(image, config);
  yield* untestedNeeds(image, config);
}

/** The server of an image may also be started by a line of a shell, or by a script of the project's Dockerfile. */
function leadsToOwnProgram(image: ImageDefinition, entry: EntryPoint): boolean {
  if (image.project !== undefined) return true;
  if (isOwnProgram(entry)) return entry.program?.isPlaceholder !== true;
  const isServer = (image.server ?? image.keepsRunning ?? image.ports?.[0]) !== undefined;
  if (!isServer || !isShell(entry.argv[0] ?? '')) return false;
  const isOwn = (word: string): boolean =>
    [word, word.replace(/^.*\//, '')].some((name) => image.executables.includes(name));
  return namedCommands(entry.argv).some(isOwn);
}

function unparsedOptions(
  image: ImageDefinition,
  config: ContainerConfig,
  words: readonly string[],
): readonly StartGap[] {
  if (!hasBuiltInProgram(image)) return [];
  const [server = 'sh'] = image.server ?? [];
  // A description takes no options, and neither do the start scripts of built-in images.
  const given = server === 'sh' ? optionNames(words) : skippedOptions(server, words);
  if (given.length === 0) return [];
  const scripts = JSON.stringify([image.files, image.routes, image.entrypoint, image.command]);
  const names = [...new Set(given)].filter((option) => !scripts.includes(option));
  return names.length === 0 ? [] : [skippedOptionsFact(server === 'sh' ? config.image : server, names)];
}

function guessedPorts(image: ImageDefinition, config: ContainerConfig, { program }: EntryPoint): readonly StartGap[] {
  // A simulated server opens the ports that its own settings name.
  if (program === undefined && image.server !== undefined) return [];
  const unconfirmed = [...guessedProbePorts(image, config), ...declaredProbePorts(image, config)];
  const ports = unconfirmed.filter((port) => program?.ports.includes(port) !== false);
  return ports.length === 0 ? [] : [{ type: 'guessed-ports', ports }];
}

function startsOwnCommand({ entrypoint, command: own }: ImageDefinition, { command, args }: ContainerConfig): boolean {
  if (command.length > 0) return command[0] === entrypoint?.[0];
  return entrypoint !== undefined || (own !== undefined && args.length === 0);
}

function undescribedTag({ describedTags, built }: ImageDefinition, config: ContainerConfig): readonly StartGap[] {
  if (describedTags === undefined) return [];
  const tag = parseImageReference(built?.base ?? config.image)?.tag ?? '';
  return describedTags.includes(tag) ? [] : [{ type: 'undescribed-tag' }];
}
