// Records what the runtime leaves out when it creates a container: the real program, some of its options, or the
// version of its tag. What the container's processes leave out later is in its log.
import { optionNames, skippedOptions } from '../../../../base/text/commands/server-options.ts';
import { skippedOptionsFact } from '../../../../unix/unsimulated.ts';
import { hasBuiltInProgram } from '../../images/built-in-program.ts';
import type { ImageDefinition } from '../../images/image-definition.ts';
import { parseImageReference } from '../../images/image-reference.ts';
import type { ContainerConfig } from '../cri.ts';
import type { EntryPoint } from '../entry-point.ts';
import type { StartGap } from '../gap-types.ts';
import { placeholderFact } from '../program.ts';
import { isOwnProgram } from './start-entry.ts';

/** Most containers have none, and share this list. */
const NO_GAPS: readonly StartGap[] = [];

export function startGapsOf(image: ImageDefinition, config: ContainerConfig, entry: EntryPoint): readonly StartGap[] {
  if (entry.program?.isPlaceholder === true) return [placeholderFact(entry.program)];
  if (!isOwnProgram(entry)) return NO_GAPS;
  const gaps = [...unparsedOptions(image, config, entry), ...undescribedTag(image, config)];
  return gaps.length === 0 ? NO_GAPS : gaps;
}

function unparsedOptions(image: ImageDefinition, config: ContainerConfig, { argv }: EntryPoint): readonly StartGap[] {
  if (!hasBuiltInProgram(image)) return [];
  const words = argv.slice(1);
  const [server = 'sh'] = image.server ?? [];
  // A description takes no options, and neither do the start scripts of built-in images.
  const given = server === 'sh' ? optionNames(words) : skippedOptions(server, words);
  if (given.length === 0) return [];
  const scripts = JSON.stringify([image.files, image.routes]);
  const names = [...new Set(given)].filter((option) => !scripts.includes(option));
  return names.length === 0 ? [] : [skippedOptionsFact(server === 'sh' ? config.image : server, names)];
}

function undescribedTag({ describedTags, built }: ImageDefinition, config: ContainerConfig): readonly StartGap[] {
  if (describedTags === undefined) return [];
  const tag = parseImageReference(built?.base ?? config.image)?.tag ?? '';
  return describedTags.includes(tag) ? [] : [{ type: 'undescribed-tag' }];
}
