// The row of CodeLenses at the top of each file of a chart or an overlay: what Apply would do, and the state in the
// cluster.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { fileSelector, hasPath } from '../host/places.ts';
import { counted, upperFirst } from '../../lab-cluster/base/text/phrases.ts';
import { type ManifestNames, type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import {
  type Action,
  createAction,
  lensesOfRow,
  LOADING,
  rehearseAction,
  type State,
  undoAction,
  whyAction,
  withoutEffects,
} from '../editor/lenses/lens-row.ts';
import type { ApplyForecast } from '../../lab-cluster/index.ts';
import { lensesAt } from '../editor/lenses/code-lens.ts';
import { isSame, rowWithForecast } from '../editor/lenses/forecast-row.ts';
import { leftoverLenses } from '../editor/lenses/leftover-row.ts';
import { hasEarlierRevision } from '../editor/lenses/object-row.ts';
import { LensRequests } from '../editor/lenses/lens-requests.ts';
import { shownRow } from '../editor/lenses/shown-row.ts';
import { shownHealth } from '../kube/cluster-verdicts.ts';
import { withEndpoints } from '../kube/endpoints.ts';
import { keyText, refOf } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import { summarize } from '../kube/summary.ts';
import { assumedLines } from '../kube/verdict-texts.ts';
import type { Subscription } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import { lastParts, titleOf, valuesText } from './file-names.ts';
import { dependsOn, type OpenSources } from './open-sources.ts';
import type { Plan } from './plan.ts';
import type { Releases } from './releases.ts';
import { isFolder } from '../editor/workspace-files.ts';
import { pathOf, unsavedTexts, withProject } from './uris.ts';
import { namesOf, objectsOf } from '../../lab-cluster/clients/kubectl/manifest-names.ts';
import type { App } from '../app.ts';
import { SourceForecasts } from './source-forecasts.ts';
import type { Membership } from './source-protocol.ts';

/** As for the CodeLenses of manifests. */
const refreshMs = 500;

export class SourceLenses implements vscode.CodeLensProvider, vscode.Disposable {
  readonly #app: App;
  readonly #open: OpenSources;
  readonly #releases: Releases;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #requests: LensRequests;
  readonly #refresh = throttle(refreshMs, () => this.#announce());
  /** The CodeLenses that VS Code has, without their forecast, as JSON. */
  readonly #given = new WeakMap<vscode.TextDocument, string>();
  /** The objects of each overlay when it last had no error. */
  readonly #lastObjects = new Map<string, readonly ManifestNames[]>();
  readonly #held = new Map<string, Subscription>();
  /** The objects that an overlay has lost. Their changes decide whether their deletion is offered. */
  readonly #removed = new Set<string>();
  readonly #forecasts: SourceForecasts;
  #isStale = false;
  readonly #subscriptions: vscode.Disposable;

  readonly onDidChangeCodeLenses = this.#changed.event;

  constructor(app: App, open: OpenSources, releases: Releases) {
    [this.#app, this.#open, this.#releases] = [app, open, releases];
    this.#requests = new LensRequests(
      () => this.#visible().map(({ uri }) => String(uri)),
      () => this.#changed.fire(),
      app.lensAnswers,
    );
    const { store, verdicts, secrecy } = app;
    const follow = (): void => {
      if (this.#held.size > 0) this.#refresh();
    };
    const compareAgain = (): void => {
      this.#isStale = true;
      this.#refresh();
    };
    this.#forecasts = new SourceForecasts(app, open, compareAgain);
    this.#subscriptions = vscode.Disposable.from(
      this.#forecasts,
      app.leftovers.onChange(compareAgain),
      // Nothing watches the folder of a lesson.
      app.terminals.onLine(compareAgain),
      open.onFileChange(
        (path) => releases.isKnown && open.checked.some(({ check }) => dependsOn(check, path)) && compareAgain(),
      ),
      store.onChange(
        (changes) =>
          changes.some(({ plural, object }) => this.#removed.has(refText(refOf(plural, object)))) && compareAgain(),
      ),
      this.#refresh,
      this.#requests,
      this.#changed,
      open.onCheck(() => (open.documents.length === 0 ? this.#letGo() : this.#announce())),
      releases.onChange(() => !releases.isKnown && this.#letGo()),
      store.onChange(follow),
      store.onListed((plural) => this.#held.has(plural) && compareAgain()),
      verdicts.onChange(follow),
      secrecy.onChange(this.#refresh),
      vscode.languages.registerCodeLensProvider(fileSelector(), this),
    );
  }

  provideCodeLenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    this.#requests.noteRequest(String(document.uri));
    return this.#requests.protect(this.#lensesOf(document));
  }

  async #lensesOf(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    const member = this.#memberOf(document);
    const plan = member && this.#releases.isKnown ? this.#open.planOf(member) : undefined;
    const forecast = await this.#forecasts.of(document, plan);
    const refs = document.isClosed ? [] : (forecast?.objects.flatMap(({ ref }) => ref ?? []) ?? []);
    for (const { plural } of refs) this.#hold(plural);
    const offer = plan && forecast ? await this.#leftoversOf(plan, forecast) : [];
    this.#given.set(document, JSON.stringify(this.#rowOf(document)));
    return [...lensesAt(0, this.#rowOf(document, forecast)), ...lensesAt(Math.min(1, document.lineCount - 1), offer)];
  }

  dispose(): void {
    this.#letGo();
    this.#subscriptions.dispose();
  }

  #visible(): readonly vscode.TextDocument[] {
    return vscode.window.visibleTextEditors
      .map(({ document }) => document)
      .filter((document) => this.#memberOf(document) !== undefined);
  }

  #memberOf(document: vscode.TextDocument): Membership | undefined {
    return hasPath(document.uri) ? this.#open.memberOf(document) : undefined;
  }

  /** Each announcement delays the CodeLenses of all editors, so there is none without a change. */
  #announce(): void {
    const isChanged = (document: vscode.TextDocument): boolean =>
      this.#given.get(document) !== JSON.stringify(this.#rowOf(document));
    if (this.#isStale ? this.#open.documents.length > 0 : this.#visible().some(isChanged)) this.#requests.announce();
    this.#isStale = false;
  }

  #letGo(): void {
    for (const held of this.#held.values()) held.dispose();
    this.#held.clear();
    this.#removed.clear();
  }

  #hold(plural: string): void {
    if (!this.#held.has(plural)) this.#held.set(plural, this.#app.store.hold(plural));
  }

  /** helm deletes such objects itself. */
  async #leftoversOf(plan: Plan, { objects, failure }: ApplyForecast): Promise<readonly vscode.Command[]> {
    const { leftovers } = this.#app;
    const { type, path } = plan.target.source;
    const hasErrors = this.#open.checkOf(plan)?.problems.some(({ severity }) => severity === 'error') !== false;
    if (type === 'chart' || failure !== undefined || hasErrors || objects.some(({ ref }) => ref === undefined))
      return [];
    const source = String(host.uriOf(path));
    leftovers.note(source, objects);
    const found = leftovers.find(
      source,
      objects.map(({ names }) => names),
      (ref) => {
        this.#hold(ref.plural);
        this.#removed.add(refText(ref));
      },
    );
    if (found.length === 0) return [];
    const others = await Promise.all(
      leftovers.sharers(source, found).map((uri) => this.#namesIn(vscode.Uri.parse(uri)).catch(() => [])),
    );
    return leftoverLenses(source, leftovers.without(found, others.flat()));
  }

  /** The objects that an overlay or a plain file describes now. */
  async #namesIn(uri: vscode.Uri): Promise<readonly ManifestNames[]> {
    const { reader, namespaces } = this.#app;
    if (hasPath(uri) && (await isFolder(uri))) {
      const target = withProject({ source: { type: 'overlay', path: pathOf(uri) }, namespace: namespaces.of(uri) });
      return (await reader.call('checkSource', { target, unsaved: unsavedTexts() })).objects;
    }
    const text = (await vscode.workspace.openTextDocument(uri)).getText();
    return objectsOf((await reader.call('objects', { text, source: uri.path })).objects).map(namesOf);
  }

  #rowOf(document: vscode.TextDocument, forecast?: ApplyForecast): readonly vscode.Command[] {
    const member = this.#memberOf(document);
    if (member === undefined) return [];
    const plan = this.#open.planOf(member);
    const refs = this.#releases.isKnown ? this.#refsOf(plan) : [];
    const present = refs.filter((ref) => this.#app.store.get(ref.plural, keyText(ref)) !== undefined);
    const why = this.#why(present);
    const isOpen = plan.open === 'release' || plan.open === 'overlay';
    // A base may run under the names that an overlay gives it.
    const hasState = this.#releases.isKnown && (plan.open !== 'overlay' || present.length > 0);
    const state = hasState ? this.#state(plan, refs, present) : undefined;
    const undo = plan.installed !== undefined ? [] : this.#undo(present);
    const { apply, diff, preview, remove } = actionsOf(plan, document.uri);
    const isApplied = plan.installed !== undefined || present.length > 0;
    // Until the user has chosen a release or an overlay, any of them may be in the cluster.
    const mayExist = isApplied || (this.#releases.isKnown && isOpen);
    const menu = [
      ...why,
      ...undo,
      preview,
      diff,
      ...choicesOf(member, plan, document.uri),
      rehearseAction(document.uri),
      ...(mayExist ? [remove] : []),
    ];
    const usual = isApplied ? diff : preview;
    const subject = upperFirst(titleOf(plan.target));
    const row = { subject, apply, state, suggested: why[0] ?? (isSame(forecast) ? undefined : usual), menu };
    // Apply first supplies what the repository lacks, and that may prevent a rejection.
    const maySupply =
      this.#open.checkOf(plan)?.leftOut.length !== 0 &&
      forecast?.objects.some(({ rejection, stored }) => rejection && !stored);
    const whole = rowWithForecast(row, forecast, { diff, hasOtherValues: hasOtherValues(plan) });
    return lensesOfRow(shownRow(this.#app, isOpen || maySupply === true ? withoutEffects(whole) : whole));
  }

  #undo(present: readonly ObjectRef[]): readonly Action[] {
    return present.flatMap((ref) => {
      const object = this.#app.store.get(ref.plural, keyText(ref));
      const [problem] = this.#app.verdicts.problemsOf(refText(ref));
      const isBroken = this.#app.verdicts.brokenState(refText(ref)) !== undefined;
      return (object && hasEarlierRevision(object) && isBroken && undoAction(ref, problem)) || [];
    });
  }

  #refsOf(plan: Plan): readonly ObjectRef[] {
    const { source, namespace } = plan.target;
    const check = this.#open.checkOf(plan);
    if (source.type === 'overlay' && check !== undefined && check.failure === undefined)
      this.#lastObjects.set(source.path, check.objects);
    const objects = (source.type === 'chart' ? plan.installed?.objects : this.#lastObjects.get(source.path)) ?? [];
    const refs = objects.flatMap((names) => refOfManifest(names, namespace) ?? []);
    for (const plural of refs.length === 0
      ? []
      : ['pods', 'replicasets', ...refs.flatMap((ref) => withEndpoints(ref.plural))])
      this.#hold(plural);
    return refs;
  }

  /** It leads to a root cause, if one is among the objects. */
  #why(present: readonly ObjectRef[]): readonly Action[] {
    const broken = present.flatMap((ref) =>
      this.#app.verdicts.problemsOf(refText(ref)).map((problem) => ({ ref, problem })),
    );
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
      return { mark: 'absent', text: isChart ? 'not installed' : 'not in the cluster' };
    const healths = present.map((ref) => this.#healthOf(ref));
    const isWhole = present.length === refs.length;
    const assumptions = present.flatMap((ref) => verdicts.assumptionOf(refText(ref)) ?? []);
    const assumed = [...assumptions.flatMap(assumedLines), ...(this.#open.checkOf(plan)?.leftOut ?? [])];
    const isBad = healths.includes('bad') || installed?.status === 'failed';
    const isBusy = healths.includes('busy') || installed?.status.startsWith('pending') === true;
    const marks = [
      isBad && 'failing',
      isBusy && 'starting',
      !isWhole && 'absent',
      assumed.length > 0 && 'assumed',
    ] as const;
    const mark = marks.find((each) => each !== false) ?? 'ready';
    const parts = [
      ...(installed === undefined
        ? []
        : [`revision ${installed.revision} ${installed.status}${hasOtherValues(plan) ? ' with other values' : ''}`]),
      ...(isWhole && isChart
        ? []
        : [`${isWhole ? '' : `${present.length} of `}${counted(refs.length, 'object')} in the cluster`]),
      ...(healths.includes('bad') ? ['failing'] : []),
    ];
    const tooltip = mark === 'assumed' ? assumed.join('\n') : 'Open the cluster view';
    return {
      mark,
      isProblem: isBad,
      text: parts.join(', '),
      gist: parts.at(-1) ?? '',
      command: 'kubelab.openClusterView',
      tooltip,
    };
  }
}

function hasOtherValues({ target: { source }, installed }: Plan): boolean {
  const planned = source.type === 'chart' ? source.valueFiles : [];
  return (
    installed !== undefined && (installed.otherKeys.length > 0 || String(installed.valueFiles) !== String(planned))
  );
}

function actionsOf(
  { target, installed, open }: Plan,
  uri: vscode.Uri,
): Record<'apply' | 'diff' | 'preview' | 'remove', Action> {
  const { source, namespace } = target;
  const isChart = source.type === 'chart';
  const verb = isChart ? (installed === undefined ? 'Install' : 'Upgrade') : 'Apply';
  const whole = `${verb} ${open === 'overlay' ? 'an overlay…' : open === 'release' ? 'a release…' : titleOf(target)}`;
  const how = isChart && open === undefined ? ` in namespace ${namespace} with ${valuesText(source)}` : '';
  const removal = isChart
    ? 'Uninstall the release (helm uninstall)'
    : 'Remove its objects from the cluster (kubectl delete -k)';
  return {
    apply: {
      ...createAction(
        'play',
        verb,
        'applySource',
        `${whole}${how} (${isChart ? 'helm upgrade --install' : 'kubectl apply -k'})`,
        uri,
      ),
      detail: whole.slice(verb.length),
    },
    diff: createAction('diff', 'Diff', 'diffSource', `Show what ${verb} would change`, uri),
    preview: createAction('eye', 'Preview YAML', 'previewSource', 'Show the rendered objects beside this file', uri),
    remove: createAction('trash', 'Delete Applied Objects', 'deleteSource', removal, uri),
  };
}

function choicesOf(
  { options, home }: Membership,
  { target, installed, open }: Plan,
  uri: vscode.Uri,
): readonly Action[] {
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
