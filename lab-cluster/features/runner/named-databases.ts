// Finds the databases that the settings of an application name, and words them without their passwords.
import type { Service } from '../../api/core/service/types.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { isDatabasePort } from '../../base/text/database-ports.ts';
import type { PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import { HIDDEN } from '../../explain/judge/hidden-secrets.ts';
import type { Address } from '../../manifests/application/addresses.ts';
import type { Application } from '../../manifests/application/application.ts';
import { isDatabaseService } from '../../manifests/application/entrances/ranked-entrances.ts';
import { addressLink, allAddressesOf } from '../../manifests/application/links/address-link.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';
import type { KnownFact } from '../../pictures/result-types.ts';
import { callProbe } from './probes.ts';

export interface NamedDatabase {
  /** Opens a connection from a pod of the client. Undefined if the database is not in the files, or no pod is ready. */
  readonly order: PacketOrder | undefined;
  /** `walk` is the result of `order`. */
  factAfter(walk: PacketWalk | undefined): KnownFact;
}

const MAX_DATABASES = 4;
const DATABASE_SCHEME = /^(?:postgres(?:ql)?|mysql|mariadb|mongodb(?:\+srv)?|rediss?)$/;

/** `plural/namespace/name`, for a built-in kind with a regular plural. */
export function pluralKeyOf(object: KubeObject): string {
  return `${object.kind.toLowerCase()}s/${keyOf(object)}`;
}

/** Of the workloads among `objects`. Several settings that name one host count once for each client. */
export function namedDatabases(objects: readonly KubeObject[], model: Application): readonly NamedDatabase[] {
  const found = new Map<string, NamedDatabase>();
  for (const client of objects.flatMap((object) => workloadOf(object) ?? []))
    for (const address of allAddressesOf(client, model.around)) {
      const key = `${pluralKeyOf(client.object)} ${address.host}`;
      const database = found.has(key) || address.use === 'mention' ? undefined : databaseAt(client, address, model);
      if (database !== undefined) found.set(key, database);
    }
  return [...found.values()].slice(0, MAX_DATABASES);
}

function databaseAt(client: Workload, address: Address, model: Application): NamedDatabase | undefined {
  const link = addressLink(client, address, model.around);
  const service = link?.targets.find(({ kind }) => kind === 'Service') as Service | undefined;
  const looksLikeOne = DATABASE_SCHEME.test(address.scheme ?? '') || isDatabasePort(address.port ?? 0);
  if (!looksLikeOne && (service === undefined || !isDatabaseService(service, model))) return undefined;
  const { fromPod, url } = (service && callProbe(client, address, model)?.order) ?? {};
  const object = pluralKeyOf(client.object);
  const setting = `**${client.object.metadata.name}** is set to use ${targetText(address, service)}.`;
  return {
    order: fromPod === undefined || url === undefined ? undefined : { fromPod, url, browser: 'resource' },
    factAfter: (walk) => ({
      text: `${setting} ${outcomeText(walk, service)}`,
      object,
      field: { object, path: address.setting.path },
      ...(walk !== undefined && walk.outcome !== 'answered' && { isFailure: true }),
    }),
  };
}

function outcomeText(walk: PacketWalk | undefined, service: Service | undefined): string {
  if (service === undefined) return 'It isn’t in your files, so we didn’t try it.';
  if (walk === undefined) return 'We didn’t try it.';
  return `We tried that port from its pod, ${walk.outcome === 'answered' ? 'and it’s open' : 'but couldn’t connect'}.`;
}

/** It is put together from the parts of the address, so that no password can slip through in a query or an option. */
function targetText({ setting, scheme, host, port }: Address, service: Service | undefined): string {
  if (setting.isSecret) {
    const secret =
      setting.source?.object.kind === 'Secret' ? `Secret \`${setting.source.object.metadata.name}\`` : 'a Secret';
    return service === undefined
      ? `the database that ${secret} names`
      : `Service \`${service.metadata.name}\`, through ${secret}`;
  }
  const number = port ?? service?.spec.ports?.[0]?.port;
  const server = number === undefined ? host : `${host}:${number}`;
  if (scheme === undefined) return `\`${server}\``;
  const [, user] = /:\/\/([^:@/\s]*):\S*@/.exec(setting.text) ?? [];
  const [, name = ''] = /^[^/?;\s]*(\/[\w-]+)(?=$|[?;\s])/.exec(setting.text.replace(/^.*(?:@|:\/\/)/, '')) ?? [];
  return `\`${scheme}://${user === undefined ? '' : `${user}:${HIDDEN}@`}${server}${name}\``;
}
