// A built-in object can name its controller: a provisioner, an ingress controller, a scheduler. The simulation may not
// have it.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { creatorOfClass } from './installed-classes.ts';
import { placeholderFor, asPlaceholder } from './installed-programs.ts';
import { definitionOf } from './known-image.ts';
import { clusterAssumptions } from './wording/cluster.ts';

/** Where an object names its controller, or the class that names it. */
interface Naming {
  readonly role: string;
  readonly path: Path;
  readonly classKind?: string;
}

const NAMINGS: Readonly<Record<string, Naming>> = {
  StorageClass: { role: 'provisioner', path: ['provisioner'] },
  CSIDriver: { role: 'storage driver', path: ['metadata', 'name'] },
  PersistentVolumeClaim: { role: 'provisioner', path: ['spec', 'storageClassName'], classKind: 'StorageClass' },
  IngressClass: { role: 'ingress controller', path: ['spec', 'controller'] },
  Ingress: { role: 'ingress controller', path: ['spec', 'ingressClassName'], classKind: 'IngressClass' },
  GatewayClass: { role: 'gateway controller', path: ['spec', 'controllerName'] },
  Gateway: { role: 'gateway controller', path: ['spec', 'gatewayClassName'], classKind: 'GatewayClass' },
  Service: { role: 'load balancer class', path: ['spec', 'loadBalancerClass'] },
  Pod: { role: 'scheduler', path: ['spec', 'schedulerName'] },
};

const SIMULATED =
  /^(?:k8s\.io\/.*nginx.*|traefik\.io\/ingress-controller|default-scheduler|kubernetes\.io\/no-provisioner|disk\.csi\.cloud\.lab)$/;

export const unsimulatedController = defineRule<Assumption>({
  kinds: Object.keys(NAMINGS),
  find(object, around) {
    const naming = NAMINGS[object.kind];
    const className =
      naming?.classKind === 'StorageClass' && !isServed(object) ? valueAt(object, naming.path) : undefined;
    const creator = typeof className === 'string' ? creatorOfClass(className, around) : undefined;
    if (naming !== undefined && creator !== undefined) {
      const words = clusterAssumptions.classOfOperator({
        className: String(className),
        creator: asPlaceholder(creator),
      });
      return [{ name: 'unsimulated-controller', about: 'operator', object, path: naming.path, ...words }];
    }
    const controller = controllerNamedBy(object, around);
    if (naming === undefined || controller === undefined || SIMULATED.test(controller) || isServed(object)) return [];
    const placeholder = placeholderFor(controller, around);
    // Without a program for it, a real cluster would have the same problem. An IngressClass comes with its controller.
    const hasProgram =
      object.kind === 'Pod'
        ? around.index(hasSecondScheduler)
        : object.kind === 'Ingress' || object.kind === 'IngressClass';
    if (placeholder === undefined && !hasProgram) return [];
    const words = clusterAssumptions.controller({
      role: naming.role,
      controller,
      placeholder: placeholder && asPlaceholder(placeholder),
    });
    return [{ name: 'unsimulated-controller', about: 'operator', object, path: naming.path, ...words }];
  },
});

/** Only the static pod of the control plane schedules pods here. */
function hasSecondScheduler(around: Surroundings): boolean {
  const pods = around
    .ofKind<Pod>('Pod')
    .filter(({ metadata, spec }) => metadata.name !== `kube-scheduler-${spec.nodeName}`);
  return pods
    .flatMap(({ spec }) => spec.containers)
    .some(
      (container) =>
        definitionOf(container, around)?.component === 'kube-scheduler' ||
        container.command?.[0]?.endsWith('kube-scheduler'),
    );
}

function controllerNamedBy(object: KubeObject, around: Surroundings): string | undefined {
  const naming = NAMINGS[object.kind];
  const name = naming && valueAt(object, naming.path);
  if (naming === undefined || typeof name !== 'string') return undefined;
  if (naming.classKind === undefined) return name;
  const [named] = around.named({ kind: naming.classKind, name });
  return named && controllerNamedBy(named, around);
}

/** The object shows that its controller has done its work. */
function isServed(object: KubeObject): boolean {
  const conditions = valueAt(object, ['status', 'conditions']);
  return (
    valueAt(object, ['status', 'phase']) === 'Bound' ||
    valueAt(object, ['status', 'loadBalancer', 'ingress', 0]) !== undefined ||
    valueAt(object, ['spec', 'nodeName']) !== undefined ||
    (Array.isArray(conditions) &&
      conditions.some((each) => valueAt(each, ['type']) === 'Accepted' && valueAt(each, ['status']) === 'True'))
  );
}
