// The variables that tell a container the addresses of Services, also in the form of Docker's links.
// Models pkg/kubelet/envvars/envvars.go, and getServiceEnvVarMap of pkg/kubelet/kubelet_pods.go.
import type { Pod } from '../../../api/core/pod/types.ts';
import { services } from '../../../api/core/service/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { Client } from '../../client/client.ts';
import { createInformer, type StartableInformer } from '../../client/informer.ts';
import type { Sim, Task } from '../../../base/sim/sim.ts';

/** Every container gets the variables of this Service. */
const MASTER_KEY = 'default/kubernetes';

/** The kubelet adds this annotation to static pods. */
const CONFIG_SOURCE = 'kubernetes.io/config.source';

export class ServiceVariables {
  readonly #services: StartableInformer<Service>;
  /**
   * By namespace, and for containers without links to Services by an empty text. Containers with the same variables
   * share a map.
   */
  readonly #known = new Map<string, ReadonlyMap<string, string>>();

  constructor(sim: Sim, client: Client) {
    this.#services = createInformer<Service>(sim, client, services);
    this.#services.addIndex('namespace', ({ metadata }) => [metadata.namespace ?? '']);
    const forget = ({ metadata: { namespace = '', name } }: Service): void => {
      if (`${namespace}/${name}` === MASTER_KEY) this.#known.clear();
      else this.#known.delete(namespace);
    };
    this.#services.handle({ add: forget, update: forget, delete: forget });
  }

  start(): void {
    this.#services.start();
  }

  /**
   * The variables for the Services that exist now. Static pods do not wait for the API server, because it can be one of
   * them.
   */
  *of({ metadata, spec }: Pod): Task<ReadonlyMap<string, string>> {
    if (metadata.annotations?.[CONFIG_SOURCE] === undefined) yield* this.#services.waitForSync();
    const namespace = spec.enableServiceLinks === false ? '' : (metadata.namespace ?? '');
    let known = this.#known.get(namespace);
    if (known === undefined) {
      known = new Map(this.#linked(namespace).flatMap(variablesOf));
      this.#known.set(namespace, known);
    }
    return known;
  }

  /** The numbered TCP ports to which the Services of a pod send. */
  targetPortsOf({ metadata }: Pod): readonly number[] {
    return this.#services
      .byIndex('namespace', metadata.namespace ?? '')
      .filter(
        ({ spec: { selector = {} } }) => Object.keys(selector).length > 0 && matchesLabels(selector, metadata.labels),
      )
      .flatMap(({ spec }) => spec.ports ?? [])
      .flatMap(({ protocol = 'TCP', targetPort }) =>
        protocol === 'TCP' && typeof targetPort === 'number' ? [targetPort] : [],
      );
  }

  #linked(namespace: string): readonly Service[] {
    const own = this.#services.byIndex('namespace', namespace).filter(hasAddress);
    const master = this.#services.get(MASTER_KEY);
    // A Service of the pod's own namespace takes the place of the master Service if it has the same name.
    const isReplaced = own.some(({ metadata }) => metadata.name === master?.metadata.name);
    return [...own, ...(master === undefined || isReplaced ? [] : [master])].sort((a, b) =>
      a.metadata.name < b.metadata.name ? -1 : 1,
    );
  }
}

function hasAddress({ spec: { clusterIP = '' } }: Service): boolean {
  return clusterIP !== '' && clusterIP !== 'None';
}

function variablesOf({
  metadata,
  spec: { clusterIP = '', ports = [] },
}: Service): readonly (readonly [string, string])[] {
  const prefix = variableName(metadata.name);
  const [first] = ports;
  const named = ports.filter(({ name = '' }) => name !== '');
  return [
    [`${prefix}_SERVICE_HOST`, clusterIP],
    [`${prefix}_SERVICE_PORT`, String(first?.port ?? '')],
    ...named.map(({ name = '', port }) => [`${prefix}_SERVICE_PORT_${variableName(name)}`, String(port)] as const),
    ...ports.flatMap(({ port, protocol = 'TCP' }, index) => {
      const url = `${protocol.toLowerCase()}://${clusterIP}:${port}`;
      const link = `${prefix}_PORT_${port}_${protocol}`;
      return [
        ...(index === 0 ? [[`${prefix}_PORT`, url] as const] : []),
        [link, url] as const,
        [`${link}_PROTO`, protocol.toLowerCase()] as const,
        [`${link}_PORT`, String(port)] as const,
        [`${link}_ADDR`, clusterIP] as const,
      ];
    }),
  ];
}

function variableName(name: string): string {
  return name.toUpperCase().replaceAll('-', '_');
}
