// `kubelab what-if`: sends the edited files to a served cluster, which tries them on copies of itself.
import { randomUUID } from 'node:crypto';
import {
  progressText,
  type WhatIfArguments,
  whatIfQuestion,
  whatIfReport,
} from '../features/cluster-commands/what-if.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import type { EditQuestion } from '../pictures/inside/what-if/change-types.ts';
import type { WhatIfState } from '../pictures/inside/what-if/what-if-types.ts';
import { NoAnswer } from './kubeconfig-client.ts';
import { keyOf } from './project-request.ts';
import { withServedCluster } from './served-cluster.ts';

/** Returns the exit code. */
export function runWhatIf(args: WhatIfArguments, output: Output): Promise<number> {
  return withServedCluster(args, output, async (askCluster, namespace) => {
    const question = whatIfQuestion(args, args.namespace ?? namespace, diskFiles(), keyOf);
    const run = randomUUID();
    const ask = (params: object): Promise<WhatIfState> =>
      askCluster({ method: 'whatIfCommand', params: { run, ...params } }) as Promise<WhatIfState>;
    const state = await lastState(ask, question, output);
    const { lines, errors, exitCode } = whatIfReport(state, args.format);
    for (const error of errors) output.err(error);
    for (const line of lines) output.out(line);
    return exitCode;
  });
}

/** Each call of `ask` lets the cluster work for a moment. A timeout says nothing about the edit. */
export async function lastState(
  ask: (params: object) => Promise<WhatIfState>,
  question: EditQuestion,
  { terminal }: Output,
): Promise<WhatIfState> {
  try {
    let state = await ask({ question });
    while (state.stage !== 'done' && state.stage !== 'refused') {
      terminal?.showProgress(progressText(state));
      state = await ask({});
    }
    return state;
  } catch (error) {
    if (!(error instanceof NoAnswer)) throw error;
    return {
      stage: 'refused',
      reason: `The edit was not judged: the cluster gave ${error.message}.`,
      isUndecided: true,
    };
  } finally {
    terminal?.showProgress('');
  }
}
