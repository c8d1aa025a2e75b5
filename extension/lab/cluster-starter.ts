// Starts the cluster and shows its progress, restores it after a reload or a crash, and sets the context keys that
// menus depend on.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { LabOptions, LabState } from '../../lab-cluster/host/protocol.ts';
import {
  choiceIn,
  chosenRelease,
  DEFAULT_PRESET,
  gateWarnings,
  type ImageDefinition,
  presetNamed,
} from '../../lab-cluster/index.ts';
import { showError, showInformation, showWarning } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import type { ClusterKeeper } from './cluster-keeper.ts';
import { firstLine, textOf } from './errors.ts';
import type { LabClient } from './lab-client.ts';
import type { Running, Shelf } from './running.ts';
import { readUserImages } from './user-images.ts';
import { bugIn, bugInCrash, clusterStopped } from '../../lab-cluster/base/text/internal-error.ts';
import { showBug } from '../bug-report.ts';
import type { KubernetesVersion, WantedRelease } from '../project/kubernetes-version.ts';

export interface ClusterStarter extends vscode.Disposable {
  /** Resolves when the cluster that ran before the reload is back or has failed to start, and at once if none ran. */
  readonly continued: Promise<unknown>;
  /**
   * Resolves to true when the cluster is running, or to false if it did not start, after an error message. It continues
   * a kept one.
   */
  ensure(): Promise<boolean>;
  /** Replaces the cluster on a shelf with an empty one. Default: the shelf of the running cluster. */
  startAfresh(shelf?: Shelf, options?: StartOptions): Promise<boolean>;
  /** Continues the user's own cluster, if one is saved and no other runs. */
  continueOwn(): Promise<boolean>;
  /** Saves and ends the cluster. The next start continues `next`, or else the user's own one. */
  stop(next?: Running): Promise<void>;
}

interface StartOptions {
  /**
   * For a stranger's objects: the cluster opens no port of this computer, and calls none. During a link this always
   * holds.
   */
  readonly isIsolated?: boolean;
}

interface StarterParts {
  readonly lab: LabClient;
  readonly keeper: ClusterKeeper;
  readonly kubernetes: KubernetesVersion;
  readonly log: (line: string) => void;
  /** Continues a lesson with what the course has noted in `Running.lesson`. */
  readonly continueLesson: (noted: unknown) => Promise<void>;
}

/** A cluster that crashes again within this time is not restored without a question. */
const calmMs = 30_000;

/** Restores the cluster that ran before the window was reloaded. */
export function createClusterStarter({ lab, keeper, kubernetes, log, continueLesson }: StarterParts): ClusterStarter {
  const keys = new ContextKeys(keeper);
  let starting: Promise<boolean> | undefined;
  let crashedMs = Number.NEGATIVE_INFINITY;
  const once = (act: () => Promise<boolean>): Promise<boolean> =>
    (starting ??= act().finally(() => (starting = undefined)));
  const ensure = async (): Promise<boolean> =>
    lab.isRunning ||
    once(async () => {
      if (lab.state?.phase === 'failed') await lab.stop();
      const { shelf, lesson, link } = keeper.running ?? {};
      if (link !== undefined) return start('link-cluster', false);
      // The report that explains a rehearsal's cluster does not outlast a reload.
      if (lesson === undefined) return start(shelf === 'lesson-cluster' ? shelf : 'cluster', false);
      // The cluster's worker loads while the course reads the lesson's files.
      lab.expectStart();
      await continueLesson(lesson);
      return lab.isRunning || start('cluster', false);
    });
  const startAfresh = async (shelf = keeper.running?.shelf ?? 'cluster', how: StartOptions = {}): Promise<boolean> => {
    while (starting !== undefined) await starting;
    return once(() => lab.stop().then(() => start(shelf, true, how)));
  };
  const continueOwn = async (): Promise<boolean> =>
    (await keeper.hasOwnCluster()) && keeper.running === undefined && ensure();
  const stop = (next?: Running): Promise<void> => {
    keeper.running = next;
    return lab.stop();
  };
  const start = async (shelf: Shelf, afresh: boolean, { isIsolated = false }: StartOptions = {}): Promise<boolean> => {
    // The worker loads while VS Code reads the user's image files.
    lab.expectStart();
    // A rehearsal or a link brings its own options and date. With today's date, its new pods would seem stuck for
    // years.
    const release =
      shelf === 'rehearsal-cluster' || shelf === 'link-cluster' ? undefined : await kubernetes.forNewCluster();
    const wanted = release === undefined ? { workers: 1, ...kubernetes.usual } : options();
    const withHistory = keeper.isBackFromCourse && shelf === 'cluster' && !afresh;
    const open = async (): Promise<void> => {
      const kept = await keeper.open(shelf, { afresh });
      if (isIsolated || shelf === 'link-cluster' || keeper.linkFolder !== undefined) await lab.call('isolate', null);
      if (kept !== undefined && shelf === 'cluster')
        void offerReset(kept, wanted, release).then((isWanted) => isWanted && startAfresh());
      if (kept === undefined)
        for (const text of gateWarnings(chosenRelease(release?.choice ?? {})))
          void showWarning(`.kubelab/config.yaml: ${text}.`);
    };
    try {
      await withBootProgress(lab, async () =>
        lab.start({ ...wanted, ...release?.choice, images: await readImages(log) }, open, { withHistory }),
      );
      return true;
    } catch (error) {
      log(`The cluster did not start: ${bugIn(error) ?? textOf(error)}`);
      void offerRestart(`The cluster did not start: ${firstLine(textOf(error))}`);
      return false;
    }
  };
  const offerRestart = async (text: string): Promise<void> => {
    const choice = await showError(text, 'Restart', 'Reset Cluster');
    if (choice !== undefined) await (choice === 'Restart' ? ensure() : startAfresh());
  };
  const recover = async (reason: string): Promise<void> => {
    log(reason);
    const isRepeated = Date.now() - crashedMs < calmMs;
    crashedMs = Date.now();
    // A start that fails has a message of its own. So has a link, which then returns to the earlier cluster.
    if (starting !== undefined || keeper.running?.link?.isOpening === true) return;
    if (isRepeated) void offerRestart(`${firstLine(reason)} “Restart” continues with its saved state.`);
    else if (await ensure()) void showWarning(`${firstLine(reason)} It was restarted from its saved state.`);
    if (bugInCrash(reason) !== undefined) await showBug({ lab, log }, reason);
  };
  const reportBug = (bug: string): void => {
    if (starting === undefined) void showBug({ lab, log }, `The cluster stopped: ${bug}`);
  };
  const subscriptions = [
    lab.onState((state) => keys.update(state)),
    onBug(lab, reportBug),
    lab.onCrash((reason) => void recover(reason)),
  ];
  const continuing = continueSoon(keeper.running, ensure);
  const { continued } = continuing;
  return Object.assign(vscode.Disposable.from(...subscriptions, continuing), {
    continued,
    ensure,
    startAfresh,
    continueOwn,
    stop,
  });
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

/**
 * Other extensions load before a timer fires, so the user's cluster does not wait for one. A lesson needs its restored
 * page first.
 */
function continueSoon(
  running: Running | undefined,
  ensure: () => unknown,
): vscode.Disposable & Pick<ClusterStarter, 'continued'> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const continued = new Promise((resolve) => {
    if (running === undefined) resolve(false);
    else if (running.shelf === 'cluster' && host.hasPorts) queueMicrotask(() => resolve(ensure()));
    else timer = setTimeout(() => resolve(ensure()));
  });
  return { continued, dispose: () => clearTimeout(timer) };
}

/** Calls `report` once for each bug that stops the cluster. */
function onBug(lab: LabClient, report: (bug: string) => void): vscode.Disposable {
  let failure = '';
  return lab.onState((state) => {
    if (failure === (state?.failure ?? '')) return;
    failure = state?.failure ?? '';
    const bug = bugIn(clusterStopped(failure));
    if (bug !== undefined) report(bug);
  });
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
  return {
    seed: readSetting(configuration, 'kubelab.seed'),
    // kubectl and other tools compute the ages of objects from the real clock.
    timeOfDay: true,
    workers: (hasOwnSize ? undefined : preset.workers) ?? readSetting(configuration, 'kubelab.workers'),
    ...(readSetting(configuration, 'kubelab.maxWorkers') === 0
      ? {}
      : { maxWorkers: readSetting(configuration, 'kubelab.maxWorkers') }),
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

/** Sets a key only when it changes, because the state arrives several times a second. */
class ContextKeys {
  readonly #values = new Map<string, boolean>();
  readonly #keeper: ClusterKeeper;

  constructor(keeper: ClusterKeeper) {
    this.#keeper = keeper;
  }

  update(state: LabState | null): void {
    const shelf = this.#keeper.running?.shelf ?? 'cluster';
    this.#set('kubelab.active', state !== null);
    this.#set('kubelab.starting', state?.phase === 'starting');
    this.#set('kubelab.paused', state?.paused ?? false);
    this.#set('kubelab.traffic', state?.trafficTo !== undefined);
    this.#set('kubelab.otherCluster', state !== null && shelf !== 'cluster');
  }

  #set(key: string, value: boolean): void {
    if ((this.#values.get(key) ?? false) === value) return;
    this.#values.set(key, value);
    void vscode.commands.executeCommand('setContext', key, value);
  }
}
