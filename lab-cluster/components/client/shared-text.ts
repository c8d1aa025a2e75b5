// Saves memory for texts that are stored thousands of times: it flattens concatenated strings and shares equal ones.

/** Limit for remembered texts. When it is reached, all are forgotten. */
const LIMIT = 1024;
const sharedTexts = new Map<string, string>();
let lastLetter = 0;

/**
 * Returns the same text, stored without its parts. JavaScript engines store a concatenated string as a tree of its
 * parts until one of its characters is read.
 */
export function flattened(text: string): string {
  lastLetter = (lastLetter + text.charCodeAt(0)) | 0;
  return text;
}

/** Returns the same string object for all equal texts. */
export function sharedText(text: string): string {
  const found = sharedTexts.get(text);
  if (found !== undefined) return found;
  if (sharedTexts.size >= LIMIT) sharedTexts.clear();
  sharedTexts.set(flattened(text), text);
  return text;
}
