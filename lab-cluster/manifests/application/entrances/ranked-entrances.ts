// Ranks the entrances of an application. Every screen and command takes its main address from here. Pure.
import type { Service } from '../../../api/core/service/types.ts';
import { controllerIn } from '../../../api/networking/ingress/controllers.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import { isDatabasePort } from '../../../base/text/database-ports.ts';
import type { Entrance } from '../../../pictures/request/entrance-types.ts';
import type { Application } from '../application.ts';
import { imageOf } from '../hazards/reading/image-facts.ts';
import { databaseOf } from '../logins.ts';
import { type Workload, workloadOf } from '../workload.ts';
import { entrancesOf } from './entrances-of.ts';
import { hasOwnBackend } from './own-backend.ts';

export interface RankedEntrance {
  readonly entrance: Entrance;
  readonly object: KubeObject;
  readonly serves: Serves;
  /** A lower one is better. If two differ only in their fractions, just a name speaks for the better one. */
  readonly rank: number;
}

/**
 * `page`: a visitor of the user's application could begin here. `cluster`: it belongs to the cluster, an add-on or a
 * stand-in.
 */
export type Serves = 'page' | 'unknown' | 'database' | 'cluster';

/** From best to worst. */
const TIERS = [
  'route',
  'LoadBalancer',
  'NodePort',
  'admin tool',
  'ClusterIP',
  'route without backend',
  'unknown',
  'database',
  'cluster',
] as const;
const WEB_PORTS = [80, 443, 3000, 4000, 4200, 5000, 5173, 8000, 8080, 8081, 8443];
const FRONTEND = /front|web|client|\bui\b/;
/** Projects open such a tool to the outside beside their application. */
const ADMIN_TOOL = /(?:^|\/)(?:phpmyadmin|adminer|pgadmin4?|mongo-express|redis-commander|redisinsight)(?:[:@]|$)/;
const SYSTEM_NAMESPACE = /^kube-/;

/**
 * The best one first: an Ingress or route (`/` before other paths), a LoadBalancer, a NodePort, and then other HTTP
 * Services.
 */
export function rankedEntrances(model: Application): readonly RankedEntrance[] {
  return model.around.objects.flatMap((object) => rankedEntrancesOf(object, model)).toSorted((a, b) => a.rank - b.rank);
}

export function rankedEntrancesOf(object: KubeObject, model: Application): readonly RankedEntrance[] {
  return entrancesOf(object).map((entrance) => {
    const serves = object.kind === 'Service' ? servedBy(object as Service, entrance, model) : 'page';
    const tier = TIERS.indexOf(serves === 'page' ? tierOf(object, model) : serves);
    return { entrance, object, serves, rank: tier * 2 + (serves === 'page' ? penaltyOf(object, entrance) : 0) };
  });
}

/** Whether the Service leads only to databases. */
export function isDatabaseService(service: Service, model: Application): boolean {
  const entrances = rankedEntrancesOf(service, model);
  return entrances.every(({ serves }) => serves === 'database');
}

export function workloadsBehind(service: Service, model: Application): readonly Workload[] {
  return model.linksOf(service).flatMap(({ targets }) => targets.flatMap((target) => workloadOf(target) ?? []));
}

function servedBy(service: Service, { request: { port = 0 }, detail, canOpen }: Entrance, model: Application): Serves {
  const { metadata, spec } = service;
  const isOfCluster = SYSTEM_NAMESPACE.test(metadata.namespace ?? '') || metadata.name === 'kubernetes';
  if (isOfCluster || standInTexts(service).length > 0) return 'cluster';
  const servers = workloadsBehind(service, model);
  if (servers.some((server) => controllerIn(server.spec.containers))) return 'cluster';
  const target = Number(spec.ports?.find((each) => each.port === port)?.targetPort ?? port);
  const containers = servers.flatMap((server) => server.spec.containers);
  const runsOnlyDatabases =
    containers.length > 0 && containers.every((each) => databaseOf(imageOf(each, model.around).definition));
  if (runsOnlyDatabases || isDatabasePort(port) || isDatabasePort(target)) return 'database';
  if (!canOpen || spec.type === 'ExternalName') return 'unknown';
  const isOpen = spec.type === 'LoadBalancer' || spec.type === 'NodePort';
  return isOpen || WEB_PORTS.includes(port) || WEB_PORTS.includes(target) || /^(?:http|web)/.test(detail)
    ? 'page'
    : 'unknown';
}

function tierOf(object: KubeObject, model: Application): (typeof TIERS)[number] {
  if (object.kind !== 'Service') return hasOwnBackend(model, object) ? 'route' : 'route without backend';
  const { type } = (object as Service).spec;
  if (type !== 'LoadBalancer' && type !== 'NodePort') return 'ClusterIP';
  const containers = workloadsBehind(object as Service, model).flatMap(({ spec }) => spec.containers);
  return containers.some(({ image = '' }) => ADMIN_TOOL.test(image)) ? 'admin tool' : type;
}

/** Below 2. Within a tier, the root path or a usual web port counts most, and then a name such as `frontend`. */
function penaltyOf({ kind, metadata }: KubeObject, { request: { path, port = 0 }, detail }: Entrance): number {
  const isUsual = kind === 'Service' ? WEB_PORTS.includes(port) || /^(?:http|web)/.test(detail) : path === '/';
  return (isUsual ? 0 : 1) + (FRONTEND.test(kind === 'Service' ? metadata.name : detail) ? 0 : 0.5);
}
