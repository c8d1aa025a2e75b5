// `kubectl attach`: connects the terminal with the main process of a container.
import { detachKeysFlag } from '../pods/detach-keys.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { attachToPod } from '../pods/attach-pod.ts';
import { containerFlag, findObject, podsOf, podTimeoutFlag, withPodType } from '../pods/find-pods.ts';
import { checkNotCompleted, streamFlags } from '../pods/pod-session.ts';

export const attach = defineCommand({
  name: 'attach',
  summary: 'Attach to a running container',
  usage: '(POD | TYPE/NAME) -c CONTAINER',
  example: `# Return to the shell of a pod that "kubectl run -it" started
kubectl attach -it tools`,
  completes: { namesOf: 'pods' },
  flags: { ...containerFlag, ...streamFlags, ...podTimeoutFlag, ...detachKeysFlag },
  *run(ctx, { args, flags }) {
    if (args.length === 0) fail('at least 1 argument is required for attach');
    if (args.length > 2)
      fail(`expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`);
    const object = yield* findObject(ctx, { args: args.length === 1 ? args.map(withPodType) : args });
    const [pod] = yield* podsOf(ctx, object, { purpose: 'session', timeoutMs: flags['pod-running-timeout'] });
    checkNotCompleted(pod, 'attach');
    yield* attachToPod(ctx, pod, flags);
  },
});
