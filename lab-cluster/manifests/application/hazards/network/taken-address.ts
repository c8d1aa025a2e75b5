// Two objects claim something that the cluster has only once: the host and path of an Ingress, or a node port.
import type { Service } from '../../../../api/core/service/types.ts';
import type { Ingress } from '../../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';
import { type Derived, wordsOf } from '../../wording.ts';
import { isSameObject, nameOf } from '../reading/neighbours.ts';

interface Claim {
  readonly object: KubeObject;
  readonly key: string;
  readonly path: Path;
  readonly because: Finding['because'];
  /** The pods behind a node port. */
  readonly pods?: string;
}

const causes = defineWording({
  taken: (evidence: {
    isPort: boolean;
    first: Claim;
    namespace: string | undefined;
    object: KubeObject;
    address: Derived<string>;
    path: Path;
  }) => {
    const { isPort, first, namespace, object, address, path } = evidence;
    const other = `${nameOf(first.object)}${namespace === undefined || namespace === object.metadata.namespace ? '' : ` in namespace ${namespace}`}`;
    return {
      state: isPort ? 'is rejected' : 'is rejected or gets no requests',
      because: `${other} has ${wordsOf(address)} too, and only one of them can have it`,
      repair: isPort
        ? { ...safe('Choose another port, or remove nodePort'), edits: [{ op: 'remove', path }] }
        : safe('Give each Ingress its own host or path'),
    };
  },
  nodePort: ({ nodePort }: { nodePort: number }) => ({ because: `the node port ${nodePort}` }),
  route: ({ path, host }: { path: string; host: string }) => ({
    because: `the path ${path} ${host === '' ? 'without a host' : `of the host ${host}`}`,
  }),
});

export const takenAddress = defineRule<Finding>({
  kinds: ['Ingress', 'Service'],
  *find(object, around) {
    for (const claim of claimsOf(object)) {
      const { key, path, because: address } = claim;
      const rivals = around.index(allClaims).get(key) ?? [];
      const [first] = rivals;
      // The first one keeps the address.
      if (first === undefined || isSameObject(first.object, object)) continue;
      if (around.scope === 'files' && isAlternative(claim, rivals)) continue;
      const { namespace } = first.object.metadata;
      const isPort = object.kind === 'Service';
      yield {
        name: isPort ? 'port-taken' : 'route-taken',
        outcome: 'may-fail',
        object,
        path,
        ...causes.taken({ isPort, first, namespace, object, address, path }),
      };
      return;
    }
  },
});

/**
 * Services for the same pods are versions of one Service, and many rivals for a node port are the steps of a tutorial.
 */
function isAlternative({ pods }: Claim, rivals: readonly Claim[]): boolean {
  return pods !== undefined && (rivals.length > 2 || rivals[0]?.pods === pods);
}

function allClaims(around: Surroundings): ReadonlyMap<string, readonly Claim[]> {
  const created = ({ metadata }: KubeObject): string => metadata.creationTimestamp ?? '~';
  const ingresses = around
    .ofKind('Ingress')
    .toSorted((one, other) => (created(one) < created(other) ? -1 : Number(created(one) > created(other))));
  return grouped([...ingresses, ...around.ofKind('Service')].flatMap(claimsOf), ({ key }) => [key]);
}

function claimsOf(object: KubeObject): readonly Claim[] {
  const { annotations = {}, namespace } = object.metadata;
  if (object.kind === 'Service') {
    const { ports = [], selector } = (object as Service).spec;
    // A stored Service has its ports.
    return ports.flatMap(({ nodePort, protocol }, index) =>
      !nodePort || object.metadata.uid !== undefined
        ? []
        : {
            object,
            key: `${nodePort}/${protocol}`,
            path: ['spec', 'ports', index, 'nodePort'],
            ...causes.nodePort({ nodePort }),
            pods: `${namespace}/${JSON.stringify(selector)}`,
          },
    );
  }
  const { ingressClassName = annotations['kubernetes.io/ingress.class'] ?? '', rules = [] } = (object as Ingress).spec;
  // A canary shares its route on purpose. Clouds make a load balancer for each Ingress.
  if (
    Object.keys(annotations).some((key) => /canary|^alb\.|mergeable|router\.entrypoints/.test(key)) ||
    /^(?:alb|gce.*|tailscale)$/.test(ingressClassName)
  )
    return [];
  return rules.flatMap(({ host = '', http }, index) =>
    (http?.paths ?? []).map(({ path = '/', pathType }, place) => ({
      object,
      key: `${ingressClassName} ${host} ${path} ${pathType === 'Exact'}`,
      path: ['spec', 'rules', index, 'http', 'paths', place, 'path'],
      ...causes.route({ path, host }),
    })),
  );
}
