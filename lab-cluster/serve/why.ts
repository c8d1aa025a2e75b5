// `kubelab why`: says why an object of a served cluster is in its state.
import type { WhyArguments } from './arguments.ts';
import type { Output } from './run.ts';
import { callLab, keyOf, mustExist, targetOf, withCluster } from './served-cluster.ts';
import { whyLines } from './why-lines.ts';

/** Returns the exit code: 0 if the object exists. */
export function why(args: WhyArguments, output: Output): Promise<0 | 1> {
  return withCluster(args, output, async (client) => {
    const target = targetOf(args.object, args.namespace);
    const answer = await callLab(client, 'why', { object: `${target.resource.plural}/${keyOf(target)}` });
    if (answer === undefined) await mustExist(client, target);
    for (const line of answer === undefined ? [`${args.object} has no known problem.`] : whyLines(answer)) output.out(line);
    return 0;
  });
}
