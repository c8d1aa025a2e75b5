// Splits the solution of a task into what a learner does in the editor, with Apply, and in the terminal.
import { runCommand } from '../../../lab-cluster/unix/testing.ts';
import { runnable } from '../../../lab-cluster/features/course/solution/runnable.ts';

export type SolutionStep =
  | { readonly in: 'terminal'; readonly script: string }
  | { readonly in: 'editor'; readonly script: string; readonly file: string }
  | { readonly in: 'apply'; readonly file: string };

/** One line, with the document that it begins. */
const COMMAND = /^.*?<<-? ?['"]?(\w+)['"]?.*\n(?:.*\n)*?\1$|^.+$/gm;
/** Changes that need nothing but the file. */
const EDIT = /^vi (\S+) <<'DIFF'\n|^cat >> (\S+) <<(?:'\w+'\n[^]*|\w+\n[^$`]*)$/;
const APPLY = /^kubectl apply -f (\S+)$/;

/** `files`: those that the lesson gives to the learner. */
export function solutionSteps(solution: string, files: readonly string[]): readonly SolutionStep[] {
  // The output of a job in the background would hide the prompt that a further step waits for.
  if (/ &$/m.test(solution)) return [{ in: 'terminal', script: solution.trim() }];
  const steps: SolutionStep[] = [];
  for (const [script] of solution.matchAll(COMMAND)) {
    if (script.startsWith('#')) continue;
    const [edited = '', applied = ''] = [EDIT.exec(script)?.slice(1).join(''), APPLY.exec(script)?.[1]];
    const last = steps.at(-1);
    if (files.includes(edited)) steps.push({ in: 'editor', script, file: edited });
    else if (files.includes(applied)) steps.push({ in: 'apply', file: applied });
    else if (last?.in === 'terminal') steps[steps.length - 1] = { in: 'terminal', script: `${last.script}\n${script}` };
    else steps.push({ in: 'terminal', script });
  }
  return steps;
}

/** What the script makes of the text. */
export function editedText(script: string, file: string, text: string): string {
  const files = { [`/lesson/${file}`]: Buffer.from(text).toString('latin1') };
  const { stdout, stderr } = runCommand(['sh', '-c', `${runnable(script)}\ncat ${file}`], {
    files,
    folder: '/lesson',
    toolkit: 'gnu',
  });
  if (stderr !== '') throw new Error(`${script}: ${stderr}`);
  return Buffer.from(stdout, 'latin1').toString();
}
