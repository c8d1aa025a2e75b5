// The item in the status bar. It says whose cluster runs, and adds only what is unusual, because the cluster view has
// the clock and the speed.
import { type Activity, clusterLabel, isMockExam, isOwn } from '../activity/activity.ts';
import { vscode } from '../vscode.ts';
import type { LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import type { Subscription } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import { NEWEST_RELEASE } from '../../lab-cluster/index.ts';

const updateMs = 500;
export const ownerItemId = 'kubelab.status.owner';

interface Remark {
  readonly text?: string;
  readonly tooltip: string;
}

interface Changing {
  onChange(listener: () => void): Subscription;
}

/** A browser has no ports. */
interface Sources extends Pick<App, 'lab' | 'activities' | 'namespaces'> {
  readonly kubectl?: Changing & {
    readonly served: Pick<LabMethods['serve']['result'], 'server' | 'kubeconfig'> | undefined;
  };
  readonly forwards?: Changing & {
    readonly list: readonly { readonly address: string; readonly target: { readonly name: string } }[];
  };
}

/**
 * `isBrief` leaves the remarks to the tooltip. The page has the item in its top bar, where a longer text would move the
 * buttons.
 */
export function createStatusBar(sources: Sources, { isBrief = false } = {}): vscode.Disposable {
  const { lab, activities, namespaces, kubectl, forwards } = sources;
  const item = vscode.window.createStatusBarItem(ownerItemId, vscode.StatusBarAlignment.Left, 13);
  item.name = 'Kubelab';
  let shown = '';
  const update = throttle(updateMs, () => {
    const content =
      lab.state === null || (!isBrief && givesWay(sources)) ? null : contentOf(sources, lab.state, isBrief);
    const signature = JSON.stringify(content);
    if (signature === shown) return;
    shown = signature;
    // Without a cluster there is no item, so that it does not disturb other work.
    if (content === null) item.hide();
    else Object.assign(item, content).show();
  });
  return vscode.Disposable.from(
    item,
    { dispose: () => update.dispose() },
    lab.onState(() => update()),
    ...[activities, namespaces, kubectl, forwards].flatMap((source) => source?.onChange(() => update()) ?? []),
  );
}

/** A link, a rehearsal and a recording show the button that ends them in its place. */
function givesWay(sources: Sources): boolean {
  const hasButton = ['link', 'check', 'rehearsal', 'recording'].includes(sources.activities.current.kind);
  return hasButton && portRemarks(sources).length === 0;
}

function contentOf(
  sources: Sources,
  state: LabState,
  isBrief: boolean,
): Pick<vscode.StatusBarItem, 'text' | 'tooltip' | 'command'> {
  const { activities, namespaces } = sources;
  const activity = activities.current;
  const { name } = namespaces;
  const { tooltip, command } = clickOf(activity, state);
  const remarks: readonly Remark[] = [
    ...stateRemarks(state),
    ...(name === 'default'
      ? []
      : [{ text: `namespace ${name}`, tooltip: `Manifests without a namespace go to ${name}.` }]),
    ...portRemarks(sources),
    ...versionRemarks(state, activity),
  ];
  return {
    text: [clusterLabel(activity), ...(isBrief ? [] : remarks.flatMap(({ text }) => text ?? []))].join(' · '),
    tooltip: [tooltip, ...remarks.map((remark) => remark.tooltip)].join('\n'),
    command,
  };
}

function clickOf(activity: Activity, { phase }: LabState): { readonly tooltip: string; readonly command: string } {
  if (isMockExam(activity))
    return {
      tooltip: 'Your own cluster waits until the exam ends. Click to show the exam.',
      command: 'kubelab.startExam',
    };
  if (!isOwn(activity)) return { tooltip: 'Click to switch to your own cluster.', command: 'kubelab.switchCluster' };
  if (phase === 'failed') return { tooltip: 'Click to start the cluster again.', command: 'kubelab.start' };
  return { tooltip: 'This is your own cluster. Click to switch to another.', command: 'kubelab.switchCluster' };
}

function stateRemarks({ phase, failure, paused, waiting }: LabState): readonly Remark[] {
  if (phase === 'failed') return [{ text: '$(error) failed', tooltip: failure }];
  if (phase === 'starting') return [{ text: '$(loading~spin) starting', tooltip: 'The cluster is starting.' }];
  if (!paused) return [];
  if (waiting.length === 0)
    return [{ text: 'paused', tooltip: 'Virtual time is paused until you run “Kubelab: Resume Time”.' }];
  return [
    { text: 'paused, request waiting', tooltip: `Waiting until you run “Kubelab: Resume Time”: ${waiting.join(', ')}` },
  ];
}

function versionRemarks({ kubernetes }: LabState, activity: Activity): readonly Remark[] {
  if (kubernetes === undefined) return [];
  const hasNewer = isOwn(activity) && kubernetes.minor !== NEWEST_RELEASE.minor;
  return [
    {
      tooltip: `${kubernetes.detail}${hasNewer ? ` “Create Cluster from a Preset…” offers ${NEWEST_RELEASE.minor}.` : ''}`,
    },
  ];
}

/** An open port of this computer must stay in sight. */
function portRemarks({ kubectl, forwards }: Sources): readonly Remark[] {
  const remarks: Remark[] = [];
  if (kubectl?.served !== undefined) {
    const { server, kubeconfig } = kubectl.served;
    remarks.push({
      text: `kubectl :${new URL(server).port}`,
      tooltip: `kubectl reaches this cluster at ${server} with KUBECONFIG=${kubeconfig}.`,
    });
  }
  const all = forwards?.list ?? [];
  if (all[0] !== undefined) {
    const lines = all.map(({ address, target }) => `${address} is forwarded to ${target.name}`);
    remarks.push({
      text: `$(radio-tower) ${all.length === 1 ? all[0].target.name : `${all.length} forwarded ports`}`,
      tooltip: [...lines, '“Kubelab: More Commands… > Show Forwarded Ports” opens or stops a port.'].join('\n'),
    });
  }
  return remarks;
}
