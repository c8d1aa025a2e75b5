// ingress-nginx speaks plain HTTP with a backend unless an annotation says otherwise, whatever the port is called.
import type { Service, ServicePort } from '../../../../api/core/service/types.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { annotationOf, PREFIX } from '../../../../unix/servers/ingress/rules/annotations.ts';
import { settingsOf } from '../../container-settings.ts';
import { defineWording } from '../../finding.ts';
import { pathsOf } from '../../ingress-controller.ts';
import { annotationPath } from '../../ingress-nginx.ts';
import { nginxOf, runningContainers } from '../../listening.ts';
import { rows } from '../../note-rows.ts';
import type { Surroundings } from '../../surroundings.ts';
import { forNginx } from './nginx-rule.ts';

interface Protocol {
  readonly hasTls: boolean;
  /** The program is known. Otherwise only the name and number of the port suggest it. */
  readonly isSure: boolean;
}

const TLS_PORTS = [443, 6443, 8443, 9443];

const causes = defineWording({
  wrongProtocol: (evidence: {
    found: Protocol;
    protocol: string;
    port: ServicePort | undefined;
    name: string;
    value: string;
  }) => {
    const { found, protocol, port, name, value } = evidence;
    return {
      state: found.hasTls ? 'answers 400 or 502' : 'answers 502',
      because: `ingress-nginx sends ${protocol} to port ${port?.port} of Service ${name}, which ${found.isSure ? 'expects' : 'seems to expect'} ${value}`,
      note: rows(['Sends', protocol], ['Expects', [value]]),
      repair: {
        ...safe(`Set the annotation backend-protocol to ${value}`),
        edits: [{ op: 'set', path: annotationPath('backend-protocol'), value }],
      },
    };
  },
});

export const backendProtocol = forNginx(function* (ingress, _, around) {
  const { annotations, namespace } = ingress.metadata;
  const protocol = annotationOf(annotations, 'backend-protocol')?.toUpperCase() ?? 'HTTP';
  if (!/^HTTPS?$/.test(protocol) || annotations?.[`${PREFIX}ssl-passthrough`] === 'true') return;
  for (const { place, path } of pathsOf(ingress)) {
    const { name = '', port: wanted } = place.backend.service ?? {};
    const [service] = around.named<Service>({ kind: 'Service', namespace, name });
    const port = service?.spec.ports?.find((each) =>
      wanted?.name === undefined ? each.port === wanted?.number : each.name === wanted.name,
    );
    const found = service && port && protocolOf(service, port, around);
    if (found === undefined || found.hasTls === (protocol === 'HTTPS')) continue;
    const value = found.hasTls ? 'HTTPS' : 'HTTP';
    yield {
      name: 'ingress-backend-protocol',
      outcome: found.isSure ? 'fails' : 'may-fail',
      path: found.hasTls ? [...path, 'backend', 'service', 'port'] : annotationPath('backend-protocol'),
      ...causes.wrongProtocol({ found, protocol, port, name, value }),
    };
    return;
  }
});

export function protocolOf({ metadata, spec }: Service, port: ServicePort, around: Surroundings): Protocol | undefined {
  const { targetPort = port.port } = port;
  const [workload] =
    spec.selector === undefined ? [] : around.selected(metadata.namespace, { matchLabels: spec.selector });
  const containers = workload === undefined ? [] : runningContainers(workload);
  const declared = containers
    .flatMap(({ container }) => container.ports ?? [])
    .find(({ name, containerPort }) => name === targetPort || containerPort === targetPort);
  const number = declared?.containerPort ?? targetPort;
  for (const placed of containers) {
    const nginx = workload && nginxOf(placed.container, settingsOf(workload, placed, around), around);
    const listens =
      nginx?.directives.filter(
        ({ name, values }) => name === 'listen' && values[0]?.replace(/^.*:/, '') === String(number),
      ) ?? [];
    if (listens.length > 0) return { hasTls: listens.some(({ values }) => values.includes('ssl')), isSure: true };
    if (nginx?.hasDefaultServer === true && nginx.isComplete && number === 80) return { hasTls: false, isSure: true };
    const probes = [placed.container.readinessProbe, placed.container.livenessProbe].flatMap(
      (probe) => probe?.httpGet ?? [],
    );
    const probe = probes.find((each) => each.port === number || each.port === declared?.name);
    // A server that answers a plain probe may accept TLS on the same port.
    if (probe !== undefined) return probe.scheme === 'HTTPS' ? { hasTls: true, isSure: false } : undefined;
  }
  const names = [port.appProtocol, port.name, declared?.name];
  if (
    TLS_PORTS.includes(Number(number)) &&
    !names.includes('http') &&
    (workload !== undefined || names.includes('https'))
  )
    return { hasTls: true, isSure: false };
  return number === 80 ? { hasTls: false, isSure: false } : undefined;
}
