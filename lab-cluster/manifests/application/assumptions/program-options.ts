// Finds the options that a container passes to the program of a known image.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { isShellName } from '../hazards/reading/command-lines.ts';
import { statementsOf } from '../hazards/reading/script.ts';

/** The arguments of the image's own program. Undefined if the container starts another one. */
export function ownOptions(
  image: ImageDefinition,
  { command = [], args = [] }: Container,
): readonly string[] | undefined {
  const isOwn = (word: string): boolean =>
    image.executables.includes(word) || image.executables.includes(word.replace(/^.*\//, ''));
  const words = [...command, ...args];
  const [first] = words;
  if (first !== undefined && isOwn(first)) return words.filter((word) => !isOwn(word));
  const isServer = (image.server ?? image.keepsRunning ?? image.ports?.[0]) !== undefined;
  const script = isShellName(first ?? '') && isServer ? statementsOf(words[2] ?? '') : undefined;
  const started = script?.find(
    (statement) => isOwn(statement.words[0] ?? '') && !statement.words.includes('--version'),
  );
  if (started !== undefined) return started.words.filter((word) => !isOwn(word));
  const isCommand = /^(?:\/\S*\/)?(?:sh|bash|sleep|tail)$/.test(first ?? '') || image.tools.includes(first ?? '');
  return command.length > 0 || image.args === 'command' || image.entrypoint !== undefined || isCommand
    ? undefined
    : args;
}
