// Opens an address: waits for pods that are still starting, and then shows the real page, or what is known if there is
// none.
import { listed } from '../../lab-cluster/base/text/phrases.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import type { KnownFact } from '../../lab-cluster/pictures/result-types.ts';
import type { App } from '../app.ts';
import { isLearning } from '../project/stand-in-offers.ts';
import { vscode } from '../vscode.ts';
import { showEntrance } from './app-panel.ts';

const LOOK_MS = 300;
/** In the cluster's time. After that, the page shows why it gets no answer. */
const PATIENCE_MS = 90_000;
/** The rules of the nodes and of an ingress controller follow a moment after a pod is ready. */
const SETTLE_MS = 2000;
const RETRY_MS = 5000;

/** The newest click of each window. It ends the wait of an earlier one. */
const newest = new WeakMap<App, object>();

export async function openEntrance(app: App, entrance: Entrance): Promise<void> {
  // In a lesson, the page that fails too early is part of what it teaches.
  if (isLearning(app)) return showEntrance(app, entrance);
  const { lab, clusterView, appliedFiles } = app;
  const click = {};
  newest.set(app, click);
  const ending = lab.onOtherHistory(() => newest.get(app) === click && newest.delete(app));
  await untilStarted(app, entrance, () => newest.get(app) === click).finally(() => ending.dispose());
  if (newest.get(app) !== click) return;
  const { mayLackPage } = await lab.call('entranceState', { object: entrance.object });
  const order = { entrance: entrance.object, ...entrance.request, browser: 'page' } as const;
  const known = mayLackPage ? await knownRoute(app, order, () => newest.get(app) === click) : undefined;
  if (newest.get(app) !== click) return;
  if (known === undefined) return showEntrance(app, entrance);
  const { route, walk } = known;
  const linesOf = (facts: readonly KnownFact[]) =>
    Promise.all(facts.map(({ field }) => appliedFiles.places.lineOf(field)));
  const lines = { hops: await linesOf(route.hops), databases: await linesOf(route.databases) };
  clusterView.results.showKnown({
    title: entrance.request.host ?? entrance.object.replace(/^.*\//, ''),
    route,
    lines,
    walk,
  });
}

/**
 * A database without a readiness probe is ready some seconds before it listens. If the folder's try has reached it, it
 * gets that time.
 */
async function knownRoute(app: App, order: LabMethods['tryEntrance']['params'], isWanted: () => boolean) {
  const { lab, clusterView } = app;
  const isWaiting = (): boolean => isWanted() && lab.state?.paused === false && mayRecover(app);
  let known = await lab.call('tryEntrance', order);
  try {
    while (isWaiting() && known?.route.databases.some(({ isFailure }) => isFailure)) {
      clusterView.results.noteWaiting('Waiting for the database to start…');
      const retryMs = lab.nowMs() + RETRY_MS;
      while (isWaiting() && lab.nowMs() < retryMs) await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
      if (isWanted()) known = await lab.call('tryEntrance', order);
    }
  } finally {
    clusterView.results.noteWaiting(undefined);
  }
  return known;
}

async function untilStarted(app: App, entrance: Entrance, isWanted: () => boolean): Promise<void> {
  const { lab, clusterView } = app;
  const endMs = lab.nowMs() + PATIENCE_MS;
  let readyMs = (app.results.current?.appliedMs ?? -Infinity) + SETTLE_MS;
  let status: vscode.Disposable | undefined;
  try {
    // A paused cluster would never get there, and the page offers to resume it.
    while (isWanted() && lab.state?.paused === false && lab.nowMs() < endMs) {
      const names = await awaitedWorkloads(app, entrance);
      if (names.length > 0) {
        readyMs = lab.nowMs() + SETTLE_MS;
        const text = `Waiting for the pods of ${listed(names, 3)} to start…`;
        status ??= vscode.window.setStatusBarMessage(`$(sync~spin) ${text}`, PATIENCE_MS);
        clusterView.results.noteWaiting(text);
      } else if (lab.nowMs() >= readyMs) return;
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
  } finally {
    status?.dispose();
    if (status !== undefined) clusterView.results.noteWaiting(undefined);
  }
}

async function awaitedWorkloads(app: App, { object }: Entrance): Promise<readonly string[]> {
  const { starting, broken } = await app.lab.call('entranceState', { object });
  return [...new Set([...starting, ...(mayRecover(app) ? broken : [])])];
}

/** A program may fail until its database has started. So it gets time, if it has come up in the folder's try. */
function mayRecover({ lab, results }: App): boolean {
  const { state, appliedMs = -Infinity } = results.current ?? {};
  return lab.nowMs() < appliedMs + PATIENCE_MS && state?.type === 'done' && state.result.outcome === 'passed';
}
