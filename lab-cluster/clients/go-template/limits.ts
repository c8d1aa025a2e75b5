// The limits of one rendering. Go has almost none, but a template must not freeze the editor or exhaust its memory.
import { failCall } from './template-function.ts';

/**
 * Rounds of `range` and calls of functions and templates, together. A long argument or result counts as several steps.
 */
export const MAX_STEPS = 2_000_000;
/** Calls of templates inside each other. */
export const MAX_DEPTH = 300;
/** Characters of one text. */
export const MAX_TEXT_LENGTH = 16_000_000;
/** Items of one list. */
export const MAX_LIST_LENGTH = 1_000_000;

/** A function calls this before it makes a text whose length comes from an argument. */
export function checkTextLength(length: number): void {
  if (length > MAX_TEXT_LENGTH) failCall(`the simulation limits a text to ${MAX_TEXT_LENGTH} characters`);
}

/** A function calls this before it makes a list whose length comes from an argument. */
export function checkListLength(length: number): void {
  if (length > MAX_LIST_LENGTH) failCall(`the simulation limits a list to ${MAX_LIST_LENGTH} items`);
}
