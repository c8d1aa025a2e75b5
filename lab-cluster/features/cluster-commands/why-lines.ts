// Formats an answer of view/why/ for the terminal: the sentence, the facts behind it, and what the user can do.
import type { Why } from '../../cluster/view/why/why.ts';

export function whyLines({ text, steps, next }: Why): readonly string[] {
  return [text, ...steps.map((step) => `  ${step}`), ...(next === '' ? [] : [`  → ${next}`])];
}
