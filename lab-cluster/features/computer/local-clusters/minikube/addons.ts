// `minikube addons`: creates and deletes the objects of our stand-ins. An add-on is enabled while its last object
// exists.
import {
  INGRESS_CONTROLLERS,
  INGRESS_NGINX,
  type IngressController,
  TRAEFIK,
} from '../../../../api/networking/ingress/controllers.ts';
import type { Deployment } from '../../../../api/apps/deployment/types.ts';
import { pathOf } from '../../../../api/kind.ts';
import { kindOf } from '../../../../api/registry.ts';
import type { ApiRequest } from '../../../../api/shared/requests/request.ts';
import { readYaml } from '../../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { Promised } from '../../../../base/sim/task.ts';
import type { RequestResult } from '../../../../clients/kubectl/cluster-link.ts';
import { tableText } from '../../../../clients/kubectl/print/tab-writer.ts';
import { stringAt } from '../../../../clients/kubectl/values.ts';
import type { Addon } from '../../../../components/addons/addon.ts';
import { minikubeStorage } from '../../../../components/addons/local-storage.ts';
import { metricsServer } from '../../../../components/addons/metrics-server.ts';
import { loadDownloads } from '../../../../components/network/downloads/load-downloads.ts';
import { machinesOf } from '../../computer-link.ts';
import { type Context, defineCommand, defineGroup, fail, note, say, waitUntil } from '../context.ts';
import { anyNode, needProfile } from './profile.ts';
import { type ActionMark, withActionMark } from '../../../../api/shared/requests/action-mark.ts';

type AddonObject = Addon['objects'][number];

/** `address`: that of the first node. `worker`: its name, if the control plane is no node. */
type Objects = (address: string, worker: string | undefined) => readonly AddonObject[];

const ADDONS = new Map<string, Objects>([
  ['dashboard', () => []],
  ['default-storageclass', () => minikubeStorage().objects.filter(({ kind }) => kind === 'StorageClass')],
  ingressAddon(INGRESS_NGINX),
  // The kubelets sign their own certificates.
  [
    'metrics-server',
    () =>
      metricsServer.objects.flatMap((each) =>
        objectIn(yamlText(each).replace(/^( *- )--metric-resolution.*/m, '$&\n$1--kubelet-insecure-tls')),
      ),
  ],
  ['storage-provisioner', () => minikubeStorage().objects.filter(({ kind }) => kind !== 'StorageClass')],
  ingressAddon(TRAEFIK),
]);

function ingressAddon({ name, minikube }: IngressController): readonly [string, Objects] {
  const textOf = (address: string, node: string | undefined): string =>
    loadDownloads().ingressController(name, { provider: 'minikube', address, node });
  return [minikube.addOn, (address, worker) => textOf(address, worker).split('---\n').flatMap(objectIn)];
}

const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^ingress-dns$/, 'put the host and the address of "minikube ip" into /etc/hosts'],
  [/^metallb$/, 'run "minikube tunnel", which gives addresses to LoadBalancer Services'],
  [/^registry/, '"docker push" works under any name without it'],
  [/^(?:headlamp|yakd|portainer)$/, '"minikube dashboard" opens the cluster view'],
  [/^(?:csi-hostpath-driver|storage-provisioner-)/, 'use the StorageClass "standard"'],
];

export function whyNoAddon(name: string): string | undefined {
  if (ADDONS.has(name)) return undefined;
  const advice =
    ADVICE.find(([pattern]) => pattern.test(name))?.[1] ??
    'apply its manifests or chart, or choose one of "minikube addons list"';
  return `the add-on "${name}" is not simulated: ${advice}`;
}

export function* enableAddon(ctx: Context, name: string): Task<void> {
  const objects = objectsOf(ctx, name);
  const ingress = INGRESS_CONTROLLERS.find(({ minikube }) => minikube.addOn === name);
  const rival = ingress && INGRESS_CONTROLLERS.find((each) => each !== ingress && holdsNodePorts(ctx, each));
  if (rival !== undefined) {
    const other = rival.minikube.addOn;
    yield* note(
      ctx,
      `the add-on ${other} has the node's ports 80 and 443. To free them, run "minikube addons disable ${other}".`,
    );
  }
  // Another preset may have the add-on from its start.
  if (!objects.every((object) => exists(ctx, object))) {
    yield* anyNode(ctx);
    const mark = markOf(ctx, 'enable', name);
    for (const body of objects) yield* send(ctx, mark, { method: 'POST', path: collectionOf(body), body }, 409);
  }
  if (name === 'dashboard')
    yield* note(ctx, 'the cluster view stands in for the dashboard, so no pods start. "minikube dashboard" opens it.');
  if (ingress !== undefined) {
    if (ingress.caveat !== undefined)
      yield* note(ctx, `${ingress.caveat}, such as the add-on ${TRAEFIK.minikube.addOn}.`);
    yield* say(ctx, '* Waiting for the ingress controller ...');
    yield* waitUntil(
      ctx,
      'The ingress controller',
      () => (deploymentOf(ctx, ingress)?.status.availableReplicas ?? 0) > 0,
    );
  }
  yield* say(ctx, `* The '${name}' addon is enabled`);
}

function deploymentOf({ link }: Context, { minikube, deployment }: IngressController): Deployment | undefined {
  return link.cluster.objectAt(`deployments/${minikube.namespace}/${deployment.name}`) as Deployment | undefined;
}

function holdsNodePorts(ctx: Context, controller: IngressController): boolean {
  const containers = deploymentOf(ctx, controller)?.spec.template.spec.containers ?? [];
  return containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort === 80));
}

export const addons = defineGroup({
  name: 'addons',
  summary: 'List, enable or disable add-ons',
  subcommands: [
    defineCommand({
      name: 'list',
      summary: 'List the simulated add-ons',
      *run(ctx) {
        const isOn = (name: string): boolean =>
          objectsOf(ctx, name)
            .slice(-1)
            .every((object) => exists(ctx, object));
        const rows = [...ADDONS.keys()].map((name) => [name, ctx.name, isOn(name) ? 'enabled' : 'disabled']);
        yield* say(ctx, tableText([['ADDON NAME', 'PROFILE', 'STATUS'], ...rows]).trimEnd());
        yield* note(ctx, "minikube's other add-ons are not simulated.");
      },
    }),
    defineCommand({
      name: 'enable',
      summary: 'Install an add-on',
      usage: 'NAME',
      argumentCount: [1, 1],
      run: (ctx, { args: [name = ''] }) => enableAddon(ctx, name),
    }),
    defineCommand({
      name: 'disable',
      summary: 'Remove an add-on',
      usage: 'NAME',
      argumentCount: [1, 1],
      *run(ctx, { args: [name = ''] }) {
        const objects = objectsOf(ctx, name);
        if (name === 'dashboard')
          return yield* note(ctx, 'the cluster view stands in for the dashboard, and is always available.');
        yield* anyNode(ctx);
        const mark = markOf(ctx, 'disable', name);
        for (const object of objects.toReversed())
          yield* send(ctx, mark, { method: 'DELETE', path: `${collectionOf(object)}/${object.metadata.name}` }, 404);
        yield* waitUntil(ctx, 'The cluster', () => !objects.some((object) => exists(ctx, object)));
        yield* say(ctx, `* The '${name}' addon is disabled`);
      },
    }),
  ],
});

function markOf({ link }: Context, verb: string, addon: string): ActionMark {
  return { id: `${Math.floor(link.dateMs)}.${addon}`, command: `minikube addons ${verb}`, subject: addon };
}

function objectsOf(ctx: Context, name: string): readonly AddonObject[] {
  const make = ADDONS.get(name) ?? fail(whyNoAddon(name) ?? '');
  if (machinesOf(ctx.link) === undefined) needProfile(ctx);
  const { controlPlane, nodes } = ctx.link.cluster.parts.machines;
  const worker = nodes.includes(controlPlane) ? undefined : nodes[0];
  return make((worker ?? controlPlane).address, worker?.name);
}

function objectIn(text: string): readonly AddonObject[] {
  const read = readYaml(text);
  return read.ok ? [read.value as AddonObject] : fail(read.problem);
}

function collectionOf({ apiVersion, kind, metadata }: AddonObject): string {
  return pathOf(kindOf(apiVersion, kind) ?? fail(`the cluster has no kind ${kind}`), metadata.namespace);
}

function exists({ link }: Context, object: AddonObject): boolean {
  return link.cluster.read({ method: 'GET', path: `${collectionOf(object)}/${object.metadata.name}` }).code === 200;
}

/**
 * Sends as the administrator, whatever the current context is. `harmless`: the code which says that nothing needs to
 * change.
 */
function* send({ link }: Context, mark: ActionMark, request: ApiRequest, harmless: number): Task<void> {
  const done = new Promised<RequestResult>();
  link.send(withActionMark({ ...request, headers: { 'user-agent': 'minikube' } }, mark), (result) =>
    done.settle(result),
  );
  const result = yield* done.wait();
  if (typeof result === 'string') fail('The API server does not answer. See "minikube status"');
  if (result.code >= 400 && result.code !== harmless)
    fail(stringAt(result.body, 'message') ?? `The API server answered ${result.code}`);
}
