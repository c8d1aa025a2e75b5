// The items in the status bar: whose cluster runs, its version, state, time, speed and port for kubectl. They change at most twice a second.
import { vscode } from '../vscode.ts';
import type { LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import type { ClusterKeeper } from '../lab/cluster-keeper.ts';
import { type Owner, ownerLabel, ownerOf } from '../lab/cluster-owner.ts';
import type { Subscription } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { throttle } from '../lab/throttle.ts';
import { speedText } from '../lab/virtual-time.ts';
import { labClock } from '../../webview/protocol.ts';
import { NEWEST_RELEASE } from '../../lab-cluster/index.ts';

const updateMs = 500;
export const ownerItemId = 'kubelab.status.owner';
const itemNames = {
  [ownerItemId]: 'whose cluster',
  'kubelab.status.version': 'Kubernetes version',
  'kubelab.status.0': 'state',
  'kubelab.status.1': 'virtual time',
  'kubelab.status.2': 'speed',
  'kubelab.status.3': 'served to kubectl',
};

interface ItemText {
  readonly text: string;
  readonly tooltip: string;
  readonly command: string;
}

/** Says whether the cluster view shows the past. The status bar always shows the present, and then adds "now". */
export interface Picture {
  readonly showsPast: boolean;
  onShowsPast(listener: (showsPast: boolean) => void): Subscription;
}

type Served = Pick<LabMethods['serve']['result'], 'server' | 'kubeconfig'>;

/** A browser has none. */
interface KubectlServer {
  readonly served: Served | undefined;
  onChange(listener: () => void): Subscription;
}

export function createStatusBar(lab: LabClient, keeper: ClusterKeeper, picture: Picture, kubectl?: KubectlServer): vscode.Disposable {
  const items = Object.entries(itemNames).map(([id, name], index) => {
    const item = vscode.window.createStatusBarItem(id, vscode.StatusBarAlignment.Left, 13 - index);
    item.name = `Kubelab: ${name}`;
    return item;
  });
  let shown = '';
  const update = throttle(updateMs, () => {
    const noted = ownerOf(keeper.running);
    // An exam is noted only when it has started.
    const owner = lab.hasExam && noted !== 'practice' ? 'exam' : noted;
    // Without a cluster there are no items, so that they do not disturb other work.
    const texts =
      lab.state === null
        ? []
        : [
            ownerItem(owner, ownerLabel(owner, keeper.running)),
            versionItem(lab.state, owner),
            ...statusTexts(lab.state, kubectl?.served, picture.showsPast),
          ];
    const signature = JSON.stringify(texts);
    if (signature === shown) return;
    shown = signature;
    items.forEach((item, index) => {
      const text = texts[index];
      if (text === undefined) {
        item.hide();
        return;
      }
      Object.assign(item, text);
      item.show();
    });
  });
  return vscode.Disposable.from(
    ...items,
    { dispose: () => update.dispose() },
    vscode.Disposable.from(
      lab.onState(() => update()),
      keeper.onChange(() => update()),
      ...(kubectl === undefined ? [] : [kubectl.onChange(() => update())]),
      picture.onShowsPast(() => update()),
    ),
  );
}

function ownerItem(owner: Owner, text: string): ItemText {
  if (owner === 'exam')
    return { text, tooltip: 'Your own cluster waits until the exam ends. Click to show the exam.', command: 'kubelab.startExam' };
  const tooltip = owner === 'user' ? 'This is your own cluster. Click to switch to another.' : 'Click to switch to your own cluster.';
  return { text, tooltip, command: 'kubelab.switchCluster' };
}

function versionItem({ kubernetes }: LabState, owner: Owner): ItemText | undefined {
  if (kubernetes === undefined) return undefined;
  const { minor, detail } = kubernetes;
  const text = `v${minor}`;
  if (owner !== 'user') return { text, tooltip: detail, command: 'kubelab.openClusterView' };
  const offer = minor === NEWEST_RELEASE.minor ? 'another version' : `${NEWEST_RELEASE.minor} or another version`;
  return { text, tooltip: `${detail} Click to start a new cluster with ${offer}.`, command: 'kubelab.startPreset' };
}

/** `showsPast`: the cluster view shows the past. */
function statusTexts(state: LabState, served: Served | undefined, showsPast: boolean): readonly ItemText[] {
  const view = 'kubelab.openClusterView';
  if (state.phase === 'failed') return [{ text: '$(error) failed', tooltip: state.failure, command: 'kubelab.start' }];
  if (state.phase === 'starting') {
    const step = state.boot.find((part) => !part.done);
    return [{ text: '$(loading~spin) starting', tooltip: step === undefined ? '' : `${step.part}: ${step.text}`, command: view }];
  }
  const [waiting] = state.waiting;
  const word = state.paused ? (waiting === undefined ? 'paused' : 'paused, request waiting') : state.idle ? 'idle' : 'working';
  const now = showsPast ? 'now ' : '';
  const tooltip =
    waiting === undefined
      ? showsPast
        ? 'The cluster view shows the past; this is the cluster as it is now'
        : 'Open the cluster view'
      : `${state.paused ? 'Waiting until time is resumed (click the clock)' : 'Waiting'}: ${state.waiting.join(', ')}`;
  return [
    { text: `${now}${word}`, tooltip, command: view },
    {
      text: `${state.paused ? '$(debug-pause)' : '$(clock)'} ${now}${labClock(state)}`,
      tooltip: state.paused ? 'Virtual time is paused: click to resume' : 'Virtual time since the cluster started: click to pause',
      command: state.paused ? 'kubelab.resume' : 'kubelab.pause',
    },
    { text: `$(dashboard) ${speedText(state.speed)}`, tooltip: 'Speed of virtual time', command: 'kubelab.speed' },
    ...(served === undefined ? [] : [servedItem(served)]),
  ];
}

function servedItem({ server, kubeconfig }: Served): ItemText {
  return {
    text: `$(plug) kubectl :${new URL(server).port}`,
    tooltip: `kubectl reaches this cluster at ${server} with KUBECONFIG=${kubeconfig}. Click to open a terminal for it.`,
    command: 'kubelab.openTerminal',
  };
}
