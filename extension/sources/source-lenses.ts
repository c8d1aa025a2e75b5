// The CodeLenses at the top of each file of a chart or an overlay: what Apply would do, with which values, and the state in the cluster.
import { vscode } from '../vscode.ts';
import { fileSelector, hasPath } from '../host/places.ts';
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import { type ManifestNames, type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { rehearseCommand, whyCommand } from '../editor/code-lens.ts';
import { LensRequests } from '../editor/lens-requests.ts';
import { keyText } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import { summarize } from '../kube/summary.ts';
import { assumedLines } from '../kube/verdict-texts.ts';
import { WhyAnswers } from '../kube/why-answers.ts';
import type { Subscription } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import { lastParts, titleOf, valuesText } from './file-names.ts';
import type { OpenSources } from './open-sources.ts';
import type { Plan } from './plan.ts';
import type { Releases } from './releases.ts';
import type { App } from '../app.ts';
import type { Membership } from './source-protocol.ts';

/** As for the CodeLenses of manifests. */
const refreshMs = 500;
const whyMs = 1000;

export class SourceLenses implements vscode.CodeLensProvider, vscode.Disposable {
  readonly #app: App;
  readonly #open: OpenSources;
  readonly #releases: Releases;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #requests = new LensRequests(
    () => this.#visible().map(({ uri }) => String(uri)),
    () => this.#changed.fire(),
  );
  readonly #answers = new WhyAnswers((object) => this.#app.lab.call('why', { object }));
  readonly #askAgain = throttle(whyMs, () => this.#answers.refresh());
  readonly #refresh = throttle(refreshMs, () => this.#announce());
  /** The CodeLenses that VS Code has, as JSON. */
  readonly #given = new WeakMap<vscode.TextDocument, string>();
  /** The objects of each overlay when it last had no error. */
  readonly #lastObjects = new Map<string, readonly ManifestNames[]>();
  readonly #held = new Map<string, Subscription>();
  readonly #subscriptions: vscode.Disposable;

  readonly onDidChangeCodeLenses = this.#changed.event;

  constructor(app: App, open: OpenSources, releases: Releases) {
    [this.#app, this.#open, this.#releases] = [app, open, releases];
    const { store, verdicts, clusterView } = app;
    const follow = (): void => {
      if (this.#held.size === 0) return;
      this.#askAgain();
      this.#refresh();
    };
    this.#subscriptions = vscode.Disposable.from(
      this.#askAgain,
      this.#refresh,
      this.#requests,
      this.#changed,
      open.onCheck(() => (open.documents.length === 0 ? this.#letGo() : this.#announce())),
      releases.onChange(() => !releases.isKnown && this.#letGo()),
      store.onChange(follow),
      store.onListed(follow),
      verdicts.onChange(follow),
      clusterView.onHidesCauses(this.#refresh),
      this.#answers.onChange(this.#refresh),
      vscode.languages.registerCodeLensProvider(fileSelector(), this),
    );
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const rows = this.#rowsOf(document);
    this.#requests.noteRequest(String(document.uri));
    this.#given.set(document, JSON.stringify(rows));
    // In one row, most of them would be outside a narrow editor.
    return rows.flatMap((commands, row) => {
      const line = Math.min(row, document.lineCount - 1);
      return commands.map((command) => new vscode.CodeLens(new vscode.Range(line, 0, line, 0), command));
    });
  }

  dispose(): void {
    this.#letGo();
    this.#subscriptions.dispose();
  }

  #visible(): readonly vscode.TextDocument[] {
    return vscode.window.visibleTextEditors.map(({ document }) => document).filter((document) => this.#memberOf(document) !== undefined);
  }

  #memberOf(document: vscode.TextDocument): Membership | undefined {
    return hasPath(document.uri) ? this.#open.memberOf(document) : undefined;
  }

  /** Each announcement delays the CodeLenses of all editors, so there is none without a change. */
  #announce(): void {
    if (this.#visible().some((document) => this.#given.get(document) !== JSON.stringify(this.#rowsOf(document)))) this.#requests.announce();
  }

  #letGo(): void {
    for (const held of this.#held.values()) held.dispose();
    this.#held.clear();
    this.#answers.clear();
  }

  #rowsOf(document: vscode.TextDocument): readonly (readonly vscode.Command[])[] {
    const member = this.#memberOf(document);
    if (member === undefined) return [];
    const plan = this.#open.planOf(member);
    const refs = this.#releases.isKnown ? this.#refsOf(plan) : [];
    const present = refs.filter((ref) => this.#app.store.get(ref.plural, keyText(ref)) !== undefined);
    const why = this.#why(present);
    const state = this.#releases.isKnown ? [this.#state(plan, refs, present, why.length > 0)] : [];
    const rehearse = this.#app.clusterView.hidesCauses ? [] : [rehearseCommand(document.uri)];
    return [[...actionsOf(plan, document.uri), ...rehearse], [...state, ...choicesOf(member, plan, document.uri)], why];
  }

  #refsOf(plan: Plan): readonly ObjectRef[] {
    const { source, namespace } = plan.target;
    const check = this.#open.checkOf(plan);
    if (source.type === 'overlay' && check !== undefined && check.failure === undefined) this.#lastObjects.set(source.path, check.objects);
    const objects = (source.type === 'chart' ? plan.installed?.objects : this.#lastObjects.get(source.path)) ?? [];
    const refs = objects.flatMap((names) => refOfManifest(names, namespace) ?? []);
    for (const plural of refs.length === 0 ? [] : ['pods', 'replicasets', ...refs.map((ref) => ref.plural)])
      if (!this.#held.has(plural)) this.#held.set(plural, this.#app.store.hold(plural));
    return refs;
  }

  /** Only the objects that look wrong are asked about, because a chart may have hundreds. */
  #why(present: readonly ObjectRef[]): readonly vscode.Command[] {
    const { verdicts, clusterView } = this.#app;
    if (clusterView.hidesCauses) return [];
    for (const ref of present) {
      if (verdicts.isSettling(refText(ref)) || !['bad', 'busy'].includes(this.#healthOf(ref))) continue;
      const answer = this.#answers.of(ref);
      if (answer?.isProblem === true && answer.next !== '') return [whyCommand(ref, answer)];
    }
    return [];
  }

  #healthOf(ref: ObjectRef): string {
    const { store, verdicts } = this.#app;
    const object = store.get(ref.plural, keyText(ref));
    if (verdicts.problemsOf(refText(ref)).length > 0) return 'bad';
    return object === undefined ? 'plain' : summarize(object, { brokenPod: store.brokenPod(object) }).health;
  }

  /** A release is "deployed" even if its pods fail, so the mark comes from its objects. */
  #state({ target, installed }: Plan, refs: readonly ObjectRef[], present: readonly ObjectRef[], hasProblem: boolean): vscode.Command {
    const { store, verdicts } = this.#app;
    const isChart = target.source.type === 'chart';
    if (refs.some(({ plural }) => !store.isListed(plural))) return { title: '$(loading~spin) looking', command: '' };
    if (isChart ? installed === undefined : present.length === 0)
      return { title: `$(circle-outline) ${isChart ? 'not installed' : 'not in the cluster'}`, command: '' };
    const healths = present.map((ref) => this.#healthOf(ref));
    const isWhole = present.length === refs.length;
    const assumed = present.flatMap((ref) => verdicts.assumptionOf(refText(ref)) ?? []);
    const isBad = hasProblem || healths.includes('bad') || installed?.status === 'failed';
    const isBusy = healths.includes('busy') || installed?.status.startsWith('pending') === true;
    const mark = isBad ? '$(error)' : isBusy ? '$(sync)' : !isWhole ? '$(circle-outline)' : assumed.length > 0 ? '≈' : '$(pass)';
    const planned = target.source.type === 'chart' ? target.source.valueFiles : [];
    const hasOtherValues = installed !== undefined && (installed.otherKeys.length > 0 || String(installed.valueFiles) !== String(planned));
    const parts = [
      ...(installed === undefined
        ? []
        : [`revision ${installed.revision} ${installed.status}${hasOtherValues ? ' with other values' : ''}`]),
      ...(isWhole && isChart ? [] : [`${isWhole ? '' : `${present.length} of `}${counted(refs.length, 'object')} in the cluster`]),
      ...(mark === '≈' ? ['assumed'] : []),
    ];
    const tooltip = mark === '≈' ? assumed.flatMap(assumedLines).join('\n') : 'Open the cluster view';
    return { title: `${mark} ${parts.join(', ')}`, command: 'kubelab.openClusterView', tooltip };
  }
}

function actionsOf({ target, installed, open }: Plan, uri: vscode.Uri): readonly vscode.Command[] {
  const isChart = target.source.type === 'chart';
  const verb = isChart ? (installed === undefined ? 'Install' : 'Upgrade') : 'Apply';
  const what = open === 'overlay' ? 'an overlay…' : open === 'release' ? 'a release…' : titleOf(target);
  const lens = (title: string, id: string, tooltip: string): vscode.Command => ({
    title,
    command: `kubelab.${id}`,
    arguments: [uri],
    tooltip,
  });
  return [
    lens(
      `$(play) ${verb} ${what}`,
      'applySource',
      `Send its objects to the API server (${isChart ? 'helm upgrade --install' : 'kubectl apply -k'})`,
    ),
    lens('$(diff) Diff', 'diffSource', 'Show what that would change on the server'),
    lens('$(trash) Delete', 'deleteSource', isChart ? 'Uninstall the release (helm uninstall)' : 'Delete its objects (kubectl delete -k)'),
    lens('$(eye) Preview', 'previewSource', 'Show the rendered objects beside this file'),
  ];
}

function choicesOf({ options, home }: Membership, { target, installed, open }: Plan, uri: vscode.Uri): readonly vscode.Command[] {
  const lens = (title: string, topic: string, tooltip: string): vscode.Command => ({
    title,
    command: 'kubelab.chooseForSource',
    arguments: [uri, topic],
    tooltip,
  });
  if (target.source.type === 'overlay') {
    const title =
      open === undefined
        ? 'Another overlay…'
        : `${counted(options.filter((path) => path !== home).length, 'overlay')} of ${lastParts(home, 1)}`;
    return options.length > 1 ? [lens(`$(layers) ${title}`, 'overlay', 'Choose the overlay that this file is applied with')] : [];
  }
  const others = installed?.otherKeys ?? [];
  const note = others.length === 0 ? '' : `\nThe installed release also has values that are in none of these files: ${others.join(', ')}`;
  return [
    lens(`$(settings) ${open === 'values' ? 'Choose values…' : valuesText(target.source)}`, 'values', `Choose the values files${note}`),
    lens(`in ${target.namespace}`, 'release', 'Choose the name and the namespace of the release'),
  ];
}
