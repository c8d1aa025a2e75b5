// The explorer in the side bar: converts the rows of `TreeModel` for VS Code, and refreshes them a few times a second
// at most.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import { withPageLabels } from '../../lab-cluster/base/text/manual-reference.ts';
import { STATES } from '../../lab-cluster/pictures/legend/states.ts';
import { vscode } from '../vscode.ts';
import type { Why } from '../../lab-cluster/index.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ClusterVerdicts } from '../kube/cluster-verdicts.ts';
import type { KindNotes } from '../kube/kind-notes.ts';
import type { CurrentNamespace } from '../kube/current-namespace.ts';
import type { LiveStore } from '../kube/live-store.ts';
import { refOf } from '../kube/owners.ts';
import { customPlurals } from '../kube/resources.ts';
import { shownState } from '../kube/summary.ts';
import type { Subscription } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { ServiceAddresses } from '../lab/service-addresses.ts';
import { ActiveFaults } from './active-faults.ts';
import { Components } from './components.ts';
import { RefreshQueue } from './refresh-queue.ts';
import { visibleDetails } from './row-wording.ts';
import { watchedByTree } from './tree-groups.ts';
import { TreeModel, treeSource } from './tree-model.ts';
import { controlPlaneId, nodeId, nodesId, objectId, rootId, type TreeNode } from './tree-node.ts';
import { detailsOf } from './tree-rows.ts';
import { untilWindowCloses } from './tree-changes.ts';
import { TreeFolds } from './tree-folds.ts';

const refreshMs = 250;
/** The watches stay open for this time after the view is hidden, because users often return to it soon. */
const lingerMs = 30_000;
/** The first rows appear after this time, even if the cluster has not listed all objects yet. */
const maxWaitMs = 3_000;

const colors = {
  green: 'charts.green',
  blue: 'charts.blue',
  amber: 'charts.yellow',
  red: 'charts.red',
  grey: undefined,
} as const;

/**
 * Says whether the cluster view shows the past. The explorer always shows the present, and then says so in its title.
 */
export interface Picture {
  onPast(listener: (showsPast: boolean) => void): Subscription;
}

interface Sources {
  readonly lab: LabClient;
  readonly namespaces: CurrentNamespace;
  readonly store: LiveStore;
  readonly picture: Picture;
  readonly notes: KindNotes;
  readonly addresses: ServiceAddresses;
  readonly verdicts: ClusterVerdicts;
  readonly memory: vscode.Memento;
}

export interface Explorer extends vscode.Disposable {
  /** Selects the row of an object, if the explorer is visible. The focus stays where it is. */
  reveal(ref: ObjectRef): void;
  /** Fires when the user selects the row of an object. */
  onSelected(listener: (ref: ObjectRef) => void): Subscription;
}

export function createExplorer({
  lab,
  namespaces,
  store,
  picture,
  notes,
  addresses,
  verdicts,
  memory,
}: Sources): Explorer {
  const components = new Components(lab);
  const faults = new ActiveFaults(lab);
  const model = new TreeModel(
    treeSource(
      store,
      () => components.rows,
      (kind) => notes.of(kind),
      (service) => addresses.of(service),
    ),
    () => faults.marks,
    verdicts,
  );
  const provider = new ExplorerProvider(
    model,
    lab,
    new TreeFolds(memory),
    () => untilListed(store),
    (ref) => verdicts.why(refText(ref)),
  );
  const view = vscode.window.createTreeView('kubelab.explorer', { treeDataProvider: provider, showCollapseAll: true });
  const title = view.title ?? '';
  const watching = watchWhileVisible(view, store, [components, faults]);
  const subscriptions = [
    followCluster(model, provider, { lab, namespaces }),
    // Both offers of the welcome view start a cluster.
    view.onDidChangeVisibility(({ visible }) => visible && lab.state === null && lab.expectStart()),
    view.onDidExpandElement(({ element }) => provider.noteFold(element, { isOpen: true })),
    view.onDidCollapseElement(({ element }) => provider.noteFold(element, { isOpen: false })),
    store.onChange((changes) => provider.refresh(model.affected(changes))),
    verdicts.onChange((objects) => provider.refresh(model.affectedByVerdicts(objects))),
    components.onChange(() =>
      provider.refresh(
        new Set([controlPlaneId, nodesId, ...store.list('nodes').map((node) => nodeId(node.metadata.name))]),
      ),
    ),
    faults.onChange(() => {
      provider.refreshAll();
      components.refresh();
    }),
    addresses.onChange(() =>
      provider.refresh(new Set(store.list('services').map((service) => objectId(refOf('services', service))))),
    ),
    picture.onPast((showsPast) => {
      // The title changes without moving any row. The view often switches between past and present while it follows a
      // request.
      view.title = showsPast ? `${title} (now)` : title;
    }),
    lab.onNewCluster(() => {
      provider.refreshAll();
      void notes.load();
    }),
    notes.onLoad(() => provider.refreshAll()),
  ];
  const all = vscode.Disposable.from(view, provider, components, faults, watching, ...subscriptions);
  return { ...selectionOf(view, model, provider), dispose: () => void all.dispose() };
}

/** Gives the model what no watched object has: the version, the date, the traffic and the namespace in use. */
function followCluster(
  model: TreeModel,
  provider: ExplorerProvider,
  { lab, namespaces }: Pick<Sources, 'lab' | 'namespaces'>,
): vscode.Disposable {
  model.namespace = namespaces.name;
  return vscode.Disposable.from(
    namespaces.onChange(() => {
      model.namespace = namespaces.name;
      provider.refresh(new Set([rootId]));
    }),
    lab.onState((state) => {
      if (state === null) return provider.refreshAll();
      if (Math.abs(state.dateMs - model.nowMs) >= 1000) {
        model.nowMs = state.dateMs;
        provider.refreshAges();
      }
      const { trafficTo = [] } = state;
      if (String(trafficTo) !== String(model.trafficTo)) {
        model.trafficTo = trafficTo;
        provider.refresh(new Set([rootId]));
      }
      if (state.kubernetes?.version === model.version) return;
      model.version = state.kubernetes?.version;
      provider.refresh(new Set([controlPlaneId]));
    }),
  );
}

function selectionOf(
  view: vscode.TreeView<string>,
  model: TreeModel,
  provider: ExplorerProvider,
): Omit<Explorer, 'dispose'> {
  /** VS Code reports these selections like those of the user. */
  const revealed = new Set<string>();
  return {
    reveal(ref) {
      // VS Code would open the side bar.
      const id = view.visible ? model.rowOf(ref) : undefined;
      if (id === undefined || view.selection[0] === id) return;
      revealed.add(id);
      // The row may disappear meanwhile.
      provider.keepStill(() => view.reveal(id, { select: true, focus: false })).catch(() => revealed.delete(id));
    },
    onSelected: (listener) =>
      view.onDidChangeSelection(({ selection: [id] }) => {
        const ref = id === undefined || revealed.delete(id) ? undefined : model.row(id)?.ref;
        if (ref !== undefined) listener(ref);
      }),
  };
}

function untilListed(store: LiveStore): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!watchedByTree.every((plural) => store.isListed(plural))) return;
      clearTimeout(timer);
      subscription.dispose();
      resolve();
    };
    const subscription = store.onListed(check);
    const timer = setTimeout(() => {
      subscription.dispose();
      resolve();
    }, maxWaitMs);
    check();
  });
}

function watchWhileVisible(
  view: vscode.TreeView<string>,
  store: LiveStore,
  lists: readonly (Components | ActiveFaults)[],
): vscode.Disposable {
  let held: Subscription | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const hold = (): Subscription => store.hold(...watchedByTree, ...customPlurals());
  const holdAgain = (): void => {
    const before = held;
    held &&= hold();
    before?.dispose();
  };
  const release = (): void => {
    clearTimeout(timer);
    held?.dispose();
    held = undefined;
  };
  const update = (visible: boolean): void => {
    clearTimeout(timer);
    for (const list of lists) list.setVisible(visible);
    if (visible) held ??= hold();
    else timer = setTimeout(release, lingerMs);
  };
  update(view.visible);
  return vscode.Disposable.from(
    view.onDidChangeVisibility((event) => update(event.visible)),
    store.onResources(holdAgain),
    { dispose: release },
  );
}

class ExplorerProvider implements vscode.TreeDataProvider<string> {
  readonly #model: TreeModel;
  readonly #lab: LabClient;
  readonly #folds: TreeFolds;
  readonly #untilListed: () => Promise<void>;
  readonly #why: (ref: ObjectRef) => Promise<Why | undefined>;
  readonly #changed = new vscode.EventEmitter<string[] | undefined>();
  /** The rows that VS Code has requested. Only these need to be refreshed. */
  readonly #shown = new Set<string>();
  /**
   * The rows that have unfolded by themselves. They stay open, because a crashing pod would open and close them again
   * and again.
   */
  readonly #unfolded = new Set<string>();
  /** The ages that the rows of pods show. */
  readonly #ages = new Map<string, { readonly pod: ObjectRef; readonly age: string }>();
  readonly #queue = new RefreshQueue(refreshMs, (ids) => this.#fireChanged(ids));

  constructor(
    model: TreeModel,
    lab: LabClient,
    folds: TreeFolds,
    untilListed: () => Promise<void>,
    why: (ref: ObjectRef) => Promise<Why | undefined>,
  ) {
    this.#model = model;
    this.#why = why;
    this.#folds = folds;
    this.#untilListed = untilListed;
    this.#lab = lab;
  }

  readonly onDidChangeTreeData = untilWindowCloses(() => this.#lab, this.#changed.event);

  /**
   * VS Code loses rows if their parent is refreshed while it first shows them. So the first rows wait for all objects.
   */
  async getChildren(id?: string): Promise<string[]> {
    if (id === undefined && this.#lab.isRunning) await this.#untilListed();
    if (!this.#lab.isRunning) return [];
    this.#queue.listed(id ?? rootId);
    const children = [...this.#model.children(id)];
    this.#shown.add(rootId);
    for (const child of children) {
      const isOpen = this.#folds.isOpen(child);
      if (isOpen && !this.#shown.has(child)) this.#queue.unfolds(child);
      this.#shown.add(child);
      if (!this.#mustUnfold(child)) continue;
      this.#unfolded.add(child);
      if (isOpen !== false) this.#queue.unfolds(child);
    }
    return children;
  }

  getParent(id: string): string | undefined {
    return this.#model.parent(id);
  }

  getTreeItem(id: string): vscode.TreeItem {
    this.#queue.requested(id);
    const row = this.#model.row(id);
    // The object was deleted after VS Code requested the children. The parent is refreshed soon.
    if (row === undefined) return new vscode.TreeItem('…');
    if (row.pod !== undefined && row.ref !== undefined) this.#ages.set(id, { pod: row.ref, age: row.pod.age });
    // To reveal a row, VS Code reads it before its parent lists it, and expects the same id both times.
    if (!this.#shown.has(id) && row.open === 'open') this.#unfolded.add(id);
    const isOpen = this.#folds.isOpen(id) ?? (this.#unfolded.has(id) || row.open === 'open');
    const item = itemOf(
      id,
      row.open === 'none' ? row : { ...row, open: isOpen ? 'open' : 'closed' },
      this.#model.depth(id),
    );
    // VS Code keeps a row closed as long as it knows its id.
    return this.#unfolded.has(id) ? Object.assign(item, { id: `${id} unfolded` }) : item;
  }

  /** VS Code calls this when it shows the tooltip. */
  async resolveTreeItem(item: vscode.TreeItem, id: string): Promise<vscode.TreeItem> {
    const row = this.#model.row(id);
    // The cluster may end meanwhile.
    const answer = row?.ref === undefined ? undefined : await this.#why(row.ref).catch(() => undefined);
    item.tooltip = [
      row === undefined ? '' : tooltipOf(row, item),
      ...(answer !== undefined && hasAdvice(answer)
        ? [answer.text, ...(answer.faults ?? []), withPageLabels(answer.next)]
        : []),
      ...(answer?.summary === undefined || hasAdvice(answer)
        ? []
        : [`It ${answer.summary}.`, ...(answer.details ?? [])]),
    ]
      .filter((line) => line !== '')
      .join('\n');
    return item;
  }

  refresh(ids: ReadonlySet<string>): void {
    for (const id of ids) if (this.#shown.has(id)) this.#queue.add(id);
  }

  noteFold(id: string, { isOpen }: { readonly isOpen: boolean }): void {
    this.#folds.note(id, { isOpen, isUsual: isOpen === this.#unfolded.has(id) });
  }

  refreshAges(): void {
    for (const [id, { pod, age }] of this.#ages) {
      if (this.#model.ageOf(pod) === age) continue;
      this.#ages.delete(id);
      this.#queue.add(id);
    }
  }

  /** VS Code cannot reveal a row if its parent is outdated, or is refreshed meanwhile. It then logs an error. */
  keepStill(reveal: () => PromiseLike<void>): Promise<void> {
    return this.#queue.hold(reveal);
  }

  refreshAll(): void {
    this.#ages.clear();
    this.#forgetDeleted();
    this.#shown.clear();
    this.#queue.clear();
    this.#changed.fire(undefined);
  }

  dispose(): void {
    this.#queue.dispose();
    this.#changed.dispose();
  }

  /** Refreshes the rows that still exist, and returns them. For the others, the parent is refreshed. */
  #fireChanged(ids: readonly string[]): readonly string[] {
    this.#forgetDeleted();
    const present = ids.filter((id) => id === rootId || this.#model.row(id) !== undefined);
    // A row gets its new id when its parent lists it.
    const changed = [...new Set(present.map((id) => (this.#mustUnfold(id) ? (this.#model.parent(id) ?? rootId) : id)))];
    if (changed.includes(rootId)) {
      this.#changed.fire(undefined);
      return [controlPlaneId];
    }
    if (changed.length > 0) this.#changed.fire(changed);
    return changed;
  }

  #mustUnfold(id: string): boolean {
    return !this.#unfolded.has(id) && this.#model.row(id)?.open === 'open';
  }

  #forgetDeleted(): void {
    for (const id of this.#unfolded)
      if (!this.#lab.isRunning || this.#model.row(id) === undefined) this.#unfolded.delete(id);
  }
}

/** A problem, a risk, or a harmless wait. The row's own tooltip has the assumptions. */
function hasAdvice({ isProblem, hasRisk, verdict, next }: Why): boolean {
  return isProblem || hasRisk === true || (verdict === 'works' && next !== '');
}

/** It adds the state that a shortened row leaves out. */
function tooltipOf(row: TreeNode, { description }: vscode.TreeItem): string {
  const clauses = row.description.replace(/^≈ |(?:, )?(?:assumed|failing|waiting)$/g, '').split(', ');
  const isComplete = description === detailsOf(row) || clauses.every((clause) => row.tooltip.includes(clause));
  return isComplete ? row.tooltip : `${row.tooltip}\n${row.description}`.trim();
}

function itemOf(id: string, row: TreeNode, depth: number): vscode.TreeItem {
  const states = {
    none: vscode.TreeItemCollapsibleState.None,
    closed: vscode.TreeItemCollapsibleState.Collapsed,
    open: vscode.TreeItemCollapsibleState.Expanded,
  };
  const item = new vscode.TreeItem(row.label, states[row.open]);
  item.id = id;
  item.description = visibleDetails(row, depth);
  item.contextValue = row.context;
  const state = shownState(row.health, row.state);
  const color = state && colors[STATES[state].colour];
  if (row.icon !== '')
    item.iconPath = new vscode.ThemeIcon(row.icon, color === undefined ? undefined : new vscode.ThemeColor(color));
  // VS Code asks `resolveTreeItem` only for rows without a tooltip.
  if (row.tooltip !== '' && row.ref === undefined) item.tooltip = tooltipOf(row, item);
  item.accessibilityInformation = {
    label: `${row.spoken ?? row.label} ${detailsOf(row).replace(/(?: [\u00b7\u2248])+ /g, ', ')}`.trim(),
  };
  if (row.context === 'events')
    item.command = { command: 'kubelab.showEvents', title: ACTION_NAMES.showEvents, arguments: [id] };
  if (row.ref !== undefined && row.open === 'none') {
    item.command = { command: 'kubelab.openYaml', title: ACTION_NAMES.openYaml, arguments: [id] };
  }
  return item;
}
