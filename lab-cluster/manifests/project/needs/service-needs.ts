// Finds the Services that the application routes to or calls, and that a left-out chart, an operator or another
// repository makes.
import { STAND_IN_IMAGES, STANDS_IN_FOR } from '../../../api/shared/object/stand-in.ts';
import { allAddressesOf } from '../../application/links/address-link.ts';
import type { Link } from '../../application/model-types.ts';
import { workloadOf } from '../../application/workload.ts';
import { inventedValue } from './invented-values.ts';
import { nameOfMaker, namesakeOf } from './makers.ts';
import type { Need, StandInManifest } from './need-types.ts';
import { type Absent, mayHaveMore, type Survey } from './survey.ts';

/** Scripts wait for these with their own clients, such as pg_isready. */
const SERVERS = [
  { port: 5432, name: /postgres|-rw$/, image: 'postgres:17-alpine', env: { POSTGRES_HOST_AUTH_METHOD: 'trust' } },
  { port: 3306, name: /mysql|mariadb/, image: 'mariadb:11', env: { MARIADB_ROOT_PASSWORD: inventedValue('password') } },
  { port: 6379, name: /redis|valkey/, image: 'redis:7-alpine', env: {} },
  { port: 27_017, name: /mongo/, image: 'mongo:7', env: {} },
];
const FIRST_NAMED_PORT = 18_080;

export function serviceNeeds(survey: Survey): readonly Need[] {
  const isNeeded = ({ role, wants, from }: Link): boolean =>
    /^[a-z][-a-z\d]*$/.test(wants.name) &&
    !/^(?:kubernetes|kube-dns)$/.test(wants.name) &&
    (role === 'calls' || (role === 'routes' && /^Ingress|Route$|^VirtualService$/.test(from.kind)));
  return survey.absent('Service', isNeeded).map((absent) => {
    const madeFrom = nameOfMaker(namesakeOf(absent, survey.around));
    const standIn = {
      behaviour: 'without data',
      isInvented: true,
      manifests: serverFor(absent, portsOf(absent, survey)),
    };
    return { ...absent, madeFrom, doubt: madeFrom === undefined ? doubtAbout(absent, survey) : undefined, standIn };
  });
}

/**
 * If the files are all there is and fill that namespace, the name is more often wrong than the Service made elsewhere.
 */
function doubtAbout({ namespace }: Absent, survey: Survey): Need['doubt'] {
  const others = survey.around.ofKind('Service').filter((service) => survey.namespaceOf(service) === namespace);
  if (others.length === 0 || mayHaveMore(survey.options.leftOut)) return undefined;
  return { services: others.map(({ metadata }) => metadata.name) };
}

/** Numbers and names. */
function portsOf({ name, neededBy }: Absent, { application, around }: Survey): readonly string[] {
  const ports = neededBy.flatMap(({ object }) => {
    const workload = workloadOf(object);
    if (workload === undefined)
      return application.linksOf(object).flatMap(({ wants, part }) => (wants.name === name ? (part ?? []) : []));
    const addresses = allAddressesOf(workload, around).filter(({ host }) => host.split('.').slice(0, 2).includes(name));
    return addresses.flatMap(({ port }) => (port === undefined ? [] : [String(port)]));
  });
  return ports.length > 0
    ? [...new Set(ports)]
    : [String(SERVERS.find((server) => server.name.test(name))?.port ?? 80)];
}

function serverFor({ namespace, name }: Absent, wanted: readonly string[]): readonly StandInManifest[] {
  const ports = wanted.map((port, index) =>
    /^\d+$/.test(port) ? { name: `port-${port}`, port: Number(port) } : { name: port, port: FIRST_NAMED_PORT + index },
  );
  const { image = `${STAND_IN_IMAGES}/server:1`, env = {} } =
    SERVERS.find(({ port }) => wanted.join() === String(port)) ?? {};
  const container = {
    name: 'server',
    image,
    env: Object.entries(env).map(([variable, value]) => ({ name: variable, value })),
    ports: ports.map(({ port }) => ({ containerPort: port })),
  };
  const labels = { [STANDS_IN_FOR]: name };
  const template = { metadata: { labels }, spec: { containers: [container], enableServiceLinks: false } };
  const spec = { selector: { matchLabels: labels }, template };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec: { selector: labels, ports } },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: `${name}-stand-in`, namespace }, spec },
  ];
}
