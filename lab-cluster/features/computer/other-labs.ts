// Explains objects that wait for a node or a StorageClass of another lab, and policies that need another network
// plugin. Lessons, exams and links get no note: the cause may be their task.
import { NEEDS_IPV6 } from '../../api/core/service/ip-families.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../api/core/persistent-volume/types.ts';
import { groupOf } from '../../api/custom/catalog-for.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { listed } from '../../base/text/phrases.ts';
import { isBuiltInGroup } from '../../clients/kubectl/resources.ts';
import { podSpecOf } from '../../clients/kubectl/write/pod-spec.ts';
import type { StoreObserver } from '../../cluster/observe/observe-store.ts';
import { hasNoEnforcingNode } from '../../cluster/wiring/policy-enforcement.ts';
import { toBytes } from '../../unix/bytes.ts';
import type { Tool } from '../../unix/tool.ts';
import { showsErrors } from './computer-gaps.ts';
import { type ComputerLink, isUsersCluster, machinesOf } from './computer-link.ts';
import { estimateNotes } from './estimate-notes.ts';
import { newPodNotes } from './pod-notes.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class';
const IGNORED_POLICY =
  'the network plugin of this cluster does not enforce NetworkPolicies, so they block nothing. Use Calico: with minikube, create the cluster with --cni=calico.';
const OTHER_PLATFORM = /^(?:beta\.)?kubernetes\.io\/(?:os=windows|arch=(?:arm|arm64|ppc64le|s390x))$/;
const ONLY_IPV4 =
  'IPv6 and dual-stack are not simulated. Use "ipFamilyPolicy: PreferDualStack" without IPv6, or skip this step.';
const MAX_NOTES = 3;
const MAX_READ_BYTES = 100_000;

/** Well-known names, each with the way to a cluster that has it. Any other name may be a typo, and gets no note. */
type KnownNames = readonly (readonly [RegExp, string?])[];
const CKA = 'start a cluster with the preset cka';
const NODES: KnownNames = [
  [/^(?:controlplane|node01)$/, CKA],
  [/^node0[2-9]$/, `${CKA} and more workers`],
  [/^minikube$/, 'run "minikube start"'],
  [/^minikube-m\d\d$/, 'run "minikube start" with --nodes'],
  [/^kind-(?:control-plane|worker)\d?$/, 'run "kind create cluster" with the configuration of your course'],
  [
    /^(?:docker-desktop|node\d|(?:kube-|k8s-)?(?:master|worker)(?:-node)?-?\d{0,2}|kube-control-plane|k3d-.+|(?:gke|aks|ip-\d+)-.+)$/,
  ],
];
const CLASSES: KnownNames = [
  [/^local-path$/, CKA],
  [/^standard$/, 'run "minikube start"'],
  [
    /^(?:(?:microk8s-|openebs-)?hostpath|csi-hostpath-sc|longhorn|nfs-client|rook-ceph-block|(?:do|linode)-block-storage)$/,
  ],
  [/^(?:gp[23]|(?:standard|premium)-rwo|default|managed-(?:csi|premium|csi-premium)|azurefile(?:-csi)?)$/],
];

/** The notes follow a command that writes such an object, or shows it as pending. */
export function notingOtherLabs(create: (link: ComputerLink) => Tool, link: ComputerLink): Tool {
  return {
    ...create(link),
    *run(process) {
      const written: KubeObject[] = [];
      const rejections: string[] = [];
      const print = process.print.bind(process);
      let shown = '';
      process.print = (bytes) => {
        if (shown.length < MAX_READ_BYTES && bytes.includes('Pending')) shown += `${bytes.slice(0, MAX_READ_BYTES)}\n`;
        return print(bytes);
      };
      const givesNotes = (): boolean => machinesOf(link) !== undefined && isUsersCluster(link);
      const ofPods: string[] = [];
      const notePods = (): void => {
        if (givesNotes() && showsErrors(process)) ofPods.push(...newPodNotes(link.cluster));
      };
      // `kubectl run --rm` deletes its pod before it ends.
      const beforeDelete = process.argv.includes('--rm') ? notePods : undefined;
      const code = yield* create(recordingWrites(link, written, rejections, beforeDelete)).run(process);
      if (!givesNotes()) return code;
      const { store } = link.cluster.parts;
      // A custom kind can have a built-in kind's name, with other fields.
      const builtIn = written.filter(({ apiVersion }) => isBuiltInGroup(groupOf(apiVersion)));
      const objects = [...builtIn, ...pendingIn(shown, store)];
      const notes = new Set(
        objects.flatMap((object) => [
          ...nodeNotes(object, store),
          ...platformNotes(object, store),
          ...classNotes(object, store),
        ]),
      );
      if (builtIn.some(({ kind }) => kind === 'NetworkPolicy') && hasNoEnforcingNode(link.cluster.parts))
        notes.add(IGNORED_POLICY);
      if (rejections.some((text) => NEEDS_IPV6.test(text))) notes.add(ONLY_IPV4);
      for (const note of estimateNotes(process.argv, written, store)) notes.add(note);
      notePods();
      for (const note of [...[...notes].slice(0, MAX_NOTES), ...ofPods])
        yield* process.complain(toBytes(`kubelab: ${note}\n`));
      return code;
    },
  };
}

function recordingWrites(
  link: ComputerLink,
  written: KubeObject[],
  rejections: string[],
  beforeDelete?: () => void,
): ComputerLink {
  const send: ComputerLink['send'] = (request, done) => {
    if (request.method === 'DELETE') beforeDelete?.();
    return link.send(request, (result) => {
      const isWrite =
        request.method !== 'GET' && request.method !== 'DELETE' && request.query?.['dryRun'] === undefined;
      if (isWrite && typeof result !== 'string' && valueAt(result.body, ['metadata', 'uid']))
        written.push(result.body as KubeObject);
      if (isWrite && typeof result !== 'string' && result.code === 422) rejections.push(JSON.stringify(result.body));
      done(result);
    });
  };
  return Object.create(link, { send: { value: send }, wrapped: { value: link.wrapped ?? link } }) as ComputerLink;
}

/** The pending pods and claims that the text names, and the claims of those pods. */
function pendingIn(text: string, store: StoreObserver): readonly KubeObject[] {
  if (text === '') return [];
  const names = new Set(text.split(/[\s"/]+/));
  const isShown = (object: KubeObject): boolean =>
    names.has(object.metadata.name) && valueAt(object, ['status', 'phase']) === 'Pending';
  const pods = store.listAt('pods').filter(isShown);
  for (const volume of pods.flatMap((pod) => podSpecOf(pod)?.volumes ?? []))
    names.add(volume.persistentVolumeClaim?.claimName ?? '');
  return [...pods, ...store.listAt('persistentvolumeclaims').filter(isShown)];
}

function nodeNotes(object: KubeObject, store: StoreObserver): readonly string[] {
  const wanted = wantedNodes(object);
  const [name = ''] = wanted;
  const known = NODES.find(([pattern]) => pattern.test(name));
  if (known === undefined) return [];
  const nodes = store.listAt('nodes').map(({ metadata }) => metadata);
  if (nodes.some((node) => wanted.includes(node.name) || wanted.includes(node.labels?.[HOSTNAME] ?? ''))) return [];
  const present = listed(nodes.map((node) => node.name)) || 'no nodes';
  return [
    `pods that need the node ${name} cannot start. Some courses have that node, but this cluster has ${present}. Change the name${otherWay(known)}.`,
  ];
}

function platformNotes(object: KubeObject, store: StoreObserver): readonly string[] {
  const { kind, metadata } = object;
  // Charts often bring a DaemonSet for each platform, which then has no pods.
  const selector = kind === 'DaemonSet' ? undefined : podSpecOf(object)?.nodeSelector;
  return Object.entries(selector ?? {})
    .filter(([key, value]) => OTHER_PLATFORM.test(`${key}=${value}`))
    .filter(([key, value]) => !store.listAt('nodes').some((node) => node.metadata.labels?.[key] === value))
    .map(
      ([, value]) =>
        `${value} nodes are not simulated, so ${kind} ${metadata.name} cannot run. All nodes have Linux on amd64.`,
    );
}

/** The object needs one of these nodes. Empty if it names none. */
function wantedNodes(object: KubeObject): readonly string[] {
  const spec = podSpecOf(object);
  const name = spec?.nodeName || spec?.nodeSelector?.[HOSTNAME];
  if (name) return [name];
  const required =
    object.kind === 'PersistentVolume'
      ? (object as PersistentVolume).spec?.nodeAffinity?.required
      : spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const choices = (required?.nodeSelectorTerms ?? []).map(
    ({ matchExpressions }) =>
      matchExpressions?.find(({ key, operator }) => key === HOSTNAME && operator === 'In')?.values ?? [],
  );
  return choices.some((values) => values.length === 0) ? [] : choices.flat();
}

function classNotes(object: KubeObject, store: StoreObserver): readonly string[] {
  const claims = object.kind === 'PersistentVolumeClaim' ? [object] : valueAt(object, ['spec', 'volumeClaimTemplates']);
  return ((Array.isArray(claims) ? claims : []) as readonly PersistentVolumeClaim[]).flatMap((claim) => {
    const name = valueAt(claim, ['spec', 'storageClassName']);
    const known = CLASSES.find(([pattern]) => typeof name === 'string' && pattern.test(name));
    if (known === undefined) return [];
    const classes = store.listAt('storageclasses').map(({ metadata }) => metadata);
    // A claim binds to a volume of its class even without a StorageClass object.
    const hasVolume = store
      .listAt<PersistentVolume>('persistentvolumes')
      .some(({ spec }) => spec.storageClassName === name);
    if (hasVolume || classes.some((each) => each.name === name)) return [];
    const usual = classes.find(({ annotations }) => annotations?.[IS_DEFAULT] === 'true') ?? classes[0];
    const repair = usual
      ? `Create the claims again with "storageClassName: ${usual.name}"`
      : 'Create a PersistentVolume of that class';
    return [
      `claims of the StorageClass ${String(name)} get no volume. Some clusters come with that class, but this one does not. ${repair}${otherWay(known)}.`,
    ];
  });
}

function otherWay([, way]: KnownNames[number]): string {
  return way === undefined ? '' : `, or ${way}`;
}
