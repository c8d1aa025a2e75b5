// Does the work of a script, and saves it as a link and as a session file.
import type { Cluster } from '../../index.ts';
import { TypedLab } from './typed-lab.ts';
import type { WorkScript } from './work-scripts.ts';

export interface RecordedWork<Facts> {
  readonly link: string;
  readonly session: string;
  /** After each step. The bookmark of the first one is named `step 1`. */
  readonly facts: readonly Facts[];
}

export const USER_FILES = { 'notes/plan.txt': 'Grüße\n' };

export async function recordWork<Facts>(
  { options, steps }: WorkScript,
  factsOf: (cluster: Cluster) => Facts,
): Promise<RecordedWork<Facts>> {
  const lab = await TypedLab.start(options);
  const facts: Facts[] = [];
  for (const step of steps) {
    lab.type(step);
    lab.wait(5);
    if (facts.push(factsOf(lab.cluster)) < steps.length)
      await lab.call('addBookmark', { name: `step ${facts.length}` });
  }
  const { fragment } = await lab.call('makeLink', { files: USER_FILES, commands: steps });
  return { link: fragment, session: (await lab.call('saveSessionFile', null)).text, facts };
}
