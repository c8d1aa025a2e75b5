// `kubelab what-if` in the simulated shell. It reads the computer's files, and changes only copies of the running
// cluster.
import type { Task } from '../../../base/sim/sim.ts';
import { printable } from '../../../base/text/printable.ts';
import { sourceFilesOf } from '../../../clients/kubectl/cli/files.ts';
import type { WhatIfState } from '../../../pictures/inside/what-if/what-if-types.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import {
  parseWhatIf,
  progressText,
  type WhatIfArguments,
  whatIfQuestion,
  whatIfReport,
} from '../../cluster-commands/what-if.ts';
import type { Experiment } from '../../what-if/experiment.ts';
import { loadWhatIfs } from '../../what-if/load-what-if.ts';
import type { ComputerLink } from '../computer-link.ts';
import { pathsOf, stepByStep } from './own-cluster.ts';

/** About 20 ms of work. The user's cluster runs in between. */
const STEPS_BETWEEN_LINES = 24;

/** Returns the exit code. Throws an error with a sentence for the user. */
export function* whatIfInShell(
  process: Process,
  { cluster, waitFor }: ComputerLink,
  words: readonly string[],
  namespaceOf: (args: WhatIfArguments) => string,
): Task<number> {
  const args = parseWhatIf(words);
  if (typeof args === 'string') throw new Error(`${args}\nSee 'kubelab what-if --help' for usage.`);
  if (waitFor === undefined)
    throw new Error(
      '"kubelab what-if" runs in a terminal and in "kubelab shell", but not in the scripts of lessons and submissions',
    );
  const question = whatIfQuestion(
    args,
    args.namespace ?? namespaceOf(args),
    sourceFilesOf(process),
    pathsOf(process).absolute,
  );
  const state = yield* stepByStep(process, waitFor, async (show) => {
    const experiment = loadWhatIfs().begin(cluster, cluster.options, question);
    return 'reason' in experiment ? experiment : await finish(experiment, show);
  });
  const { lines, errors, exitCode } = whatIfReport(state, args.format);
  for (const error of errors) yield* process.complain(toBytes(`${printable(error)}\n`));
  yield* process.print(toBytes(lines.map((line) => `${printable(line)}\n`).join('')));
  return exitCode;
}

async function finish(experiment: Experiment, show: (line: string) => Promise<unknown>): Promise<WhatIfState> {
  for (let count = 0; ; count++) {
    const { state } = experiment;
    if (state.stage === 'done' || state.stage === 'refused') return state;
    if (count % STEPS_BETWEEN_LINES === 0) await show(progressText(state));
    await experiment.steps.next().value;
  }
}
