// Checks that a Service has the port that a route or an address names.
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { isUnreadable } from '../look-up.ts';
import type { Finding, Link } from '../model-types.ts';
import { brokenLink, replacement, unknownLink } from '../named-link.ts';
import { rows } from '../note-rows.ts';
import { bestName } from '../repairs/best-repair.ts';
import type { Surroundings } from '../surroundings.ts';

const causes = defineWording({
  portMissing: (evidence: {
    name: string;
    port: string | number;
    ports: readonly ServicePort[];
    isName: boolean;
    value: string | number | undefined;
    ofContainer: ServicePort | undefined;
    path: Path;
  }) => {
    const { name, port, ports, isName, value, ofContainer, path } = evidence;
    const text = isName
      ? 'Use the name of a port of the Service'
      : ofContainer === undefined
        ? 'Use a port of the Service'
        : 'Use the Service port, not the container port';
    return {
      because: `Service ${name} has no port ${port}; it has ${listed([...new Set(ports.map((each) => (isName && each.name ? `${each.name} (${each.port})` : String(each.port))))]) || 'none'}`,
      repair: value === undefined ? safe(text) : replacement({ path }, value, safe(text)),
      note: rows(['Wants', port], ['Service has', ports.map((each) => (isName && each.name) || each.port)]),
    };
  },
});

/** Breaks a whole link to a Service if no version of it has the port. `effect.path` is the field with the port. */
export function withServicePort(
  link: Link,
  port: number | string,
  effect: Pick<Finding, 'state' | 'outcome' | 'path'>,
  around: Surroundings,
): Link {
  const services = link.targets as readonly Service[];
  if (link.state !== 'whole' || services.some(({ spec }) => spec.type === 'ExternalName')) return link;
  const ports = portsOf(services);
  if (ports.some((each) => each.port === port || each.name === port)) return link;
  const { name } = link.wants;
  if (isUnreadable(link.wants, around))
    return unknownLink(link, `a manifest of Service ${name} cannot be read`, services);
  const isName = typeof port === 'string';
  const { path } = effect;
  const names = ports.flatMap((each) => each.name ?? []);
  const near = bestName({ from: link.from, path }, String(port), names, around);
  const ofContainer = ports.find(({ targetPort }) => targetPort === port);
  const meant =
    ofContainer ??
    ports.find((each) => near !== undefined && each.name === near) ??
    (ports.length === 1 ? ports[0] : undefined);
  const value = isName ? meant?.name || undefined : meant?.port;
  return brokenLink(
    link,
    {
      name: 'missing-service-port',
      about: [link.wants.namespace, name, port],
      ...effect,
      ...causes.portMissing({ name, port, ports, isName, value, ofContainer, path }),
    },
    services,
  );
}

export function portsOf(services: readonly Service[]): readonly ServicePort[] {
  return services.flatMap(({ spec }) => spec.ports ?? []);
}
