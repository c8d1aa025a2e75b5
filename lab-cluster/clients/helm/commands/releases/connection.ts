// Connects a command of the terminal with the API server, and lets the user interrupt its waits.
import type { ApiRequest, ApiResponse } from '../../../../api/shared/requests/request.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { Promised } from '../../../../base/sim/task.ts';
import { TaskGroup } from '../../../../base/sim/task-group.ts';
import { caught, fail } from '../../../kubectl/cli/errors.ts';
import { watchQuery } from '../../../kubectl/cli/watch.ts';
import type { HelmContext } from '../../cli/context.ts';
import { type ClusterAccess, ReleaseClient } from '../../release/release-client.ts';
import { connect } from '../../release/render-release.ts';

const RETRY_MS = 1000;

/** Fails if the server does not answer. */
export function* connectedClient(ctx: HelmContext): Task<ReleaseClient> {
  const client = clientOf(ctx);
  yield* connect(client);
  return client;
}

/** With `cancelled`, Ctrl-C ends only the present wait, so that the action can mark this release as failed. */
export function clientOf(ctx: HelmContext, cancelled?: string): ReleaseClient {
  const driver = ctx.variable('HELM_DRIVER');
  if (!/^(secrets?)?$/.test(driver))
    fail(`HELM_DRIVER=${driver} is not simulated: this helm stores releases only in Secrets`);
  let isInterrupted = false;
  let changed = new Promised<void>();
  for (const signal of cancelled === undefined ? [] : (['INT', 'TERM'] as const)) {
    ctx.process.onSignal(signal, () => {
      // A request to a paused cluster does not end, so a second signal must end the program.
      ctx.process.onSignal(signal, 'default');
      isInterrupted = true;
      changed.settle();
    });
  }
  const access: ClusterAccess = {
    send: (request) => send(ctx, request),
    dateMs: () => ctx.dateMs,
    log: (line) => ctx.complain(`${line}\n`),
    *awaitChange(address, seen, limitMs) {
      const { clock } = ctx.process.system;
      const startUs = clock.nowUs;
      changed = new Promised();
      if (!isInterrupted) yield* watchUntil(ctx, changed, address, seen, limitMs);
      if (!isInterrupted) return (clock.nowUs - startUs) / 1000;
      isInterrupted = false;
      yield* ctx.print(`Release ${cancelled} has been cancelled.\n`);
      return fail('context canceled');
    },
  };
  return new ReleaseClient(access, namespaceOf(ctx));
}

function* send({ kube }: HelmContext, request: ApiRequest): Task<ApiResponse> {
  try {
    return yield* kube.send(request);
  } catch (thrown) {
    return fail(
      caught(thrown).message.replace(
        /^Error in configuration: context was not found .*?: (.*)/,
        'context "$1" does not exist',
      ),
    );
  }
}

/** A command that needs no cluster also works with a broken kubeconfig. */
function namespaceOf({ kube }: HelmContext): string {
  try {
    return kube.namespace;
  } catch (thrown) {
    caught(thrown);
    return kube.globals.namespace || 'default';
  }
}

function* watchUntil(
  ctx: HelmContext,
  changed: Promised<void>,
  ...[address, seen, limitMs]: Parameters<ClusterAccess['awaitChange']>
): Task<void> {
  const watch = yield* watchQuery(ctx.kube, address as Parameters<typeof watchQuery>[1]);
  const timers = [ctx.process.system.after(limitMs, () => changed.settle())];
  function* follow(): Task<void> {
    // The watch begins with the present object. If there is none, the object has been deleted since.
    if (seen !== undefined) timers.push(ctx.process.system.after(RETRY_MS, () => changed.settle()));
    for (let change = yield* watch.next(); change !== undefined; change = yield* watch.next()) {
      timers[1]?.cancel();
      if (change.type === 'DELETED' || change.object.metadata.resourceVersion !== seen?.metadata.resourceVersion)
        return changed.settle();
    }
    timers.push(ctx.process.system.after(RETRY_MS, () => changed.settle()));
  }
  const group = new TaskGroup();
  group.spawn(follow());
  try {
    yield* group.run(changed.wait());
  } finally {
    for (const timer of timers) timer.cancel();
    watch.close();
  }
}
