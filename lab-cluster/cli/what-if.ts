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
import type { WhatIfState } from '../pictures/inside/what-if/what-if-types.ts';
import { keyOf } from './project-request.ts';
import { withServedCluster } from './served-cluster.ts';

/** Returns the exit code. */
export function runWhatIf(args: WhatIfArguments, output: Output): Promise<number> {
  return withServedCluster(args, output, async (askCluster, namespace) => {
    const question = whatIfQuestion(args, args.namespace ?? namespace, diskFiles(), keyOf);
    const run = randomUUID();
    const ask = async (params: object): Promise<WhatIfState> =>
      (await askCluster({ method: 'whatIfCommand', params })) as WhatIfState;
    let state = await ask({ run, question });
    try {
      while (state.stage === 'running' || state.stage === 'checking') {
        output.terminal?.showProgress(progressText(state));
        state = await ask({ run });
      }
    } finally {
      output.terminal?.showProgress('');
    }
    const { lines, errors, exitCode } = whatIfReport(state, args.format);
    for (const error of errors) output.err(error);
    for (const line of lines) output.out(line);
    return exitCode;
  });
}
