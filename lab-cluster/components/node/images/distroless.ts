// What the word "distroless" in the name of an image says about its files.
import type { ImageDefinition } from './image-definition.ts';

/** Every image with a shell has most of these. */
export const EVERYDAY_COMMANDS = ['sh', 'bash', 'sleep', 'cat', 'ls', 'cp', 'test', 'curl', 'wget'];

export function isDistroless(repository: string, tag: string): boolean {
  return /distroless/.test(`${repository}:${tag}`) && !/debug|shell/.test(tag);
}

export function withoutShell(image: ImageDefinition): ImageDefinition {
  return { ...image, lacks: { ...Object.fromEntries(EVERYDAY_COMMANDS.map((name) => [name, ''])), ...image.lacks } };
}
