// Returns the text of a thrown value.
import { bugIn } from '../../lab-cluster/base/text/internal-error.ts';
import { describeBuild } from '../../lab-cluster/base/release.ts';

export function textOf(error: unknown): string {
  const bug = bugIn(error);
  if (bug !== undefined) return bugSummary(bug);
  return error instanceof Error ? error.message : String(error);
}

/** Leaves out the stack. */
export function bugSummary(details: string): string {
  return `${firstLine(details).replace(/\.$/, '')}. This is a bug in Kubelab ${describeBuild()}, not your mistake.`;
}

export function firstLine(text: string): string {
  return text.split('\n')[0] ?? text;
}
