// Runs `kubelab check`. With `--kubeconfig` or `--context`, it reads the objects of a served cluster, and checks the
// files beside them.
import { collectionsAround, objectsInList } from '../manifests/validation/warnings/cluster-objects.ts';
import { messageIn } from '../features/cluster-commands/questions.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { choiceIn, type KubeObject, type ObjectList } from '../index.ts';
import type { CheckArguments } from './arguments.ts';
import { check } from './check.ts';
import { withServedCluster } from './served-cluster.ts';

/** Returns the exit code. */
export function runCheck(args: CheckArguments, output: Output): Promise<0 | 1> | 0 | 1 {
  const namesCluster = args.kubeconfig !== undefined || args.context !== undefined;
  return namesCluster ? checkBesideCluster(args, output) : check(args, output);
}

function checkBesideCluster(args: CheckArguments, output: Output): Promise<0 | 1> {
  return withServedCluster(args, output, async (askCluster, namespace) => {
    const lists: (readonly KubeObject[])[] = [];
    for (const collection of collectionsAround()) {
      const { code, text } = (await askCluster({ path: collection.path })) as {
        readonly code: number;
        readonly text: string;
      };
      if (code === 200) lists.push(objectsInList(collection, JSON.parse(text) as ObjectList));
      else if (code !== 404) throw new Error(messageIn(text, code));
    }
    const { text } = (await askCluster({ path: '/version' })) as { readonly text: string };
    const kubernetes = args.kubernetes ?? /"gitVersion": *"(v[\d.]+)/.exec(text)?.[1];
    return check({ ...args, ...choiceIn({ kubernetes }) }, output, { objects: lists.flat(), namespace });
  });
}
