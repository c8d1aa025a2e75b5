// CodeLenses above every manifest: Apply, Diff, Delete, and the present state of the object in the cluster. A file with several
// manifests begins with one that applies them all.
import { vscode } from '../vscode.ts';
import type { KubeObject, Why } from '../../lab-cluster/index.ts';
import type { ClusterVerdicts } from '../kube/cluster-verdicts.ts';
import { type Change, isBroken, type LiveStore } from '../kube/live-store.ts';
import { keyText, ownersOf, refOf } from '../kube/owners.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { Pod } from '../kube/shapes.ts';
import { countOf, summarize } from '../kube/summary.ts';
import { assumedLines, problemText } from '../kube/verdict-texts.ts';
import { WhyAnswers } from '../kube/why-answers.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { ServiceAddresses } from '../lab/service-addresses.ts';
import type { SourceSupport } from '../sources/source-support.ts';
import { throttle } from '../lab/throttle.ts';
import type { Subscription } from '../lab/emitter.ts';
import type { ManifestOutline } from '../../lab-cluster/clients/manifests/manifest-types.ts';
import { type Manifests, yamlFiles } from './manifests.ts';
import { LensRequests } from './lens-requests.ts';
import { differenceText } from './kind-difference.ts';

/** VS Code requests CodeLenses 250 ms after the last change event, or later if it is busy. More frequent events would delay them forever. */
const refreshMs = 500;
/** Any change in the cluster may change the answers to "why?", so they are asked for again, but not more often than this. */
const whyMs = 1000;
/** A longer CodeLens would often end outside the window. Its tooltip has the whole text. */
const whyCharacters = 110;
/** In files with more manifests, each has only the CodeLens Apply, because thousands of them would slow down typing. */
const maxStates = 200;

/** Resources whose state depends on their pods. */
const withPods: ReadonlySet<string> = new Set([
  'deployments',
  'replicasets',
  'statefulsets',
  'daemonsets',
  'replicationcontrollers',
  'jobs',
]);

/** The argument of the commands that CodeLenses run. */
export interface LensTarget {
  readonly uri: string;
  /** Offset of the manifest in the text. */
  readonly start: number;
}

/** Says whether the cluster view shows the past. The CodeLenses always show the present, and then add "now". */
export interface Picture {
  readonly showsPast: boolean;
  /** True during a drill, in which the learner must find the causes. */
  readonly hidesCauses: boolean;
  onShowsPast(listener: (showsPast: boolean) => void): Subscription;
  onHidesCauses(listener: () => void): Subscription;
}

interface Sources {
  readonly lab: LabClient;
  readonly store: LiveStore;
  readonly manifests: Manifests;
  readonly picture: Picture;
  readonly addresses: ServiceAddresses;
  readonly verdicts: ClusterVerdicts;
  /** The files of charts and overlays have other CodeLenses. */
  readonly sources: Pick<SourceSupport, 'claims'>;
  readonly defaultNamespace: () => string;
}

export function createCodeLenses(sources: Sources): vscode.Disposable {
  const provider = new LensProvider(sources);
  return vscode.Disposable.from(provider, vscode.languages.registerCodeLensProvider(yamlFiles(), provider));
}

type Phase = 'none' | 'starting' | 'running';

function phaseOf(lab: LabClient): Phase {
  return lab.isRunning ? 'running' : lab.state?.phase === 'starting' ? 'starting' : 'none';
}

type Slot = 'template' | 'apply' | 'diff' | 'delete' | 'state' | 'why' | 'open' | 'note';

class LensProvider implements vscode.CodeLensProvider {
  readonly #lab: LabClient;
  readonly #store: LiveStore;
  readonly #manifests: Manifests;
  readonly #picture: Picture;
  readonly #addresses: ServiceAddresses;
  readonly #verdicts: ClusterVerdicts;
  readonly #sources: Sources['sources'];
  readonly #defaultNamespace: () => string;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #requests = new LensRequests(
    () =>
      vscode.window.visibleTextEditors
        .filter(({ document }) => vscode.languages.match(yamlFiles(), document) > 0)
        .map(({ document }) => document.uri.toString()),
    () => this.#changed.fire(),
  );
  readonly #refresh = throttle(refreshMs, () => this.#requests.announce());
  readonly #answers = new WhyAnswers((object) => this.#lab.call('why', { object }));
  readonly #askAgain = throttle(whyMs, () => this.#answers.refresh());
  readonly #subscriptions: vscode.Disposable[];
  /** A hold on each resource that a CodeLens shows, while a manifest is open. */
  readonly #held = new Map<string, Subscription>();
  /** The objects whose state is shown, such as `deployments/default/web`. */
  #shown = new Set<string>();
  #phase: Phase;
  /** From then on, the menus of folders offer Rehearse. */
  #hasWorkloads = false;

  constructor({ lab, store, manifests, picture, addresses, verdicts, sources, defaultNamespace }: Sources) {
    this.#sources = sources;
    this.#verdicts = verdicts;
    this.#lab = lab;
    this.#store = store;
    this.#manifests = manifests;
    this.#picture = picture;
    this.#addresses = addresses;
    this.#defaultNamespace = defaultNamespace;
    this.#phase = phaseOf(lab);
    this.#subscriptions = [
      manifests.onDidRead(() => this.#requests.announce()),
      manifests.onDidClose(() => this.#forgetClosed()),
      vscode.Disposable.from(store.onChange((changes) => this.#note(changes))),
      vscode.Disposable.from(store.onListed((plural) => this.#held.has(plural) && this.#requests.announce())),
      vscode.Disposable.from(store.onResources(() => this.#refresh())),
      vscode.Disposable.from(lab.onState(() => this.#notePhase())),
      vscode.Disposable.from(addresses.onChange(() => this.#refresh())),
      vscode.Disposable.from(this.#answers.onChange(() => this.#refresh())),
      vscode.Disposable.from(verdicts.onChange((objects) => this.#noteVerdicts(objects))),
      vscode.Disposable.from(picture.onHidesCauses(() => this.#requests.announce())),
      vscode.Disposable.from(picture.onShowsPast(() => this.#requests.announce())),
    ];
  }

  readonly onDidChangeCodeLenses = this.#changed.event;

  /** Returns complete CodeLenses with their commands. If commands are added later by `resolveCodeLens`, VS Code loses them. */
  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const outlines = this.#sources.claims(document) ? [] : (this.#manifests.of(document)?.documents ?? []);
    const isLarge = outlines.length > maxStates;
    const withState = !isLarge && this.#phase !== 'none';
    const uri = document.uri.toString();
    this.#requests.noteRequest(uri);
    const isOneOfSeveral = outlines.length > 1;
    const hasFileLens = isOneOfSeveral && !outlines.some(({ isTemplate }) => isTemplate);
    const lenses = outlines.flatMap((outline) => {
      const position = document.positionAt(outline.start);
      const range = new vscode.Range(position, position);
      // The note and the address have a separate line, because behind the other CodeLenses they would often be outside the window.
      const below = Math.min(position.line + 1, document.lineCount - 1);
      const noteRange = new vscode.Range(below, 0, below, 0);
      // The CodeLens of the file takes the room of the state.
      const stateRange = hasFileLens && position.line === 0 ? noteRange : range;
      const ref = withState ? this.#refOf(outline) : undefined;
      const answer = this.#picture.hidesCauses ? undefined : this.#answerFor(ref);
      const slots = slotsOf(outline, { state: ref !== undefined, why: answer !== undefined, open: this.#localAddress(ref) !== undefined });
      return slots
        .slice(0, isLarge ? 1 : slots.length)
        .map(
          (slot) =>
            new vscode.CodeLens(
              slot === 'note' || slot === 'open' || slot === 'why' ? noteRange : slot === 'state' ? stateRange : range,
              slot === 'state'
                ? this.#state(outline)
                : slot === 'open'
                  ? this.#openPage(ref)
                  : slot === 'why'
                    ? whyCommand(ref, answer)
                    : commandOf(slot, outline, { uri, isOneOfSeveral }),
            ),
        );
    });
    const workload = outlines.find(({ kind, isTemplate }) => !isTemplate && /^(?:Deployment|StatefulSet|DaemonSet)$/.test(kind ?? ''));
    if (workload !== undefined && !isLarge && !this.#picture.hidesCauses) {
      if (!this.#hasWorkloads) void vscode.commands.executeCommand('setContext', 'kubelab.hasWorkloads', true);
      this.#hasWorkloads = true;
      // It is the last of its row, so that it pushes no state out of a narrow editor.
      const line = document.positionAt(workload.start).line || Number(hasFileLens);
      lenses.push(new vscode.CodeLens(new vscode.Range(line, 0, line, 0), rehearseCommand(document.uri)));
    }
    return hasFileLens ? [fileLens(document, outlines), ...lenses] : lenses;
  }

  dispose(): void {
    this.#refresh.dispose();
    this.#requests.dispose();
    this.#askAgain.dispose();
    for (const held of this.#held.values()) held.dispose();
    vscode.Disposable.from(...this.#subscriptions, this.#changed).dispose();
  }

  #state(outline: ManifestOutline): vscode.Command {
    const ref = this.#refOf(outline);
    if (ref === undefined) return { title: '', command: '' };
    if (this.#phase === 'starting') return { title: '$(loading~spin) the cluster is starting', command: '' };
    this.#watch(ref);
    // Until the objects are listed, it is not known whether this one exists.
    if (!this.#store.isListed(ref.plural)) return { title: '$(loading~spin) looking', command: '' };
    const object = this.#store.get(ref.plural, keyText(ref));
    // The CodeLens shows the present, even while the cluster view shows the past.
    const now = this.#picture.showsPast ? ' now' : '';
    if (object === undefined) return { title: `$(circle-outline) not in the cluster${now}`, command: '' };
    const brokenPod = this.#store.brokenPod(object);
    const { reason, health } = summarize(object, { brokenPod });
    const [problem] = this.#verdicts.problemsOf(refText(ref));
    const assumption = this.#verdicts.assumptionOf(refText(ref));
    const why = { command: 'kubelab.why', arguments: [ref] };
    if (problem !== undefined && health !== 'bad')
      return { ...why, title: `$(error) ${problem.state}${now}`, tooltip: `${problemText(problem)}\n${problem.repair}` };
    if (assumption !== undefined && (health === 'ok' || health === 'plain')) {
      const title = `${stateTitle(object).replace(/^\S+/, '≈')}${now}, assumed`;
      return { ...why, title, tooltip: assumedLines(assumption).join('\n') };
    }
    return {
      title: `${stateTitle(object, brokenPod)}${now}`,
      command: 'kubelab.describe',
      // The events of the broken pod say what failed; those of its Deployment do not.
      arguments: [health === 'bad' && brokenPod !== undefined ? refOf('pods', brokenPod) : ref],
      tooltip: reason || 'Describe',
    };
  }

  /** Undefined for an object without a problem, or if the cluster goes on by itself: CodeLenses that come and go would move the text. */
  #answerFor(ref: ObjectRef | undefined): Why | undefined {
    if (ref === undefined || this.#phase !== 'running' || this.#store.get(ref.plural, keyText(ref)) === undefined) return undefined;
    const answer = this.#answers.of(ref);
    if (this.#verdicts.isSettling(refText(ref))) return undefined;
    return answer?.isProblem === true && answer.next !== '' ? answer : undefined;
  }

  #openPage(ref: ObjectRef | undefined): vscode.Command {
    const address = this.#localAddress(ref) ?? '';
    return {
      title: `$(link-external) From this computer: ${address}`,
      command: 'kubelab.openService',
      arguments: [ref],
      tooltip: 'Open the Service in the browser',
    };
  }

  /** The first address of a Service on this computer. */
  #localAddress(ref: ObjectRef | undefined): string | undefined {
    return ref?.plural === 'services' ? this.#addresses.of(keyText(ref))[0] : undefined;
  }

  #refOf(outline: ManifestOutline): ObjectRef | undefined {
    return refOfManifest(outline, this.#defaultNamespace());
  }

  #watch(ref: ObjectRef): void {
    this.#shown.add(refText(ref));
    const needed = withPods.has(ref.plural) ? [ref.plural, 'replicasets', 'pods', 'events'] : [ref.plural];
    for (const plural of needed) if (!this.#held.has(plural)) this.#held.set(plural, this.#store.hold(plural));
  }

  /** Updates the CodeLenses without a delay, because they would show the state of a cluster that has ended. */
  #notePhase(): void {
    const phase = phaseOf(this.#lab);
    if (phase === this.#phase) return;
    this.#phase = phase;
    this.#answers.clear();
    this.#requests.announce();
  }

  #noteVerdicts(objects: ReadonlySet<string>): void {
    if (![...objects].some((object) => this.#shown.has(object))) return;
    // The object that repairs a link may be of a kind that no CodeLens watches.
    this.#askAgain();
    this.#refresh();
  }

  #note(changes: readonly Change[]): void {
    this.#askAgain();
    const touched = changes.some((change) => {
      const { plural, object, previous, type } = change;
      if (plural === 'pods' && this.#breaksOwner(change)) return true;
      if (!this.#shown.has(refText(refOf(plural, object)))) return false;
      return type !== 'changed' || previous === undefined || stateTitle(previous) !== stateTitle(object);
    });
    if (touched) this.#refresh();
  }

  /** Whether the change breaks or repairs a workload that a lens shows. */
  #breaksOwner({ object, previous, type }: Change): boolean {
    const wasBroken = previous !== undefined && isBroken(previous);
    const isBrokenNow = type !== 'deleted' && isBroken(object);
    return wasBroken !== isBrokenNow && ownersOf(object, this.#store).some((owner) => this.#shown.has(refText(owner)));
  }

  /** Ends the watches for the CodeLenses when no manifest is open any more. */
  #forgetClosed(): void {
    this.#shown = new Set();
    const open = vscode.workspace.textDocuments.some((document) => (this.#manifests.of(document)?.documents.length ?? 0) > 0);
    if (open) {
      this.#refresh();
      return;
    }
    for (const held of this.#held.values()) held.dispose();
    this.#held.clear();
    this.#answers.clear();
  }
}

/** The state without the note on what the cluster does not simulate. That note has a separate line. */
function stateTitle(object: KubeObject, brokenPod?: Pod): string {
  const { text, health } = summarize(object, { brokenPod });
  const marks = { ok: '$(pass)', busy: '$(sync)', bad: '$(error)', plain: '$(circle-filled)' } as const;
  const isWorkload = withPods.has(`${object.kind.toLowerCase()}s`);
  return `${marks[health]} ${isWorkload ? text.replace(/^(\d+\/\d+)/, object.kind === 'Job' ? '$1 succeeded' : '$1 ready') : text || 'in the cluster'}`;
}

/** The CodeLenses that a manifest has only at times. */
interface Present {
  readonly state: boolean;
  readonly why: boolean;
  readonly open: boolean;
}

function slotsOf({ isTemplate, note }: ManifestOutline, present: Present): readonly Slot[] {
  if (isTemplate) return ['template'];
  const slots: readonly Slot[] = [
    'apply',
    'diff',
    'delete',
    ...(present.state ? (['state'] as const) : []),
    ...(present.why ? (['why'] as const) : []),
    ...(present.open ? (['open'] as const) : []),
  ];
  return note === '' ? slots : [...slots, 'note'];
}

export function rehearseCommand(uri: vscode.Uri): vscode.Command {
  const tooltip = 'Find out whether a rollout, a drain or a failure can lose requests (kubelab test)';
  return { title: '$(beaker) Rehearse', command: 'kubelab.rehearse', arguments: [uri], tooltip };
}

export function whyCommand(ref: ObjectRef | undefined, answer: Why | undefined): vscode.Command {
  const { because = '', text = '', next = '' } = answer ?? {};
  const short = because.length > whyCharacters ? `${because.slice(0, whyCharacters)}…` : because;
  return { title: `$(question) Why? ${short}`, command: 'kubelab.why', arguments: [ref], tooltip: `${text}\n${next}` };
}

/** It is on the first line, so that a long comment at the top does not hide it. */
function fileLens(document: vscode.TextDocument, outlines: readonly ManifestOutline[]): vscode.CodeLens {
  const objects = outlines.reduce((sum, { items }) => sum + Math.max(1, items), 0);
  return new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), {
    title: `$(run-all) Apply file (${objects} objects)`,
    command: 'kubelab.applyFile',
    arguments: [document.uri],
    tooltip: 'Send the whole file to the API server (kubectl apply -f)',
  });
}

function commandOf(
  slot: Exclude<Slot, 'state' | 'why' | 'open'>,
  outline: ManifestOutline,
  { uri, isOneOfSeveral }: { readonly uri: string; readonly isOneOfSeveral: boolean },
): vscode.Command {
  const target: LensTarget = { uri, start: outline.start };
  const what = outline.items > 0 ? ` ${countOf(outline.items, 'object')}` : isOneOfSeveral ? ' this one' : '';
  switch (slot) {
    case 'apply':
      return {
        title: `$(play) Apply${what}`,
        command: 'kubelab.applyDocument',
        arguments: [target],
        tooltip: 'Send this manifest to the API server (kubectl apply -f)',
      };
    case 'diff':
      return {
        title: '$(diff) Diff',
        command: 'kubelab.diffDocument',
        arguments: [target],
        tooltip: 'Show what Apply would change on the server (kubectl diff -f)',
      };
    case 'delete':
      return {
        title: '$(trash) Delete',
        command: 'kubelab.deleteDocument',
        arguments: [target],
        tooltip: 'Delete what this manifest describes (kubectl delete -f)',
      };
    case 'note':
      return {
        title: `$(info) ${differenceText(outline.note)}`,
        command: 'kubelab.showCoverage',
        tooltip: `${outline.kind}: ${outline.note} Click to see which Kubernetes features are simulated.`,
      };
    case 'template':
      return { title: 'Helm template: it needs a Chart.yaml beside its folder templates', command: '' };
  }
}
