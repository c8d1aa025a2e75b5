// The row of CodeLenses at the top of each file of a chart or an overlay: what Apply would do, and the state in the cluster.
import { vscode } from '../vscode.ts';
import { fileSelector, hasPath } from '../host/places.ts';
import { counted, upperFirst } from '../../lab-cluster/base/text/phrases.ts';
import { type ManifestNames, type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { type Action, createAction, lensesOfRow, LOADING, rehearseAction, type State, whyAction } from '../editor/lenses/lens-row.ts';
import { LensRequests } from '../editor/lenses/lens-requests.ts';
import { shownHealth } from '../kube/cluster-verdicts.ts';
import { withEndpoints } from '../kube/endpoints.ts';
import { keyText } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import { summarize } from '../kube/summary.ts';
import { assumedLines } from '../kube/verdict-texts.ts';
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
/** A longer title would leave no room for the state. */
const maxApplyCharacters = 26;

export class SourceLenses implements vscode.CodeLensProvider, vscode.Disposable {
  readonly #app: App;
  readonly #open: OpenSources;
  readonly #releases: Releases;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #requests = new LensRequests(
    () => this.#visible().map(({ uri }) => String(uri)),
    () => this.#changed.fire(),
  );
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
      if (this.#held.size > 0) this.#refresh();
    };
    this.#subscriptions = vscode.Disposable.from(
      this.#refresh,
      this.#requests,
      this.#changed,
      open.onCheck(() => (open.documents.length === 0 ? this.#letGo() : this.#announce())),
      releases.onChange(() => !releases.isKnown && this.#letGo()),
      store.onChange(follow),
      store.onListed(follow),
      verdicts.onChange(follow),
      clusterView.onHidesCauses(this.#refresh),
      vscode.languages.registerCodeLensProvider(fileSelector(), this),
    );
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const row = this.#rowOf(document);
    this.#requests.noteRequest(String(document.uri));
    this.#given.set(document, JSON.stringify(row));
    return row.map((command) => new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), command));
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
    if (this.#visible().some((document) => this.#given.get(document) !== JSON.stringify(this.#rowOf(document)))) this.#requests.announce();
  }

  #letGo(): void {
    for (const held of this.#held.values()) held.dispose();
    this.#held.clear();
  }

  #rowOf(document: vscode.TextDocument): readonly vscode.Command[] {
    const member = this.#memberOf(document);
    if (member === undefined) return [];
    const plan = this.#open.planOf(member);
    const refs = this.#releases.isKnown ? this.#refsOf(plan) : [];
    const present = refs.filter((ref) => this.#app.store.get(ref.plural, keyText(ref)) !== undefined);
    const why = this.#why(present);
    const state = this.#releases.isKnown ? this.#state(plan, refs, present) : undefined;
    const rehearse = this.#app.clusterView.hidesCauses ? [] : [rehearseAction(document.uri)];
    const { apply, diff, preview, remove } = actionsOf(plan, document.uri);
    const isApplied = plan.installed !== undefined || present.length > 0;
    // Until the user has chosen a release or an overlay, any of them may be in the cluster.
    const mayExist = isApplied || (state !== undefined && (plan.open === 'release' || plan.open === 'overlay'));
    const menu = [...why, preview, diff, ...choicesOf(member, plan, document.uri), ...rehearse, ...(mayExist ? [remove] : [])];
    const subject = upperFirst(titleOf(plan.target));
    return lensesOfRow({ subject, apply: [apply], state, suggested: why[0] ?? (isApplied ? diff : preview), menu });
  }

  #refsOf(plan: Plan): readonly ObjectRef[] {
    const { source, namespace } = plan.target;
    const check = this.#open.checkOf(plan);
    if (source.type === 'overlay' && check !== undefined && check.failure === undefined) this.#lastObjects.set(source.path, check.objects);
    const objects = (source.type === 'chart' ? plan.installed?.objects : this.#lastObjects.get(source.path)) ?? [];
    const refs = objects.flatMap((names) => refOfManifest(names, namespace) ?? []);
    for (const plural of refs.length === 0 ? [] : ['pods', 'replicasets', ...refs.flatMap((ref) => withEndpoints(ref.plural))])
      if (!this.#held.has(plural)) this.#held.set(plural, this.#app.store.hold(plural));
    return refs;
  }

  /** It leads to a root cause, if one is among the objects. */
  #why(present: readonly ObjectRef[]): readonly Action[] {
    const broken = present.flatMap((ref) => this.#app.verdicts.problemsOf(refText(ref)).map((problem) => ({ ref, problem })));
    const first = broken.find(({ problem }) => problem.follows === undefined) ?? broken[0];
    return first === undefined ? [] : [whyAction(first.ref, first.problem)];
  }

  #healthOf(ref: ObjectRef): string {
    const { store, verdicts } = this.#app;
    const object = store.get(ref.plural, keyText(ref));
    const status = object === undefined ? 'plain' : summarize(object, store.surroundingsOf(object)).health;
    return shownHealth(status, verdicts.brokenState(refText(ref)) !== undefined, verdicts);
  }

  /** A release is "deployed" even if its pods fail, so the mark comes from its objects. */
  #state(plan: Plan, refs: readonly ObjectRef[], present: readonly ObjectRef[]): State {
    const { store, verdicts } = this.#app;
    const { target, installed } = plan;
    const isChart = target.source.type === 'chart';
    if (refs.some(({ plural }) => !store.isListed(plural))) return LOADING;
    if (isChart ? installed === undefined : present.length === 0)
      return isChart ? { mark: 'absent', text: 'not installed' } : { mark: 'absent', text: 'not in the cluster', short: 'not applied' };
    const healths = present.map((ref) => this.#healthOf(ref));
    const isWhole = present.length === refs.length;
    const assumptions = present.flatMap((ref) => verdicts.assumptionOf(refText(ref)) ?? []);
    const assumed = [...assumptions.flatMap(assumedLines), ...(this.#open.checkOf(plan)?.leftOut ?? [])];
    const isBad = healths.includes('bad') || installed?.status === 'failed';
    const isBusy = healths.includes('busy') || installed?.status.startsWith('pending') === true;
    const mark = isBad ? 'bad' : isBusy ? 'busy' : !isWhole ? 'absent' : assumed.length > 0 ? 'assumed' : 'ok';
    const planned = target.source.type === 'chart' ? target.source.valueFiles : [];
    const hasOtherValues = installed !== undefined && (installed.otherKeys.length > 0 || String(installed.valueFiles) !== String(planned));
    const parts = [
      ...(installed === undefined
        ? []
        : [`revision ${installed.revision} ${installed.status}${hasOtherValues ? ' with other values' : ''}`]),
      ...(isWhole && isChart ? [] : [`${isWhole ? '' : `${present.length} of `}${counted(refs.length, 'object')} in the cluster`]),
      ...(mark === 'assumed' ? ['assumed'] : []),
    ];
    const tooltip = mark === 'assumed' ? assumed.join('\n') : 'Open the cluster view';
    const count = `${present.length}/${counted(refs.length, 'object')}`;
    const short =
      installed === undefined || !isWhole ? count : hasOtherValues && !isBad ? 'other values' : `revision ${installed.revision}`;
    return { mark, text: parts.join(', '), short, command: 'kubelab.openClusterView', tooltip };
  }
}

function actionsOf({ target, installed, open }: Plan, uri: vscode.Uri): Record<'apply' | 'diff' | 'preview' | 'remove', Action> {
  const { source, namespace } = target;
  const isChart = source.type === 'chart';
  const verb = isChart ? (installed === undefined ? 'Install' : 'Upgrade') : 'Apply';
  const whole = `${verb} ${open === 'overlay' ? 'an overlay…' : open === 'release' ? 'a release…' : titleOf(target)}`;
  const named = whole.length <= maxApplyCharacters ? whole : whole.replace(/ \w+/, '');
  const title = named.length <= maxApplyCharacters ? named : `${named.slice(0, maxApplyCharacters - 1)}…`;
  const how = isChart && open === undefined ? ` in namespace ${namespace} with ${valuesText(source)}` : '';
  const removal = isChart ? 'Uninstall the release (helm uninstall)' : 'Remove its objects from the cluster (kubectl delete -k)';
  return {
    apply: createAction('play', title, 'applySource', `${whole}${how} (${isChart ? 'helm upgrade --install' : 'kubectl apply -k'})`, uri),
    diff: createAction('diff', 'Diff', 'diffSource', `Show what ${verb} would change`, uri),
    preview: createAction('eye', 'Preview', 'previewSource', 'Show the rendered objects beside this file', uri),
    remove: createAction('trash', 'Delete', 'deleteSource', removal, uri),
  };
}

function choicesOf({ options, home }: Membership, { target, installed, open }: Plan, uri: vscode.Uri): readonly Action[] {
  const choice = (icon: string, topic: string, chosen: string): Action =>
    createAction(icon, `Choose ${topic}…`, 'chooseForSource', chosen, uri, topic);
  if (target.source.type === 'overlay') {
    const overlays = counted(options.filter((path) => path !== home).length, 'overlay');
    return options.length > 1 ? [choice('layers', 'overlay', `${lastParts(home, 1)} has ${overlays}`)] : [];
  }
  const others = installed?.otherKeys ?? [];
  const note = others.length === 0 ? '' : `. The installed release also sets ${others.join(', ')}`;
  return [
    choice('settings', 'values', `${open === 'values' ? 'Not chosen yet' : valuesText(target.source)}${note}`),
    choice('tag', 'release', `${target.release} in namespace ${target.namespace}`),
  ];
}
