// Formats an answer of explain/judge/ for the terminal: the sentence, the facts behind it, what is assumed, and what
// the user can do.
import { furtherAssumptions } from '../../base/text/further-assumptions.ts';
import { stepCommand } from '../../base/text/remedy.ts';
import type { Why } from '../../explain/judge/why.ts';

export function whyLines({
  text,
  steps,
  next,
  ...answer
}: Pick<Why, 'text' | 'steps' | 'next'> & Partial<Why>): readonly string[] {
  const facts = [...steps, ...furtherAssumptions(answer).map((each) => `Assumed: ${each}`)];
  return [text, ...facts.map((fact) => `  ${fact}`), ...(next === '' ? [] : [`  → ${next}`])];
}

/** The commands that carry out a remedy, after the warning about what it destroys. */
export function remedyLines({ remedy, repair }: Pick<Why, 'remedy' | 'repair'>): readonly string[] {
  if (remedy === undefined) return [];
  const act = remedy.steps[0]?.do ?? '';
  // For these acts, the advice has already quoted the command. For a fault, it has named the act.
  if (repair?.command !== undefined && ['resume', 'uncordon', 'patch', 'delete', 'set-requests'].includes(act))
    return [];
  const label = repair !== undefined && act === 'end-fault' ? [] : [`  → ${remedy.label}:`];
  const warning = remedy.warning === undefined ? [] : [`    ${remedy.warning}`];
  return [...label, ...warning, ...remedy.steps.map((step) => `      ${stepCommand(step)}`)];
}
