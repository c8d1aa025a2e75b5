// Computes the rows of the explorer and their children from the watched objects, and which rows a change affects. Pure.
import type { ComponentRow, FaultMark, KubeObject } from '../../lab-cluster/index.ts';
import { shownHealth, type VerdictSource } from '../kube/cluster-verdicts.ts';
import { changedService, slicesPlural } from '../kube/endpoints.ts';
import { type Change, isBroken, type LiveStore } from '../kube/live-store.ts';
import { keyText, ownerOf, ownersOf, refOf } from '../kube/owners.ts';
import { type ObjectRef, parseRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { Node, Pod, Workload } from '../kube/shapes.ts';
import { type Surroundings, summarize } from '../kube/summary.ts';
import {
  clusterWidePlurals,
  folders,
  type Group,
  groupOf,
  isFolderGroup,
  mainGroups,
  pluralsIn,
} from './tree-groups.ts';
import {
  clusterWideId,
  componentId,
  controlPlaneId,
  faultId,
  faultsId,
  groupId,
  kindId,
  moreId,
  namespaceId,
  nodeId,
  nodesId,
  objectId,
  parseNodeId,
  rootId,
  type TreeNode,
} from './tree-node.ts';
import {
  clusterWideRow,
  componentRow,
  controlPlaneRow,
  isInstance,
  faultRow,
  faultsRow,
  groupRow,
  kindRow,
  markedAsAssumed,
  moreRow,
  namespaceRow,
  nodeRow,
  nodesRow,
  objectRow,
  podRow,
  roughAge,
  withFaults,
  withProblemCount,
  withVerdict,
} from './tree-rows.ts';
import { addOnsAmong } from '../../lab-cluster/manifests/application/diagram/namespaces.ts';
import { actionStateOf } from '../kube/action-state.ts';
import { defaultName, isCustomised } from './default-objects.ts';

/** A row shows at most this many children, and then a row with the number of the others. */
const maxChildren = 300;
/** Only the cluster uses these. They get a row when the user works in them. */
const QUIET_NAMESPACES = new Set(['kube-node-lease', 'kube-public']);

export interface TreeSource {
  get(plural: string, key: string): KubeObject | undefined;
  list(plural: string): readonly KubeObject[];
  inNamespace(plural: string, namespace: string): readonly KubeObject[];
  countInNamespace(plural: string, namespace: string): number;
  /** Objects that have no owner with a row in the explorer. */
  unowned(plural: string, namespace: string): readonly KubeObject[];
  countUnowned(plural: string, namespace: string): number;
  ownedBy(plural: string, uid: string): readonly KubeObject[];
  surroundingsOf(object: KubeObject): Surroundings;
  onNode(node: string): readonly KubeObject[];
  readonly components: readonly ComponentRow[];
  /** What the cluster does not simulate of a kind. */
  note(kind: string): string;
  /** Where a Service is on this computer. `key` is `namespace/name`. */
  localAddresses(key: string): readonly string[];
}

/** Combines the watched objects, the processes and the notes on kinds. */
export function treeSource(
  store: LiveStore,
  components: () => readonly ComponentRow[],
  note: (kind: string) => string = () => '',
  localAddresses: (key: string) => readonly string[] = () => [],
): TreeSource {
  return {
    get: (plural, key) => store.get(plural, key),
    list: (plural) => store.list(plural),
    inNamespace: (plural, namespace) => store.inNamespace(plural, namespace),
    countInNamespace: (plural, namespace) => store.countInNamespace(plural, namespace),
    unowned: (plural, namespace) => store.unowned(plural, namespace),
    countUnowned: (plural, namespace) => store.countUnowned(plural, namespace),
    ownedBy: (plural, uid) => store.ownedBy(plural, uid),
    surroundingsOf: (object) => store.surroundingsOf(object),
    onNode: (node) => store.onNode(node),
    note,
    localAddresses,
    get components() {
      return components();
    },
  };
}

const noVerdicts: VerdictSource = {
  hasVerdicts: false,
  problems: [],
  problemsOf: () => [],
  brokenState: () => undefined,
  assumptionOf: () => undefined,
};

export class TreeModel {
  /** That of the API server. */
  version: string | undefined;
  /** The date in the cluster. */
  nowMs = 0;
  /** That of manifests that name none. */
  namespace = 'default';
  /** The objects that get steady traffic. */
  trafficTo: readonly string[] = [];
  /** The top rows after the last change. The first object of a namespace moves it up. */
  #lastTop = '';
  readonly #verdicts: VerdictSource;
  readonly #source: TreeSource;
  readonly #faults: () => readonly FaultMark[];

  constructor(source: TreeSource, faults: () => readonly FaultMark[] = () => [], verdicts = noVerdicts) {
    this.#verdicts = verdicts;
    this.#faults = faults;
    this.#source = source;
  }

  /** The ids of the rows below `id`. Without `id`, those of the top rows. */
  children(id?: string): readonly string[] {
    if (id === undefined) return this.#topRows();
    const node = parseNodeId(id);
    switch (node?.type) {
      case 'section':
        return this.#section(node.section);
      case 'node':
        return this.#ofNode(node.name);
      case 'namespace':
        return [
          ...mainGroups.flatMap((group) => this.#ofGroup(node.name, group).slice(0, maxChildren)),
          ...(this.#hiddenBelow(id) > 0 ? [moreId(id)] : []),
          ...folders
            .filter((folder) => this.#sizeOfGroup(node.name, folder) > 0)
            .map((folder) => groupId(node.name, folder)),
        ];
      case 'kind':
        return limited(id, this.#ofKind(node.plural));
      case 'group':
        return limited(id, this.#ofGroup(node.namespace, node.group));
      case 'object':
        return limited(id, this.#ofObject(node.ref));
      default:
        return [];
    }
  }

  row(id: string): TreeNode | undefined {
    const node = parseNodeId(id);
    switch (node?.type) {
      case 'section':
        return this.#sectionRow(node.section);
      case 'fault':
        return this.#faults()
          .filter((fault) => faultId(fault.id) === id)
          .map(faultRow)[0];
      case 'component':
        return this.#componentRow(node.name);
      case 'node':
        return this.#nodeRow(node.name);
      case 'namespace':
        return this.#namespaceRow(node.name);
      case 'kind':
        return this.#counted(
          kindRow(node.plural, this.#source.list(node.plural).length),
          ({ plural }) => plural === node.plural,
        );
      case 'group':
        return this.#counted(
          groupRow(node.group, this.#sizeOfGroup(node.namespace, node.group)),
          ({ plural, namespace }) => namespace === node.namespace && groupOf(plural, namespace) === node.group,
        );
      case 'object':
        return this.#judged(this.#objectRow(node.ref, node.below), node.ref);
      case 'more':
        return moreRow(this.#hiddenBelow(node.below));
      default:
        return undefined;
    }
  }

  /** The row above `id`. A pod has two rows, and each has its own parent. */
  parent(id: string): string | undefined {
    const node = parseNodeId(id);
    if (node?.type === 'node') return nodesId;
    if (node?.type === 'kind') return clusterWideId;
    if (node?.type === 'group') return namespaceId(node.namespace);
    if (node?.type !== 'object') return undefined;
    if (node.below !== '') return nodeId(node.below);
    const { plural, namespace = '' } = node.ref;
    const group = groupOf(plural, namespace);
    if (group === undefined) return kindId(plural);
    const object = group === 'workloads' ? this.#source.get(plural, keyText(node.ref)) : undefined;
    const owner = object && ownerOf(object);
    if (owner !== undefined) return objectId(this.#flatDeploymentOf(owner) ?? owner);
    return isFolderGroup(group) ? groupId(namespace, group) : namespaceId(namespace);
  }

  /** The age that the row of a pod shows. Undefined if the pod is gone. */
  ageOf(pod: ObjectRef): string | undefined {
    const object = this.#source.get('pods', keyText(pod));
    return object && roughAge(object, this.nowMs);
  }

  /** The number of rows above `id`. */
  depth(id: string): number {
    // Objects may own each other.
    const path = new Set([id]);
    for (const each of path) path.add(this.parent(each) ?? id);
    const node = parseNodeId(id);
    if (node?.type === 'component') return this.#controlPlane().some(({ name }) => name === node.name) ? 1 : 2;
    return node?.type === 'fault' ? 1 : path.size - 1;
  }

  /** The row of an object. Undefined if the explorer does not show it. */
  rowOf(ref: ObjectRef): string | undefined {
    const own =
      ref.plural === 'nodes' ? nodeId(ref.name) : ref.plural === 'namespaces' ? namespaceId(ref.name) : objectId(ref);
    // Objects may own each other.
    const path = new Set([own]);
    for (const id of path) {
      const parent = this.parent(id);
      if (!this.children(parent).includes(id)) return undefined;
      if (parent === undefined) return own;
      path.add(parent);
    }
    return undefined;
  }

  /** Returns the rows to refresh: those of changed objects, and the parents of added and deleted ones. */
  affected(changes: readonly Change[]): ReadonlySet<string> {
    const ids = new Set<string>();
    for (const change of changes) {
      const service = changedService(change);
      if (service !== undefined) ids.add(objectId(service));
      if (change.plural === slicesPlural) continue;
      if (change.plural === 'serviceaccounts') ids.add(namespaceId(change.object.metadata.namespace ?? ''));
      if (change.type === 'changed') this.#addChanged(change.object, change.previous, change.plural, ids);
      else for (const parent of this.#parents(change.plural, change.object)) ids.add(parent);
    }
    if (changes.some(({ type, plural }) => type !== 'changed' && plural !== 'events')) {
      const top = this.#topRows().join();
      if (top !== this.#lastTop) ids.add(rootId);
      this.#lastTop = top;
    }
    return ids;
  }

  /**
   * Returns the rows to refresh after the verdicts of these objects have changed. VS Code also refreshes the rows below
   * them.
   */
  affectedByVerdicts(objects: ReadonlySet<string>): ReadonlySet<string> {
    const namespaces = [...objects]
      .map((object) => parseRef(object))
      .flatMap((ref) => (ref?.plural === 'namespaces' ? [undefined, ref.name] : [ref?.namespace]));
    return new Set([nodesId, ...namespaces.map((name) => (name === undefined ? clusterWideId : namespaceId(name)))]);
  }

  #counted(row: TreeNode, isBelow: (ref: ObjectRef) => boolean): TreeNode {
    const refs = this.#verdicts.problems.flatMap(({ object }) => parseRef(object) ?? []);
    return withProblemCount(row, refs.filter(isBelow).length);
  }

  /** Pods and ReplicaSets have the assumptions of their workload. Only its row is marked; theirs have the tooltip. */
  #judged(row: TreeNode | undefined, ref: ObjectRef): TreeNode | undefined {
    const object = this.#source.get(ref.plural, keyText(ref));
    if (row === undefined || object === undefined) return row;
    const owners = ownersOf(object, this.#source);
    const assumptions = [ref, ...owners].flatMap((each) => this.#verdicts.assumptionOf(refText(each)) ?? []);
    const problems = this.#verdicts.problemsOf(refText(ref));
    const state = this.#verdicts.brokenState(refText(ref));
    const health = shownHealth(row.health, state !== undefined, this.#verdicts);
    const judged = {
      ...withVerdict(row, problems, assumptions[0]),
      health,
      // What is only assumed is never green.
      state: assumptions.length > 0 && row.state === 'ready' ? undefined : row.state,
      context: [row.context, actionStateOf(ref, object, this.trafficTo) ?? []].flat().join('_'),
      ...(state !== undefined && row.health === 'ok' && { description: state }),
    };
    const isRepeated = owners.some((owner) => this.#verdicts.assumptionOf(refText(owner)) !== undefined);
    return assumptions.length === 0 || isRepeated ? judged : markedAsAssumed(judged);
  }

  #addChanged(object: KubeObject, previous: KubeObject | undefined, plural: string, ids: Set<string>): void {
    if (plural === 'nodes') {
      ids.add(nodeId(object.metadata.name));
      if (previous !== undefined && summarize(previous).health === summarize(object).health) return;
      // The row above shows the number of ready nodes, and the pods show that their node is not ready.
      ids.add(nodesId);
      const { name } = object.metadata;
      for (const pod of this.#source.onNode(name))
        ids.add(objectId(refOf('pods', pod))).add(objectId(refOf('pods', pod), name));
    } else if (plural === 'namespaces') ids.add(namespaceId(object.metadata.name));
    else ids.add(objectId(refOf(plural, object)));
    if (plural === 'replicasets' && previous !== undefined && wantsPods(previous) !== wantsPods(object)) {
      for (const parent of this.#parents(plural, object)) ids.add(parent);
    }
    if (plural !== 'pods') return;
    if (previous !== undefined && isBroken(previous) !== isBroken(object)) {
      for (const owner of ownersOf(object, this.#source)) ids.add(objectId(owner));
    }
    const node = (object as Pod).spec?.nodeName;
    if (node === undefined) return;
    if ((previous as Pod | undefined)?.spec?.nodeName === node) ids.add(objectId(refOf(plural, object), node));
    else ids.add(nodeId(node));
  }

  #parents(plural: string, object: KubeObject): readonly string[] {
    const { namespace = '' } = object.metadata;
    switch (plural) {
      case 'nodes':
        return [nodesId];
      case 'namespaces':
        return [rootId];
      case 'pods': {
        const node = (object as Pod).spec?.nodeName;
        return [...this.#ownerRows(object, namespace), ...(node === undefined ? [] : [nodeId(node)])];
      }
      default: {
        const group = groupOf(plural, namespace);
        if (group === undefined) return [kindId(plural), clusterWideId];
        return group === 'workloads' ? this.#ownerRows(object, namespace) : this.#groupRows(namespace, group);
      }
    }
  }

  #ownerRows(object: KubeObject, namespace: string): readonly string[] {
    const owner = ownerOf(object);
    return owner === undefined
      ? this.#groupRows(namespace, 'workloads')
      : [objectId(this.#deploymentOf(owner) ?? owner)];
  }

  /** Undefined for all but the ReplicaSet of a Deployment. */
  #deploymentOf(ref: ObjectRef): ObjectRef | undefined {
    const set = ref.plural === 'replicasets' ? this.#source.get(ref.plural, keyText(ref)) : undefined;
    const owner = set && ownerOf(set);
    return owner?.plural === 'deployments' ? owner : undefined;
  }

  /** The Deployment that lists the pods of this ReplicaSet itself. During a rollout, each ReplicaSet lists its own. */
  #flatDeploymentOf(set: ObjectRef): ObjectRef | undefined {
    const ref = this.#deploymentOf(set);
    const deployment = ref && this.#source.get(ref.plural, keyText(ref));
    return deployment !== undefined && this.#activeSets(deployment).length <= 1 ? ref : undefined;
  }

  /** The ReplicaSets that have or want pods, with the newest first. */
  #activeSets({ metadata }: KubeObject): readonly KubeObject[] {
    const sets = this.#source.ownedBy('replicasets', metadata.uid);
    return sets.filter((set) => wantsPods(set) || this.#hasChildren(set)).sort((a, b) => revisionOf(b) - revisionOf(a));
  }

  /** The row of the group, and also the namespace's row if the group appears or disappears. */
  #groupRows(namespace: string, group: Group): readonly string[] {
    if (!isFolderGroup(group)) return [namespaceId(namespace)];
    return this.#sizeOfGroup(namespace, group) <= 1
      ? [namespaceId(namespace), groupId(namespace, group)]
      : [groupId(namespace, group)];
  }

  #section(section: string): readonly string[] {
    if (section === 'faults') return this.#faults().map(({ id }) => faultId(id));
    if (section === 'control-plane') return this.#controlPlane().map((component) => componentId(component.name));
    if (section === 'nodes') return names(this.#source.list('nodes')).map(nodeId);
    return clusterWidePlurals()
      .filter((plural) => this.#source.list(plural).length > 0)
      .map(kindId);
  }

  /** The user's namespaces come first: those with objects, and among these the one in use. */
  #topRows(): readonly string[] {
    const all = this.#namespaces();
    const addOns = this.#addOns();
    const own = all.filter((name) => !addOns.includes(name));
    const [filled, empty] = [
      own.filter((name) => this.#hasObjects(name)),
      own.filter((name) => !this.#hasObjects(name)),
    ];
    const sorted = filled.sort((a, b) => Number(b === this.namespace) - Number(a === this.namespace));
    const faults = this.#faults().length > 0 ? [faultsId] : [];
    return [
      ...faults,
      ...[...sorted, ...empty].map(namespaceId),
      nodesId,
      controlPlaneId,
      ...addOns.map(namespaceId),
      clusterWideId,
    ];
  }

  #namespaces(): readonly string[] {
    const isUsed = (name: string): boolean =>
      name === this.namespace || mainGroups.some((group) => this.#sizeOfGroup(name, group) > 0);
    return names(this.#source.list('namespaces')).filter((name) => !QUIET_NAMESPACES.has(name) || isUsed(name));
  }

  #addOns(): readonly string[] {
    return addOnsAmong(this.#namespaces(), (name) => this.#hasObjects(name)).filter((name) => name !== this.namespace);
  }

  #hasObjects(namespace: string): boolean {
    return [...mainGroups, ...folders].some((group) => group !== 'events' && this.#sizeOfGroup(namespace, group) > 0);
  }

  /** The name of the object that has no row because it is only a default. */
  #hiddenName(plural: string, namespace: string): string | undefined {
    const name = defaultName(plural, namespace);
    const object = name === undefined ? undefined : this.#source.get(plural, `${namespace}/${name}`);
    if (object === undefined || isCustomised(object)) return undefined;
    return this.#verdicts.problemsOf(refText(refOf(plural, object))).length > 0 ? undefined : name;
  }

  /** Without the agents of its machine, if that is a node, and without pods that run there. */
  #controlPlane(): readonly ComponentRow[] {
    return this.#source.components.filter(
      (row) => isInstance(row) || (!row.name.includes('/') && /^(?:control-plane|etcd-|load-balancer)/.test(row.host)),
    );
  }

  #ofNode(name: string): readonly string[] {
    const components = this.#source.components
      .filter((component) => component.name.endsWith(`/${name}`) && !isInstance(component))
      .map((component) => componentId(component.name));
    const pods = inOrder(this.#source.onNode(name)).map((pod) => objectId(refOf('pods', pod), name));
    return limited(nodeId(name), [...components, ...pods]);
  }

  #ofKind(plural: string): readonly string[] {
    return inOrder(this.#source.list(plural)).map((object) => objectId(refOf(plural, object)));
  }

  #ofGroup(namespace: string, group: Group): readonly string[] {
    if (group === 'events') return [];
    return pluralsIn(group).flatMap((plural) => {
      const objects =
        group === 'workloads' ? this.#source.unowned(plural, namespace) : this.#source.inNamespace(plural, namespace);
      const hidden = this.#hiddenName(plural, namespace);
      return inOrder(objects.filter(({ metadata }) => metadata.name !== hidden)).map((object) =>
        objectId(refOf(plural, object)),
      );
    });
  }

  /** The number of rows in a group. It creates no rows, because it is called after every change. */
  #sizeOfGroup(namespace: string, group: Group): number {
    const count = (plural: string): number =>
      group === 'workloads'
        ? this.#source.countUnowned(plural, namespace)
        : this.#source.countInNamespace(plural, namespace);
    return pluralsIn(group).reduce(
      (sum, plural) => sum + count(plural) - Number(this.#hiddenName(plural, namespace) !== undefined),
      0,
    );
  }

  #ofObject(ref: ObjectRef): readonly string[] {
    const object = this.#source.get(ref.plural, keyText(ref));
    // VS Code may still ask a row that is about to leave, and rejects a pod that has two parents.
    if (object === undefined || ref.namespace === undefined || this.#flatDeploymentOf(ref) !== undefined) return [];
    return this.#ownedRows(object, ref.plural === 'deployments');
  }

  #ownedRows(owner: KubeObject, isDeployment = false): readonly string[] {
    return pluralsIn('workloads').flatMap((plural) => {
      const idOf = (object: KubeObject): string => objectId(refOf(plural, object));
      if (plural !== 'replicasets' || !isDeployment)
        return inOrder(this.#source.ownedBy(plural, owner.metadata.uid)).map(idOf);
      const sets = this.#activeSets(owner);
      return sets.length > 1 ? sets.map(idOf) : sets.flatMap((set) => this.#ownedRows(set));
    });
  }

  #sectionRow(section: string): TreeNode {
    if (section === 'faults') return faultsRow(this.#faults().length);
    if (section === 'control-plane') return controlPlaneRow(this.#controlPlane(), this.version);
    if (section === 'cluster-wide')
      return this.#counted(clusterWideRow, ({ plural, namespace }) => namespace === undefined && plural !== 'nodes');
    const nodes = this.#source.list('nodes');
    const row = nodesRow(nodes);
    const isBroken = nodes.some(({ metadata }) => this.#verdicts.brokenState(`nodes/${metadata.name}`) !== undefined);
    return { ...row, health: shownHealth(row.health, isBroken, this.#verdicts) };
  }

  #componentRow(name: string): TreeNode | undefined {
    const component = this.#source.components.find((candidate) => candidate.name === name);
    return component && withFaults(componentRow(component), name, this.#faults());
  }

  #nodeRow(name: string): TreeNode | undefined {
    const node = this.#source.get('nodes', name);
    const row = this.#judged(node && nodeRow(node, this.#source.onNode(name).length), { plural: 'nodes', name });
    return row && withFaults(row, name, this.#faults());
  }

  #namespaceRow(name: string): TreeNode | undefined {
    const namespace = this.#source.get('namespaces', name);
    if (namespace === undefined) return undefined;
    const isEmpty = !this.#hasObjects(name);
    const folded = isEmpty && this.#sizeOfGroup(name, 'events') === 0 ? 'none' : 'closed';
    const open = isEmpty || this.#addOns().includes(name) ? folded : 'open';
    const row = namespaceRow(namespace, open, { isEmpty, isInUse: name === this.namespace && name !== 'default' });
    return this.#counted(row, (ref) => (ref.plural === 'namespaces' ? ref.name : ref.namespace) === name);
  }

  #objectRow(ref: ObjectRef, below: string): TreeNode | undefined {
    const object = this.#source.get(ref.plural, keyText(ref));
    if (object === undefined) return undefined;
    if (ref.plural === 'pods') {
      const pod = object as Pod;
      return podRow(
        pod,
        ref,
        this.#source.get('nodes', pod.spec?.nodeName ?? '') as Node | undefined,
        below,
        this.nowMs,
      );
    }
    const canOpen = ref.plural === 'deployments' || this.#hasChildren(object);
    const localAddresses = ref.plural === 'services' ? this.#source.localAddresses(keyText(ref)) : [];
    const surroundings = {
      note: this.#source.note(object.kind),
      ...this.#source.surroundingsOf(object),
      localAddresses,
    };
    return objectRow(object, ref, canOpen ? 'closed' : 'none', surroundings);
  }

  #hasChildren({ metadata }: KubeObject): boolean {
    return pluralsIn('workloads').some((plural) => this.#source.ownedBy(plural, metadata.uid).length > 0);
  }

  #hiddenBelow(id: string): number {
    const node = parseNodeId(id);
    if (node?.type === 'object') return this.#ofObject(node.ref).length - maxChildren;
    if (node?.type === 'namespace')
      return mainGroups.reduce((sum, group) => sum + Math.max(0, this.#sizeOfGroup(node.name, group) - maxChildren), 0);
    if (node?.type === 'kind') return this.#source.list(node.plural).length - maxChildren;
    if (node?.type === 'group') return this.#sizeOfGroup(node.namespace, node.group) - maxChildren;
    return node?.type === 'node' ? this.#source.onNode(node.name).length - maxChildren : 0;
  }
}

function limited(id: string, ids: readonly string[]): readonly string[] {
  return ids.length <= maxChildren ? ids : [...ids.slice(0, maxChildren), moreId(id)];
}

function names(objects: readonly KubeObject[]): string[] {
  return objects.map((object) => object.metadata.name).sort();
}

function inOrder(objects: readonly KubeObject[]): readonly KubeObject[] {
  return [...objects].sort((a, b) =>
    a.metadata.name < b.metadata.name ? -1 : a.metadata.name > b.metadata.name ? 1 : 0,
  );
}

function wantsPods({ spec }: Workload): boolean {
  return spec?.replicas !== 0;
}

function revisionOf(object: KubeObject): number {
  return Number(object.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
}
