// Brings the cluster back after a crash, reports the bugs that stop it, and sets the context keys that menus depend on.
import { bugIn, bugInCrash, clusterStopped } from '../../lab-cluster/base/text/internal-error.ts';
import type { App } from '../app.ts';
import { showBug } from '../bug-report.ts';
import { firstLine } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { showError, showWarning } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { isOwn } from './activity.ts';
import { toEmpty } from './own-cluster.ts';

type Services = Pick<App, 'lab' | 'activities' | 'starter' | 'log'>;

/** A cluster that crashes again within this time is not restored without a question. */
const CALM_MS = 30_000;

export function watchCluster(app: Services): vscode.Disposable {
  const { lab, activities, starter } = app;
  let crashedMs = Number.NEGATIVE_INFINITY;
  const reset = (): Promise<unknown> => activities.go(toEmpty).catch((error: Error) => showError(error.message));
  const offerRestart = async (text: string): Promise<void> => {
    const choice = await showError(text, 'Restart', 'Reset Cluster');
    if (choice !== undefined) await (choice === 'Restart' ? activities.ensureCluster() : reset());
  };
  const recover = async (reason: string): Promise<void> => {
    app.log(reason);
    const isRepeated = Date.now() - crashedMs < CALM_MS;
    crashedMs = Date.now();
    // A start that fails has a message of its own.
    if (activities.isStarting) return;
    if (isRepeated) void offerRestart(`${firstLine(reason)} “Restart” continues with its saved state.`);
    else if (await activities.ensureCluster())
      void showWarning(`${firstLine(reason)} It was restarted from its saved state.`);
    if (bugInCrash(reason) !== undefined) await showBug(app, reason);
  };
  return vscode.Disposable.from(
    setContextKeys(app),
    onBug(lab, (bug) => activities.isStarting || void showBug(app, `The cluster stopped: ${bug}`)),
    lab.onCrash((reason) => void recover(reason)),
    starter.onFailure((text) => void offerRestart(text)),
    starter.onResetWish(() => isOwn(activities.current) && void reset()),
  );
}

/** Calls `report` once for each bug that stops the cluster. */
function onBug(lab: LabClient, report: (bug: string) => unknown): vscode.Disposable {
  let failure = '';
  return lab.onState((state) => {
    if (failure === (state?.failure ?? '')) return;
    failure = state?.failure ?? '';
    const bug = bugIn(clusterStopped(failure));
    if (bug !== undefined) report(bug);
  });
}

/** Sets a key only when it changes, because the state arrives several times a second. */
function setContextKeys({ lab, activities }: Services): vscode.Disposable {
  const values = new Map<string, boolean>();
  const set = (key: string, value: boolean): void => {
    if ((values.get(key) ?? false) === value) return;
    values.set(key, value);
    void vscode.commands.executeCommand('setContext', key, value);
  };
  return lab.onState((state) => {
    set('kubelab.active', state !== null);
    set('kubelab.starting', state?.phase === 'starting');
    set('kubelab.paused', state?.paused ?? false);
    set('kubelab.traffic', state?.trafficTo !== undefined);
    set('kubelab.otherCluster', state !== null && !isOwn(activities.current));
  });
}
