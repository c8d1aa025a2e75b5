// `kubectl exec`: runs a command in a container.
// Models kubectl/pkg/cmd/exec.
import { fileFlags } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { joinProcess } from '../client-session.ts';
import {
  checkContainer,
  containerFlag,
  defaultContainer,
  findObject,
  podsOf,
  podTimeoutFlag,
  withPodType,
} from '../pods/find-pods.ts';
import {
  checkEnd,
  checkNotCompleted,
  commandRequest,
  streamFlags,
  usesTerminal,
  withSession,
} from '../pods/pod-session.ts';

export const exec = defineCommand({
  name: 'exec',
  summary: 'Execute a command in a container',
  usage: '(POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...]',
  example: `# Print the variables of a pod
kubectl exec web -- env

# Open a shell in a pod of a Deployment
kubectl exec -it deploy/web -- sh`,
  completes: { namesOf: 'pods' },
  flags: { ...containerFlag, ...streamFlags, ...podTimeoutFlag, filename: fileFlags.filename },
  *run(ctx, { args, dashAt, flags }) {
    const { filename, stdin } = flags;
    const name = dashAt === 0 ? undefined : args[0];
    if (
      dashAt === undefined
        ? args.length > (filename.length > 0 ? 0 : 1)
        : dashAt > 1 && ctx.release.has('ExecRejectsExtraArguments')
    )
      throw ctx.usageError('exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead');
    const command = args.slice(dashAt ?? args.length);
    if (name === undefined && filename.length === 0) fail('pod, type/name or --filename must be specified');
    if (command.length === 0) fail('you must specify at least one command for the container');
    const object = yield* findObject(ctx, name === undefined ? { filename } : { args: [withPodType(name)] });
    const [pod] = yield* podsOf(ctx, object, { purpose: 'session', timeoutMs: flags['pod-running-timeout'] });
    checkNotCompleted(pod, 'exec into');
    const container = flags.container || (yield* defaultContainer(ctx, pod, { isQuiet: flags.quiet }));
    checkContainer(ctx, pod, container);
    const tty = yield* usesTerminal(ctx, flags);
    yield* withSession(ctx, commandRequest(pod, { container, command, stdin, tty }), function* (session) {
      yield* joinProcess(ctx.process, session, { stdin, tty });
      checkEnd(session);
    });
  },
});
