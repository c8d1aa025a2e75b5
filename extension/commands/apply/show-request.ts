// Opens the cluster view after an Apply. A user's very first Apply is replayed step by step.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { readSetting } from '../../settings.ts';

/** Enough to pull a small image and start its pods. */
const FIRST_START_MS = 5000;
export const hasReplayedKey = 'kubelab.hasReplayedApply';

export async function showRequest(app: App, subject: 'request' | 'application' = 'request'): Promise<void> {
  const wanted = readSetting(vscode.workspace.getConfiguration(), 'kubelab.openClusterViewOnApply');
  // While the user steps through the cluster, a replay of the request would show another instant than the debugger.
  if ((!wanted && !app.clusterView.isOpen) || app.debug.isAttached) return;
  if (subject === 'application') return void app.clusterView.showOutcome({ type: 'showApplication' });
  const { globalState } = app.extension;
  // A lesson chooses its own picture, so it does not use up the first replay.
  const isFirst = app.lab.lesson === undefined && !app.lab.hasExam && globalState.get(hasReplayedKey) !== true;
  if (isFirst) await skipFirstWait(app);
  const isSeen = await app.clusterView.showNewestAction({ isFirst });
  if (isFirst && isSeen) await globalState.update(hasReplayedKey, true);
}

/** A replay will show these seconds, so the user need not wait for them first. */
export async function skipFirstWait({ lab }: App): Promise<void> {
  if (lab.state?.paused === false && lab.state.speed === 1) await lab.call('runToIdle', { limitMs: FIRST_START_MS });
}
