// Shows one row of CodeLenses above each manifest, and keeps it up to date. A file with several manifests begins with
// "Apply File".
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import { changedService, withEndpoints } from '../../kube/endpoints.ts';
import { type Change, isBroken } from '../../kube/live-store.ts';
import { keyText, ownersOf, refOf } from '../../kube/owners.ts';
import { isEarlyVersion, type ObjectRef, refText } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { refOfManifest } from '../../kube/resources.ts';
import { summarize } from '../../kube/summary.ts';
import type { LabClient } from '../../lab/lab-client.ts';
import { throttle } from '../../lab/throttle.ts';
import type { Subscription } from '../../lab/emitter.ts';
import type { ManifestOutline } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import { manifestFiles } from '../manifests.ts';
import type { TextForecast } from '../../../lab-cluster/index.ts';
import type { App } from '../../app.ts';
import { manifestText } from '../../commands/targets.ts';
import type { WorkspaceFiles } from '../workspace-files.ts';
import { leftoverLine, leftoversOf } from './file-leftovers.ts';
import { ForecastCache } from './forecast-cache.ts';
import { followLeftovers, leftoverLenses } from './leftover-row.ts';
import { showActions } from './lens-menu.ts';
import { LineMarks } from './line-marks.ts';
import { LensRequests } from './lens-requests.ts';
import { type Action, createAction, lensesOfEdit, lensesOfRow, MORE_COMMAND, type Row } from './lens-row.ts';
import { applyAction, objectRow, type Presence, withPods } from './object-row.ts';
import { shownRow } from './shown-row.ts';
import { adoptNamesakes, followAppliedFiles } from '../../project/applied-files.ts';

/**
 * VS Code requests CodeLenses 250 ms after the last change event, or later if it is busy. More frequent events would
 * delay them forever.
 */
const refreshMs = 500;
/**
 * In files with more manifests, only those that differ have more than Apply, because thousands of them would slow down
 * typing.
 */
const maxStates = 200;

const emptyRow: Row = { subject: '', apply: undefined, state: undefined, suggested: undefined, menu: [] };
const templateRow: Row = {
  ...emptyRow,
  state: {
    mark: 'absent',
    text: 'Helm template outside a chart',
    tooltip: 'A chart has a Chart.yaml beside its templates folder.',
  },
};

export function createCodeLenses(app: App, files: WorkspaceFiles): vscode.Disposable {
  const provider = new LensProvider(app, files);
  app.lensProviders.push(provider);
  return vscode.Disposable.from(
    provider,
    vscode.commands.registerCommand(MORE_COMMAND, showActions),
    vscode.languages.registerCodeLensProvider(manifestFiles(), provider),
  );
}

type Phase = 'none' | 'starting' | 'running';

function phaseOf(lab: LabClient): Phase {
  return lab.isRunning ? 'running' : lab.state?.phase === 'starting' ? 'starting' : 'none';
}

class LensProvider implements vscode.CodeLensProvider {
  readonly #app: App;
  readonly #files: WorkspaceFiles;
  readonly #forecasts: ForecastCache<TextForecast>;
  readonly #marks = new LineMarks();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #requests: LensRequests;
  readonly #refresh = throttle(refreshMs, () => this.#requests.announce());
  readonly #subscriptions: vscode.Disposable[];
  /** A hold on each resource that a CodeLens shows, while a manifest is open. */
  readonly #held = new Map<string, Subscription>();
  /** The objects whose state is shown, such as `deployments/default/web`. */
  #shown = new Set<string>();
  #phase: Phase;
  #trafficTo: readonly string[] | undefined;

  constructor(app: App, files: WorkspaceFiles) {
    const { lab, store, manifests, clusterView: picture, addresses, verdicts } = app;
    this.#app = app;
    this.#files = files;
    this.#requests = new LensRequests(
      () =>
        vscode.window.visibleTextEditors
          .filter(({ document }) => vscode.languages.match(manifestFiles(), document) > 0)
          .map(({ document }) => document.uri.toString()),
      () => this.#changed.fire(),
      app.lensAnswers,
    );
    this.#forecasts = new ForecastCache(app, this.#refresh);
    this.#phase = phaseOf(lab);
    this.#subscriptions = [
      this.#forecasts,
      this.#marks,
      followLeftovers(app),
      followAppliedFiles(app),
      app.leftovers.onChange(() => this.#requests.announce()),
      files.onChangeOnDisk(() => this.#shown.size > 0 && this.#refresh()),
      manifests.onDidRead(() => this.#requests.announce()),
      manifests.onDidClose(() => this.#forgetClosed()),
      vscode.Disposable.from(store.onChange((changes) => this.#note(changes))),
      vscode.Disposable.from(store.onListed((plural) => this.#held.has(plural) && this.#requests.announce())),
      vscode.Disposable.from(store.onResources(() => this.#refresh())),
      vscode.Disposable.from(lab.onState(() => this.#notePhase())),
      vscode.Disposable.from(lab.onState((state) => this.#noteTraffic(state?.trafficTo))),
      vscode.Disposable.from(addresses.onChange(() => this.#refresh())),
      vscode.Disposable.from(verdicts.onChange((objects) => this.#noteVerdicts(objects))),
      vscode.Disposable.from(app.secrecy.onChange(() => this.#requests.announce())),
      vscode.Disposable.from(picture.panel.onLoad(this.#refresh), picture.panel.onLeave(this.#refresh)),
      vscode.Disposable.from(picture.shown.onPast(() => this.#requests.announce())),
    ];
  }

  readonly onDidChangeCodeLenses = this.#changed.event;

  /**
   * Returns complete CodeLenses with their commands. If commands are added later by `resolveCodeLens`, VS Code loses
   * them.
   */
  async provideCodeLenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    const { uri, version } = document;
    this.#requests.noteRequest(uri.toString());
    // The files of charts and overlays have other CodeLenses.
    const isClaimed = this.#app.sources.claims(document);
    const reading = isClaimed ? undefined : this.#app.manifests.of(document);
    if (isClaimed || this.#phase !== 'running') this.#marks.set(document, []);
    if (reading === undefined) return [];
    if (this.#phase !== 'running') return this.#lensesOf(document, reading.documents, []);
    const forecasts = await this.#forecastsOf(document, reading.documents);
    const compared = { document, reading, forecasts };
    const left = await leftoversOf(this.#app, this.#files, compared, (ref) => this.#watch(ref, [ref.plural]));
    if (document.version !== version) return this.provideCodeLenses(document);
    const marked = reading.documents.flatMap(({ start }, index) =>
      (forecasts[index]?.lines ?? []).map(([first, last]) => {
        const { line } = document.positionAt(start);
        return [line + first, line + last] as const;
      }),
    );
    this.#marks.set(document, marked);
    const offer = left.length === 0 ? [] : lensesAt(leftoverLine(compared, left), leftoverLenses(String(uri), left));
    return [...this.#lensesOf(document, reading.documents, forecasts), ...offer];
  }

  dispose(): void {
    this.#refresh.dispose();
    this.#requests.dispose();
    for (const held of this.#held.values()) held.dispose();
    vscode.Disposable.from(...this.#subscriptions, this.#changed).dispose();
  }

  async #forecastsOf(
    document: vscode.TextDocument,
    outlines: readonly ManifestOutline[],
  ): Promise<readonly (TextForecast | undefined)[]> {
    const { lab, store, namespaces } = this.#app;
    const namespace = namespaces.of(document.uri);
    void adoptNamesakes(this.#app, document);
    const text = outlines.length === 0 ? '' : document.getText();
    const asked = outlines.filter((outline) => {
      const ref = outline.isTemplate ? undefined : refOfManifest(outline, namespace);
      if (ref === undefined) return outline.items > 0 || (!outline.isTemplate && isEarlyVersion(outline.apiVersion));
      this.#watch(ref, [ref.plural]);
      return outlines.length <= maxStates || store.get(ref.plural, keyText(ref)) !== undefined;
    });
    const keys = asked.map((outline) => manifestText(text, outline));
    const found = await this.#forecasts.of(document, keys, (texts) => lab.call('forecastTexts', { texts, namespace }));
    for (const { ref, fields } of document.isClosed ? [] : found.flatMap((forecast) => forecast?.objects ?? []))
      if (ref !== undefined) this.#watch(ref, fields.length > 0 ? [ref.plural, 'pods'] : [ref.plural]);
    const byOutline = new Map(
      asked.map((outline, index) => [outline, this.#app.leftovers.withHistory(String(document.uri), found[index])]),
    );
    return outlines.map((outline) => byOutline.get(outline));
  }

  #lensesOf(
    document: vscode.TextDocument,
    outlines: readonly ManifestOutline[],
    forecasts: readonly (TextForecast | undefined)[],
  ): vscode.CodeLens[] {
    const { uri } = document;
    const showsPast = this.#app.clusterView.shown.isPast;
    const trafficTo = this.#trafficTo;
    const context = {
      uri,
      trafficTo,
      showsPast,
      hasVerdicts: this.#app.verdicts.hasVerdicts,
      canOpenPorts: host.hasPorts && vscode.workspace.isTrusted,
    };
    // Each use reads the settings.
    const [namespace, current] = [this.#app.namespaces.of(uri), this.#app.namespace];
    const placed = (row: Row, outline: ManifestOutline): Row => {
      const isElsewhere =
        namespace !== current && !outline.namespace && refOfManifest(outline, namespace)?.namespace !== undefined;
      return isElsewhere ? inOtherNamespace(row, uri, { namespace, current }) : row;
    };
    let states = 0;
    const rowOf = (outline: ManifestOutline, forecast: TextForecast | undefined): Row => {
      if (outline.isTemplate) return templateRow;
      const hasState =
        outlines.length <= maxStates ||
        (forecast?.objects.some(({ relation }) => relation !== 'same') && states++ < maxStates);
      return hasState
        ? placed(objectRow(outline, this.#presenceOf(outline, namespace), context, forecast), outline)
        : { ...emptyRow, apply: applyAction(outline, uri) };
    };
    // "Apply File" is on the first line, so that a long comment at the top does not hide it.
    const ofFile = outlines.length > 1 &&
      !outlines.some(({ isTemplate }) => isTemplate) && { applyFile: applyFileAction(uri, outlines) };
    const own = outlines.map(
      (outline, index) => [document.positionAt(outline.start).line, rowOf(outline, forecasts[index])] as const,
    );
    const view = { isViewVisible: this.#app.clusterView.isVisible };
    return [...new Map([[0, emptyRow], ...own])].flatMap(([line, whole]) => {
      const row = shownRow(this.#app, line === 0 ? { ...whole, ...ofFile } : whole);
      return lensesAt(line, row.edit === undefined ? lensesOfRow(row) : lensesOfEdit(row, view));
    });
  }

  #presenceOf(outline: ManifestOutline, namespace: string): Presence {
    if (this.#phase === 'none') return 'none';
    const ref = refOfManifest(outline, namespace);
    if (ref === undefined) return outline.items > 0 ? 'unknown' : 'none';
    if (this.#phase === 'starting') return 'starting';
    this.#watch(
      ref,
      withPods.has(ref.plural) ? [ref.plural, 'replicasets', 'pods', 'events'] : withEndpoints(ref.plural),
    );
    // Until the objects are listed, it is not known whether this one exists.
    if (!withEndpoints(ref.plural).every((plural) => this.#app.store.isListed(plural))) return 'loading';
    const object = this.#app.store.get(ref.plural, keyText(ref));
    if (object === undefined) return 'absent';
    return {
      ref,
      object,
      ...this.#app.store.surroundingsOf(object),
      localAddresses: this.#app.addresses.of(keyText(ref)),
      problem: this.#app.verdicts.problemsOf(refText(ref))[0],
      assumption: this.#app.verdicts.assumptionOf(refText(ref)),
    };
  }

  #watch(ref: ObjectRef, needed: readonly string[]): void {
    this.#shown.add(refText(ref));
    for (const plural of needed) if (!this.#held.has(plural)) this.#held.set(plural, this.#app.store.hold(plural));
  }

  /** Updates the CodeLenses without a delay, because they would show the state of a cluster that has ended. */
  #notePhase(): void {
    const phase = phaseOf(this.#app.lab);
    if (phase === this.#phase) return;
    this.#phase = phase;
    this.#requests.announce();
  }

  #noteTraffic(trafficTo: readonly string[] | undefined): void {
    if (String(trafficTo) === String(this.#trafficTo)) return;
    this.#trafficTo = trafficTo;
    this.#refresh();
  }

  #noteVerdicts(objects: ReadonlySet<string>): void {
    if ([...objects].some((object) => this.#shown.has(object))) this.#refresh();
  }

  #note(changes: readonly Change[]): void {
    const touched = changes.some((change) => {
      const { plural, object, previous, type } = change;
      if (plural === 'pods' && this.#breaksOwner(change)) return true;
      const service = changedService(change);
      if (service !== undefined && this.#shown.has(refText(service))) return true;
      if (!this.#shown.has(refText(refOf(plural, object)))) return false;
      return (
        type !== 'changed' ||
        previous === undefined ||
        JSON.stringify(summarize(previous)) !== JSON.stringify(summarize(object))
      );
    });
    if (touched) this.#refresh();
  }

  /** Whether the change breaks or repairs a workload that a lens shows. */
  #breaksOwner({ object, previous, type }: Change): boolean {
    const wasBroken = previous !== undefined && isBroken(previous);
    const isBrokenNow = type !== 'deleted' && isBroken(object);
    return (
      wasBroken !== isBrokenNow && ownersOf(object, this.#app.store).some((owner) => this.#shown.has(refText(owner)))
    );
  }

  /** Ends the watches for the CodeLenses when no manifest is open any more. */
  #forgetClosed(): void {
    this.#shown = new Set();
    const open = vscode.workspace.textDocuments.some(
      (document) => (this.#app.manifests.of(document)?.documents.length ?? 0) > 0,
    );
    if (open) {
      this.#refresh();
      return;
    }
    for (const held of this.#held.values()) held.dispose();
    this.#held.clear();
  }
}

/** Apply says where it goes, and the menu has the way to a second copy. */
function inOtherNamespace(
  row: Row,
  uri: vscode.Uri,
  { namespace, current }: Readonly<Record<'namespace' | 'current', string>>,
): Row {
  const tooltip = `Its objects in ${namespace} stay as they are`;
  return {
    ...row,
    apply: row.apply && { ...row.apply, detail: ` in ${namespace}` },
    menu: [...row.menu, createAction('copy', `Apply File in ${current}`, 'applyFile', tooltip, uri, current)],
  };
}

function applyFileAction(uri: vscode.Uri, outlines: readonly ManifestOutline[]): Action {
  const objects = outlines.reduce((sum, { items }) => sum + Math.max(1, items), 0);
  const tooltip = 'Send the whole file to the API server (kubectl apply -f)';
  return { ...createAction('run-all', 'Apply File', 'applyFile', tooltip, uri), detail: ` (${objects} objects)` };
}

export function lensesAt(line: number, row: readonly vscode.Command[]): vscode.CodeLens[] {
  return row.map((command) => new vscode.CodeLens(new vscode.Range(line, 0, line, 0), command));
}
