// How much memory the server of an image uses, as its image file says.
import type { ImageDefinition } from '../images/image-definition.ts';
import type { ContainerRecord } from './container-table.ts';
import { isShell } from './entry-point.ts';
import { SERVER_ENTRY } from './image-files.ts';

/** Simplified: what a server uses whose image file names no memory. */
const UNKNOWN_SERVER_BYTES = 12 * 1024 * 1024;
/** Such a server fits into any limit. */
const LIMIT_SHARE = 0.6;

/**
 * The memory of the image's own server, and of a leak. Other processes say themselves what they use. If a script starts
 * the server, its memory is added when it opens its first port.
 */
export function serverMemoryBytes(container: ContainerRecord): number {
  return usualBytes(container) + (container.leakedBytes ?? 0);
}

/** Its image file does not say how much the server uses. */
export function isMemoryGuessed(container: ContainerRecord): boolean {
  return container.definition.memoryBytes === 0 && usualBytes(container) > 0;
}

/** A script has started the image's server, and its image file does not say how much that uses. */
export function isServerUncounted(container: ContainerRecord): boolean {
  const { server, memoryBytes } = container.definition;
  return server !== undefined && memoryBytes === 0 && usualBytes(container) === 0;
}

/** Whether this command starts the server that the image file describes. */
export function isImageServer({ server, ports, executables }: ImageDefinition, command: string): boolean {
  const nameOf = (path: string): string => path.replace(/^.*\//, '');
  const own = [...executables, ...(server?.slice(0, 1) ?? [])].map(nameOf).filter((name) => !isShell(name));
  return (server ?? ports) !== undefined && own.includes(nameOf(command));
}

function usualBytes({ isProcess, argv, definition, config }: ContainerRecord): number {
  // A pod's command may name the server by its path, as in `/agnhost netexec`.
  const isNamed = definition.memoryBytes > 0 && argv[0] === `/${definition.server?.[0]}`;
  if (isProcess && argv[0] !== SERVER_ENTRY && !isNamed) return 0;
  if (definition.memoryBytes > 0) return definition.memoryBytes;
  return Math.min(
    UNKNOWN_SERVER_BYTES,
    Math.round((config.memoryLimitBytes ?? Number.POSITIVE_INFINITY) * LIMIT_SHARE),
  );
}
