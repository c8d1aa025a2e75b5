// Looks for a word in the parts of an image file that decide what its program does.
import type { ImageDefinition } from './image-definition.ts';

const texts = new WeakMap<ImageDefinition, string>();

/** Whether a script, rule or condition of the image file has this word. */
export function mentions(image: ImageDefinition, word: string): boolean {
  const text = texts.get(image) ?? JSON.stringify({ ...image, configuredBy: [], logs: [] });
  texts.set(image, text);
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
    if (!/\w/.test(text[at - 1] ?? '') && !/\w/.test(text[at + word.length] ?? '')) return true;
  return false;
}
