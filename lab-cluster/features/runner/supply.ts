// Gives a cluster the stand-ins for the needs of an application, through ordinary API requests. It never replaces an
// object.
import { workloadOf } from '../../manifests/application/workload.ts';
import {
  controllerIn,
  DEFAULT_CLASS_ANNOTATION,
  INGRESS_CONTROLLERS,
  type IngressController,
} from '../../api/networking/ingress/controllers.ts';
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { NODE_STAND_INS } from '../../api/shared/object/stand-in.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { isDefaultClass, type StorageClass } from '../../api/storage/storage-class/kind.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { untilEstablished } from '../../clients/kubectl/apply-definitions.ts';
import { isFailure, type KubeApi } from '../../clients/kubectl/kube-api.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { collectionPath, objectPath, RestMapper } from '../../clients/kubectl/resources.ts';
import { forRunningController } from '../../manifests/project/needs/ingress-needs.ts';
import type { Need, StandInManifest } from '../../manifests/project/needs/need-types.ts';
import { standInManifests } from '../../manifests/project/needs/stand-ins.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { ingressVariantOf } from '../../cluster/presets/ingress-variant.ts';
import { loadDownloads } from '../../components/network/downloads/load-downloads.ts';

const DEVICES_PER_NODE = '1000';
const ZONES = 3;
const STORAGE_CLASSES = '/apis/storage.k8s.io/v1/storageclasses';

/** Leaves out what the cluster has. A need that changes a manifest stays, if the change can help. */
export async function missingNeeds(api: KubeApi, needs: readonly Need[]): Promise<readonly Need[]> {
  const mapper = new RestMapper(api);
  const nodes = await itemsOf(api, '/api/v1/nodes');
  const has = async ({ kind, name, neededBy, standIn: { manifests: [first] = [], label } }: Need): Promise<boolean> => {
    // The stand-in for a node is node-1, which minikube, kind and the preset cka lack.
    if (kind === 'node') return !nodes.some(({ metadata }) => metadata.name === 'node-1');
    if (neededBy.some(({ edits }) => edits !== undefined)) return false;
    if (label !== undefined) return nodes.some(({ metadata }) => metadata.labels?.[label[0]] === label[1]);
    if (kind === 'device') return nodes.some((node) => valueAt(node, ['status', 'capacity', name]) !== undefined);
    if (kind === 'IngressClass' && name === '')
      return (await itemsOf(api, '/apis/networking.k8s.io/v1/ingressclasses')).some(
        ({ metadata }) => metadata.annotations?.[DEFAULT_CLASS_ANNOTATION],
      );
    if (kind === 'StorageClass' && name === '') return (await storageClassesOf(api)).some(isDefaultClass);
    const user = neededBy[0]?.object;
    if (kind === 'CustomResourceDefinition')
      return user !== undefined && (await mapper.find(user.apiVersion, user.kind)) !== undefined;
    const resource = first && (await mapper.find(first.apiVersion, first.kind));
    if (first === undefined || resource === undefined) return false;
    return !isFailure(
      await api.request({ method: 'GET', path: objectPath(resource, first.metadata.namespace, first.metadata.name) }),
    );
  };
  const missing: Need[] = [];
  for (const need of needs) if (!(await has(need))) missing.push(need);
  const [running] = missing.some(({ kind }) => kind === 'IngressClass') ? await runningControllers(api) : [];
  return missing.map((need) => forRunningController(need, running));
}

/**
 * Returns the API server's message for each stand-in that it has rejected. Apply the user's manifests through
 * `withStandIns` afterwards.
 */
export async function supplyNeeds(
  api: KubeApi,
  needs: readonly Need[],
  { parts }: Cluster,
): Promise<readonly string[]> {
  const missing = await missingNeeds(api, needs);
  const addOns = new Set(missing.flatMap(({ standIn }) => standIn.addOn ?? []));
  if (addOns.has('gatewayController')) addOns.add('gatewayKinds');
  const texts = [...addOns].flatMap((name) =>
    name === 'gatewayKinds' || name === 'gatewayController' ? loadDownloads()[name]() : [],
  );
  texts.push(...(await absentControllers(api, addOns, parts)));
  const ofAddOns = texts.flatMap((text) => readObjects(text).objects as readonly StandInManifest[]);
  const all = [...standInManifests(missing), ...ofAddOns.filter(({ kind }) => kind !== 'IngressClass')];
  // The user's own Namespace comes later, and adds its labels.
  const spaces = [...new Set(all.flatMap(({ metadata }) => metadata.namespace ?? []))];
  const isEarly = ({ kind }: StandInManifest): boolean => kind === 'Namespace' || kind === 'CustomResourceDefinition';
  const early = [
    ...all.filter(isEarly),
    ...spaces.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
  ];
  const late = all.filter((manifest) => !isEarly(manifest));
  const errors = [...(await createAbsent(api, early)), ...(await createAbsent(api, late))];
  await equipNodes(api, missing);
  return errors;
}

/**
 * Leaves the classes that the files ask for, so that they get the same disks as in `kubelab shell`. Files may bring any
 * other name.
 */
export async function deleteUnneededClasses(api: KubeApi, needs: readonly Need[]): Promise<void> {
  const wanted = needs.filter(({ kind, standIn }) => kind === 'StorageClass' && standIn.isKinder !== true);
  await deleteClasses(api, (storageClass) => !wanted.some((need) => meets(storageClass, need)));
}

/** Makes room for the stand-ins that give folders instead of disks. */
export async function deleteReplacedClasses(api: KubeApi, needs: readonly Need[]): Promise<void> {
  const kinder = needs.filter(({ standIn }) => standIn.isKinder);
  if (kinder.length > 0) await deleteClasses(api, (storageClass) => kinder.some((need) => meets(storageClass, need)));
}

async function deleteClasses(api: KubeApi, isChosen: (storageClass: StorageClass) => boolean): Promise<void> {
  for (const { metadata } of (await storageClassesOf(api)).filter(isChosen))
    await api.request({ method: 'DELETE', path: `${STORAGE_CLASSES}/${metadata.name}` });
}

function meets(storageClass: StorageClass, { name }: Need): boolean {
  return name === '' ? isDefaultClass(storageClass) : name === storageClass.metadata.name;
}

async function storageClassesOf(api: KubeApi): Promise<readonly StorageClass[]> {
  return (await itemsOf(api, STORAGE_CLASSES)) as readonly StorageClass[];
}

/** The manifests of the wanted ingress controllers that the cluster does not run yet. */
async function absentControllers(
  api: KubeApi,
  wanted: ReadonlySet<string>,
  { machines }: Cluster['parts'],
): Promise<readonly string[]> {
  const controllers = INGRESS_CONTROLLERS.filter(({ name }) => wanted.has(name));
  const running = controllers.length === 0 ? [] : await runningControllers(api);
  return controllers
    .filter((each) => !running.includes(each))
    .map(({ name }, index) =>
      loadDownloads().ingressController(name, ingressVariantOf(machines, running.length + index > 0)),
    );
}

async function runningControllers(api: KubeApi): Promise<readonly IngressController[]> {
  const deployments = await itemsOf(api, '/apis/apps/v1/deployments');
  return deployments.flatMap((each) => controllerIn(workloadOf(each)?.spec.containers) ?? []);
}

async function createAbsent(api: KubeApi, manifests: readonly StandInManifest[]): Promise<readonly string[]> {
  const mapper = new RestMapper(api);
  const errors: string[] = [];
  const definitions: CustomResourceDefinition[] = [];
  for (const manifest of manifests) {
    const { apiVersion, kind, metadata } = manifest;
    const resource = await mapper.find(apiVersion, kind);
    if (resource === undefined) errors.push(`the cluster does not serve ${kind} in ${apiVersion}`);
    else if (
      isFailure(await api.request({ method: 'GET', path: objectPath(resource, metadata.namespace, metadata.name) }))
    ) {
      const [path, headers] = [collectionPath(resource, metadata.namespace), { 'content-type': 'application/json' }];
      const response = await api.request({ method: 'POST', path, headers, body: JSON.stringify(manifest) });
      if (isFailure(response)) errors.push(String(response.body.message));
      else if (kind === 'CustomResourceDefinition') definitions.push(response.body as CustomResourceDefinition);
    }
  }
  await untilEstablished(api, definitions);
  return errors;
}

/**
 * The values of one label take turns, so that each has nodes in all zones if there are enough. A host name gets one
 * node.
 */
async function equipNodes(api: KubeApi, needs: readonly Need[]): Promise<void> {
  const wanted = grouped(
    needs.flatMap(({ standIn: { label } }) => (label === undefined ? [] : [label])),
    ([key]) => [key],
  );
  const devices = needs.flatMap(({ kind, name }) => (kind === 'device' ? [name] : []));
  if (wanted.size + devices.length === 0) return;
  const all = await itemsOf(api, '/api/v1/nodes');
  const workers = all.filter(
    ({ metadata }) => metadata.labels?.['node-role.kubernetes.io/control-plane'] === undefined,
  );
  for (const [index, { metadata }] of workers.entries()) {
    const labels = [...wanted].flatMap(([key, pairs]) => {
      const turn = workers.length >= ZONES * pairs.length ? Math.floor(index / ZONES) : index;
      const pair = pairs[key.endsWith('/hostname') ? index : turn % pairs.length];
      return pair === undefined || metadata.labels?.[key] !== undefined ? [] : [pair];
    });
    const patch = (part: string, body: object): Promise<unknown> =>
      api.request({
        method: 'PATCH',
        path: `/api/v1/nodes/${metadata.name}${part}`,
        headers: { 'content-type': 'application/merge-patch+json' },
        body,
      });
    const keys = new Set([...(metadata.annotations?.[NODE_STAND_INS]?.split(',') ?? []), ...wanted.keys(), ...devices]);
    await patch('', {
      metadata: { labels: Object.fromEntries(labels), annotations: { [NODE_STAND_INS]: [...keys].join() } },
    });
    const amounts = Object.fromEntries(devices.map((name) => [name, DEVICES_PER_NODE]));
    if (devices.length > 0) await patch('/status', { status: { capacity: amounts, allocatable: amounts } });
  }
}

async function itemsOf(api: KubeApi, path: string): Promise<readonly KubeObject[]> {
  return ((await api.request({ method: 'GET', path })).body as Partial<ObjectList>).items ?? [];
}
