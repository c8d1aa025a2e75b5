// Formats an answer of explain/judge/ for the terminal: the sentence, the facts behind it, what is assumed, and what the user can do.
import { furtherAssumptions } from '../../base/text/further-assumptions.ts';
import { type Remedy, stepCommand } from '../../base/text/remedy.ts';
import type { Why } from '../../explain/judge/why.ts';

export function whyLines({ text, steps, next, ...answer }: Pick<Why, 'text' | 'steps' | 'next'> & Partial<Why>): readonly string[] {
  const facts = [...steps, ...furtherAssumptions(answer).map((each) => `Assumed: ${each}`)];
  return [text, ...facts.map((fact) => `  ${fact}`), ...(next === '' ? [] : [`  → ${next}`])];
}

/** The commands that carry out a remedy, after the warning about what it destroys. */
export function commandLines({ warning, steps }: Remedy): readonly string[] {
  return [...(warning === undefined ? [] : [`    ${warning}`]), ...steps.map((step) => `      ${stepCommand(step)}`)];
}
