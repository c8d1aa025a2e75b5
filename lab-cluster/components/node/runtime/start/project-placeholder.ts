// The placeholder for the program of a project's image. It gets the command, the variables and the ports of the
// Dockerfile.
import type { ImageDefinition, ProjectImage } from '../../images/image-definition.ts';
import type { ContainerConfig } from '../cri.ts';
import type { EntryPoint } from '../entry-point.ts';
import { imageProgram } from '../image-program.ts';
import { namedCommands } from '../named-commands.ts';

/** They would miss the files and packages of the image. */
const NEEDS_IMAGE = /(?:^|\/)(?:python[\d.]*|pip3?|node|npm|npx|yarn|nginx|cd|source|chmod|sed|envsubst)$/;

/** Undefined if the pod's own command can run as in any unknown image. */
export function projectPlaceholder(
  image: ImageDefinition,
  project: ProjectImage,
  config: ContainerConfig,
): EntryPoint | undefined {
  const words = [...config.command, ...config.args];
  if (words.length > 0) {
    const isMissing = image.lacks?.[config.command[0]?.replace(/^.*\//, '') ?? ''] !== undefined;
    const needsImage = !isMissing && namedCommands(words).some((name) => NEEDS_IMAGE.test(name));
    return needsImage ? { program: imageProgram(image, config, words.slice(1)), argv: words } : undefined;
  }
  if (project.runs === 'unbuilt') return undefined;
  const argv = project.command.length > 0 ? project.command : [image.repository.replace(/^.*\//, '')];
  const ofImage = Object.entries(image.env).filter(([name]) => !config.env.some((variable) => variable.name === name));
  const env = [...ofImage.map(([name, value]) => ({ name, value })), ...config.env];
  return {
    program: imageProgram(image, { ...config, command: argv, env, exposedPorts: project.ports }, argv.slice(1)),
    argv,
  };
}
