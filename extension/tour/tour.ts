// Get Started: a guide beside the sample and the cluster view. It follows the file and the cluster, so the user can
// also act without it.
import type { FromTour, TourPage } from '../../webview/tour/protocol.ts';
import { isOwn } from '../activity/activity.ts';
import type { Move } from '../activity/destination.ts';
import { closeAppPage, showEntrance } from '../app-page/app-panel.ts';
import type { App } from '../app.ts';
import { showFailure } from '../bug-report.ts';
import { entranceItems } from '../commands/traffic/entrance-target.ts';
import { firstSample } from '../commands/help/open-sample.ts';
import { showQuickFix } from './show-quick-fix.ts';
import { refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { TourScene } from '../layout/layout.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import { prepareApply } from '../project/stand-in-offers.ts';
import { tourPageType } from '../window/registry.ts';
import { type StepId, stepKey, tourSteps } from '../window/walkthrough.ts';
import { vscode } from '../vscode.ts';
import { type Operation, OPERATIONS, type Guidance, guidanceOf } from './guidance.ts';
import { Sample } from './sample.ts';
import { hasReplayedKey, skipFirstWait } from '../commands/apply/show-request.ts';

/** It outlasts a reload, and ends when the guide closes. */
interface Progress {
  readonly file?: string;
  readonly step: StepId;
  readonly done: readonly StepId[];
  readonly fault?: { readonly id: number; readonly node: string } | undefined;
}

const PROGRESS = 'kubelab.tour';
const NAME = 'Get Started';
/** Until the node counts as lost, its pods are evicted, and the new ones are ready. */
const RECOVERY_MS = 385_000;
/** Until a node has booted, and its own pods are ready. */
const BOOT_MS = 30_000;

const NEEDS: Readonly<Partial<Record<StepId, TourScene['needs']>>> = { read: 'wide-file', kubectl: 'tools' };

const tours = new WeakMap<App, Tour>();

export function tourOf(app: App): Tour {
  const tour = tours.get(app) ?? new Tour(app);
  tours.set(app, tour);
  return tour;
}

class Tour {
  readonly #app: App;
  readonly #panel: PagePanel<TourPage, FromTour>;
  readonly #operations = new Set<Operation>();
  #progress: Progress;
  /** Both exist while the guide is open. */
  #sample: Sample | undefined;
  #following: vscode.Disposable | undefined;
  /** Clicks are carried out in their order. */
  #work: Promise<unknown> = Promise.resolve();
  #posted = '';
  /** The replicas in the cluster when the step began. */
  #earlierReplicas: number | undefined;

  constructor(app: App) {
    const { extension } = app;
    this.#app = app;
    this.#progress = extension.workspaceState.get(PROGRESS) ?? { step: 'sample', done: [] };
    this.#panel = new PagePanel(extension.extensionUri, {
      type: tourPageType,
      name: NAME,
      script: 'tour.js',
      titleOf: () => NAME,
    });
    extension.subscriptions.push(
      this.#panel.onMessage((message) => this.#receive(message)),
      this.#panel.onClose(() => app.lab.isWindowClosing || void this.#queue(() => this.#leave())),
      app.activities.onLeave((move) => move.to.kind !== 'tour' && this.#end(move)),
      { dispose: () => this.#following?.dispose() },
    );
  }

  /** Without a step, it continues where the user was. */
  open(step?: unknown): Promise<unknown> {
    const moved = this.#app.activities.go((from) => ({
      to: { kind: 'tour', hasCluster: false },
      mode: 'resume',
      keepsCluster: isOwn(from),
      linkWaits: true,
      prepare: () => {
        // A link's terminal must not go on in the user's cluster.
        if (this.#app.activities.linkFolder !== undefined) this.#app.terminals.close();
        return { arrange: () => this.#show(step) };
      },
    }));
    // The queue reports a failure, but only when the earlier clicks have ended.
    moved.catch(() => undefined);
    return this.#queue(() => moved);
  }

  async #show(step: unknown): Promise<void> {
    const app = this.#app;
    // The cluster starts while the window changes.
    void prepareApply(app).finally(app.clusterView.empty.expectCluster());
    // The replay has a step of its own.
    void app.extension.globalState.update(hasReplayedKey, true);
    const wanted = tourSteps.find(({ id }) => id === step)?.id ?? this.#progress.step;
    if (wanted !== this.#progress.step) await this.#begin(wanted);
    await this.#arrange();
    this.#showPicture();
  }

  applySample(): Promise<unknown> {
    void this.open('sample');
    return this.#queue(() => this.#sample?.apply());
  }

  /** Takes over the tab of a reopened window. */
  restore(panel: vscode.WebviewPanel): void {
    const { file } = this.#progress;
    const { activities } = this.#app;
    const { current } = activities;
    if (file === undefined || this.#panel.isOpen || !isOwn(current)) return void panel.dispose();
    activities.note({ ...current, kind: 'tour' });
    this.#panel.use(panel);
    this.#follow(new Sample(this.#app, vscode.Uri.parse(file)));
  }

  #follow(sample: Sample): Sample {
    const { store, manifests, lab, appliedFiles, terminals } = this.#app;
    const update = (): void => this.#update();
    this.#sample = sample;
    this.#save({ file: String(sample.uri) });
    this.#following = vscode.Disposable.from(
      store.hold('deployments', 'replicasets', 'pods'),
      store.onChange(update),
      manifests.onDidRead(update),
      appliedFiles.onChange(update),
      lab.onState(update),
      store.onChange(() => void this.#forgetEndedFault()),
      this.#app.selection.onExplained((uri) => {
        if (uri === String(sample.uri)) this.#operations.add('explainLine');
        update();
      }),
      terminals.onLine(({ line, exitCode }) => {
        if (exitCode === 0 && /^\s*(?:kubectl|k)\s/.test(line)) this.#operations.add('listPods');
        update();
      }),
    );
    return sample;
  }

  #queue(act: () => unknown): Promise<unknown> {
    const done = this.#work.then(act).catch((error: unknown) => showFailure(this.#app, NAME, error));
    return (this.#work = done.then(() => this.#update()));
  }

  #receive(message: FromTour): void {
    if (message.type === 'close') return this.#panel.dispose();
    if (message.type === 'go') return void this.#queue(() => this.#go(message.step));
    if (message.type !== 'act') {
      this.#posted = '';
      return this.#update();
    }
    // An earlier click may be waiting for the paused cluster.
    if (message.label === OPERATIONS.resume) return void this.#act(message.label);
    void this.#queue(() => this.#act(message.label));
  }

  async #act(label: string): Promise<void> {
    const sample = this.#sample;
    const operation = sample && this.#guidance(sample).operation;
    if (sample === undefined || operation === undefined || OPERATIONS[operation] !== label) return;
    await this.#carryOut(operation, sample);
    // These count when the file, the cluster or the terminal shows them.
    if (!['explainLine', 'makeTypo', 'applyEdit', 'listPods'].includes(operation)) this.#operations.add(operation);
  }

  async #carryOut(operation: Operation, sample: Sample): Promise<unknown> {
    const { clusterView, lab } = this.#app;
    switch (operation) {
      case 'apply':
        return sample.apply().then(() => skipFirstWait(this.#app));
      case 'applyEdit':
        return sample.apply();
      case 'explainLine':
        return sample.explainReplicas();
      case 'replay':
        return clusterView.replayNewestAction(firstSample);
      case 'openPage':
        return this.#openPage(sample);
      case 'makeTypo':
        return sample.replace(/replicas(?=:)/, 'replcas');
      case 'showFix':
        return showQuickFix(sample);
      case 'edit':
        return sample.changeReplicas();
      case 'lookInside':
        return clusterView.showBox(refText(sample.ref('pods', placedPod(sample).name)));
      case 'listPods':
        return this.#app.layout().run(listPodsLine(sample));
      case 'showTree':
        return vscode.commands.executeCommand('kubelab.explorer.focus');
      case 'switchOff':
        return this.#switchOff(placedPod(sample).node);
      case 'skip':
        return lab.call('skip', { ms: RECOVERY_MS });
      case 'switchOn':
        return this.#switchOn();
      case 'resume':
        return vscode.commands.executeCommand('kubelab.resume');
      case 'openCourse':
        void vscode.commands.executeCommand('setContext', stepKey('open'), true);
        this.#panel.dispose();
        await this.#leave();
        return vscode.commands.executeCommand('kubelab.openLesson');
    }
  }

  async #openPage(sample: Sample): Promise<void> {
    const app = this.#app;
    const find = () => entranceItems(app, ['services'], sample.ref('services'));
    // The user may have applied only the Deployment.
    const [item] = await find().then((items) => (items.length > 0 ? items : sample.apply().then(find)));
    if (item !== undefined) await showEntrance(app, item.entrance, () => app.layout().belowSample());
  }

  async #switchOff(node: string): Promise<void> {
    const [fault] = (
      await this.#app.lab.call('fault', { action: 'apply', fault: 'switch-off', target: node, parameters: {} })
    ).faults;
    this.#save({ fault: fault && { id: fault.id, node } });
    this.#app.clusterView.showFault();
  }

  async #switchOn(): Promise<void> {
    await this.#forgetEndedFault();
    const { fault } = this.#progress;
    this.#save({ fault: undefined });
    const { lab } = this.#app;
    if (fault === undefined || !lab.isRunning) return;
    await vscode.commands.executeCommand('kubelab.repairFault', fault.id);
    await lab.call('skip', { ms: BOOT_MS });
  }

  /** The card has a button for the repair, too. */
  async #forgetEndedFault(): Promise<void> {
    const { fault } = this.#progress;
    const list = fault && (await this.#app.lab.call('fault', { action: 'list' }).catch(() => undefined));
    if (list === undefined || list.faults.some(({ id, state }) => id === fault?.id && state === 'active')) return;
    this.#save({ fault: undefined });
    this.#update();
  }

  async #go(index: number): Promise<void> {
    const [earlier, step] = [this.#progress.step, tourSteps[index]?.id];
    if (step === undefined || step === earlier) return;
    await this.#begin(step);
    await (NEEDS[earlier] !== NEEDS[step] ? this.#arrange() : this.#sample?.show());
    this.#showPicture();
  }

  async #begin(step: StepId): Promise<void> {
    await this.#cleanUp();
    this.#operations.clear();
    this.#earlierReplicas = undefined;
    this.#save({ step });
  }

  async #arrange(): Promise<void> {
    const app = this.#app;
    const sample = async (): Promise<vscode.Uri> => (this.#sample ?? this.#follow(await Sample.create(app))).uri;
    // The application's page has a group that the tour's layout lacks.
    if (this.#panel.isOpen) closeAppPage(app);
    await app.layout().show({ place: 'tour', page: this.#panel, sample, needs: NEEDS[this.#progress.step] });
    if (this.#sample !== undefined && this.#progress.step === 'read') app.notes.set(this.#sample.uri, true);
  }

  #showPicture(): void {
    this.#app.clusterView.showTab(['replay', 'failure'].includes(this.#progress.step) ? 'Architecture' : 'Application');
  }

  /** A step that the user leaves halfway must not leave its notes, its typo or its fault behind. */
  async #cleanUp(): Promise<void> {
    const { step } = this.#progress;
    if (step === 'request') closeAppPage(this.#app);
    if (step === 'read' && this.#sample !== undefined) this.#app.notes.set(this.#sample.uri, false);
    if (step === 'typo') await this.#sample?.replace(/replcas(?=:)/, 'replicas');
    await this.#sample?.save();
    await this.#switchOn();
  }

  /** The user has closed the guide, and may have opened it again meanwhile. */
  #leave(): Promise<unknown> {
    return this.#app.activities.follow((from) =>
      from.kind === 'tour' && !this.#panel.isOpen
        ? { to: { ...from, kind: 'own' }, mode: 'resume', keepsCluster: true }
        : undefined,
    );
  }

  async #end({ to }: Move): Promise<void> {
    if (this.#following === undefined) return;
    this.#following.dispose();
    this.#following = undefined;
    // Any other activity has a cluster of its own.
    if (isOwn(to)) await this.#cleanUp();
    this.#panel.dispose();
    this.#sample = undefined;
    this.#operations.clear();
    this.#save({ step: 'sample', done: [], fault: undefined });
  }

  #guidance(sample: Sample): Guidance {
    const { step, fault } = this.#progress;
    return guidanceOf(step, {
      ...sample.facts,
      hasError: sample.error !== undefined,
      isPaused: this.#app.lab.isRunning && this.#app.lab.state?.paused === true,
      failed: fault && { node: fault.node, hasPods: sample.pods.some(({ spec }) => spec?.nodeName === fault.node) },
      operations: this.#operations,
    });
  }

  #noteOperations({ error, facts: { pods } }: Sample): void {
    this.#earlierReplicas ??= pods?.wanted;
    if (pods?.wanted !== this.#earlierReplicas) this.#operations.add('applyEdit');
    if (error !== undefined) this.#operations.add('makeTypo');
    if (this.#progress.fault !== undefined) this.#operations.add('switchOff');
  }

  #update(): void {
    if (this.#sample === undefined || !this.#panel.hasLoaded) return;
    this.#noteOperations(this.#sample);
    const { step, done } = this.#progress;
    const { text, operation, isDone = false } = this.#guidance(this.#sample);
    if (isDone && !done.includes(step)) {
      this.#save({ done: [...done, step] });
      void vscode.commands.executeCommand('setContext', stepKey(step), true);
    }
    const steps = tourSteps.map(({ id, title }) => ({ title, isDone: this.#progress.done.includes(id) }));
    const page = {
      steps,
      current: tourSteps.findIndex(({ id }) => id === step),
      text,
      action: operation && OPERATIONS[operation],
      isDone,
    };
    if (JSON.stringify(page) !== this.#posted) this.#panel.post(page);
    this.#posted = JSON.stringify(page);
  }

  #save(change: Partial<Progress>): void {
    this.#progress = { ...this.#progress, ...change };
    void this.#app.extension.workspaceState.update(PROGRESS, this.#progress);
  }
}

/** The user may have applied the sample in a namespace other than the present one. */
function listPodsLine(sample: Sample): string {
  return sample.isInCurrentNamespace ? 'kubectl get pods' : `kubectl get pods -n ${sample.ref('pods').namespace}`;
}

function placedPod({ pods }: Sample): { readonly name: string; readonly node: string } {
  const [pod] = pods.flatMap(({ metadata: { name }, spec }) => (spec?.nodeName ? [{ name, node: spec.nodeName }] : []));
  if (pod === undefined) throw new Error('The sample has no pod on a node yet.');
  return pod;
}
