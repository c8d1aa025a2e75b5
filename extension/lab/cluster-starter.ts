// Starts a cluster with the user's settings, and shows its progress. `Activities` decides which one starts, and when.
import { vscode } from '../vscode.ts';
import type { LabOptions } from '../../lab-cluster/host/protocol.ts';
import {
  choiceIn,
  chosenRelease,
  DEFAULT_PRESET,
  gateWarnings,
  type ImageDefinition,
  presetNamed,
  USUAL_NODE_SIZE,
} from '../../lab-cluster/index.ts';
import { showInformation, showWarning } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import type { ClusterKeeper, OpenOptions, Shelf } from './cluster-keeper.ts';
import { Emitter } from './emitter.ts';
import { firstLine, textOf } from './errors.ts';
import type { LabClient } from './lab-client.ts';
import { readUserImages } from './user-images.ts';
import { bugIn } from '../../lab-cluster/base/text/internal-error.ts';
import type { KubernetesVersion, WantedRelease } from '../project/kubernetes-version.ts';

interface StartOptions extends OpenOptions {
  /** For a stranger's objects: the cluster opens no port of this computer, and calls none. */
  readonly isIsolated?: boolean;
  /** The cluster continues as if it had never stopped, if it can. */
  readonly withHistory?: boolean;
}

interface StarterParts {
  readonly lab: LabClient;
  readonly keeper: ClusterKeeper;
  readonly kubernetes: KubernetesVersion;
  readonly log: (line: string) => void;
}

export class ClusterStarter {
  readonly #parts: StarterParts;
  readonly #failures = new Emitter<string>();
  readonly #resetWishes = new Emitter<void>();

  /** Fires with the message for the user when a cluster has not started. */
  readonly onFailure = this.#failures.event;
  /** Fires when the user wants a new cluster, because their saved one has other settings. */
  readonly onResetWish = this.#resetWishes.event;

  constructor(parts: StarterParts) {
    this.#parts = parts;
  }

  /** Call this only while no cluster runs. Resolves to false if it did not start. */
  async start(shelf: Shelf, how: StartOptions): Promise<boolean> {
    const { lab, keeper, kubernetes, log } = this.#parts;
    // The worker loads while VS Code reads the user's image files.
    lab.expectStart();
    // A rehearsal or a link brings its own options and date. With today's date, its new pods would seem stuck for
    // years.
    const release =
      shelf === 'rehearsal-cluster' || shelf === 'link-cluster' ? undefined : await kubernetes.forNewCluster();
    const wanted = release === undefined ? { workers: 1, ...kubernetes.usual } : options();
    const open = async (): Promise<void> => {
      const kept = await keeper.open(shelf, how);
      if (how.isIsolated || shelf === 'link-cluster') await lab.call('isolate', null);
      if (kept !== undefined && shelf === 'cluster')
        void offerReset(kept, wanted, release).then((isWanted) => isWanted && this.#resetWishes.fire());
      if (kept === undefined)
        for (const text of gateWarnings(chosenRelease(release?.choice ?? {})))
          void showWarning(`.kubelab/config.yaml: ${text}.`);
    };
    const { withHistory = false } = how;
    try {
      await withBootProgress(lab, async () =>
        lab.start({ ...wanted, ...release?.choice, images: await readImages(log), withHistory }, open),
      );
      return true;
    } catch (error) {
      log(`The cluster did not start: ${bugIn(error) ?? textOf(error)}`);
      this.#failures.fire(`The cluster did not start: ${firstLine(textOf(error))}`);
      return false;
    }
  }
}

async function withBootProgress(lab: LabClient, start: () => Promise<unknown>): Promise<void> {
  await vscode.window.withProgress(
    { location: vscode.ProgressLocation.Window, title: 'Starting the cluster' },
    async (progress) => {
      const subscription = lab.onState((state) => {
        const step = state?.boot.find((part) => !part.done);
        if (step !== undefined) progress.report({ message: `${step.part}: ${step.text}` });
      });
      await start().finally(() => subscription.dispose());
    },
  );
}

/** Says which settings the kept cluster does not have. Returns true if the user wants a new cluster instead. */
async function offerReset(kept: LabOptions, wanted: LabOptions, release: WantedRelease | undefined): Promise<boolean> {
  // The flags of minikube or kind have chosen that cluster.
  if (kept.local !== undefined) return false;
  const keptValues = new Map(Object.entries(kept));
  const others = Object.entries(wanted).filter(
    ([name, value]) => !['speed', 'timeOfDay', 'historyMegabytes'].includes(name) && keptValues.get(name) !== value,
  );
  const names = [
    ...others.map(([name]) => `kubelab.${name}`),
    ...(release ? releaseDifferences(kept, release) : []),
  ].join(', ');
  if (names === '') return false;
  const text = `The saved cluster keeps its original settings. Your settings (${names}) apply to a new cluster.`;
  return (await showInformation(text, 'Reset Cluster')) !== undefined;
}

/**
 * With `latest`, only the status bar offers the newer version. A message would return at every start after an update.
 */
function releaseDifferences(kept: LabOptions, { choice, isLatest }: WantedRelease): readonly string[] {
  const [old, wanted] = [chosenRelease(choiceIn(kept)), chosenRelease(choice)];
  const hasOtherGates = Object.keys({ ...old.switches, ...wanted.switches }).some(
    (name) => old.switches[name] !== wanted.switches[name],
  );
  return [
    ...(isLatest || old.minor === wanted.minor ? [] : [`Kubernetes ${wanted.minor}`]),
    ...(hasOtherGates ? ['featureGates'] : []),
  ];
}

async function readImages(log: (line: string) => void): Promise<readonly ImageDefinition[]> {
  const { images, problems } = await readUserImages();
  const [first, ...others] = problems;
  for (const problem of problems) log(problem);
  if (first !== undefined) {
    const more = others.length === 0 ? '' : ` (and ${others.length} more in the “Kubelab” output)`;
    void showWarning(`${first}${more}`);
  }
  return images;
}

function options(): LabOptions {
  const configuration = vscode.workspace.getConfiguration();
  const preset = presetNamed(readSetting(configuration, 'kubelab.preset')) ?? DEFAULT_PRESET;
  const workers = configuration.inspect('kubelab.workers');
  const hasOwnSize = (workers?.workspaceValue ?? workers?.globalValue) !== undefined;
  const nodeCpus = readSetting(configuration, 'kubelab.nodeCpus');
  const nodeMemoryGi = readSetting(configuration, 'kubelab.nodeMemoryGi');
  return {
    seed: readSetting(configuration, 'kubelab.seed'),
    // kubectl and other tools compute the ages of objects from the real clock.
    timeOfDay: true,
    workers: (hasOwnSize ? undefined : preset.workers) ?? readSetting(configuration, 'kubelab.workers'),
    ...(readSetting(configuration, 'kubelab.maxWorkers') === 0
      ? {}
      : { maxWorkers: readSetting(configuration, 'kubelab.maxWorkers') }),
    // A cluster of the usual size saves none, so these would look like a changed setting.
    ...(nodeCpus !== USUAL_NODE_SIZE.nodeCpus && { nodeCpus }),
    ...(nodeMemoryGi !== USUAL_NODE_SIZE.nodeMemoryGi && { nodeMemoryGi }),
    preset: preset.name,
    runtime: readSetting(configuration, 'kubelab.runtime'),
    ...(readSetting(configuration, 'kubelab.etcdMembers') > 0 && {
      etcdMembers: readSetting(configuration, 'kubelab.etcdMembers'),
    }),
    ...(readSetting(configuration, 'kubelab.standby') && { standby: true }),
    historyMegabytes: readSetting(configuration, 'kubelab.historyMegabytes'),
    speed: readSetting(configuration, 'kubelab.speed'),
  };
}
