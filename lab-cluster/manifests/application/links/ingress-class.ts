// Links an Ingress to its class, or to the default class.
import { hasAddress, servingController } from '../ingress-controller.ts';
import {
  CLASS_ANNOTATION,
  controllerToInstall,
  DEFAULT_CLASS_ANNOTATION,
  type IngressController,
} from '../../../api/networking/ingress/controllers.ts';
import type { IngressClass } from '../../../api/networking/ingress-class/kind.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namedLink, type Need, replacement, unknownLink, wholeLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';

const STATE = 'routes no requests';
const CONTROLLER_IMAGES =
  /ingress|(?:^|\/|library-)traefik(?:[:@]|$)|contour|kong|istio|cilium|load-balancer-controller/;

const causes = defineWording({
  classMissing: ({ name, controller }: { name: string; controller: IngressController | undefined }) => ({
    state: STATE,
    because: `there is no IngressClass ${name}`,
    advice: safe(
      `Install ${controller?.name ?? 'the ingress controller of that class'}, or correct spec.ingressClassName${caveatOf(controller)}`,
    ),
  }),
  unserved: () => ({ state: STATE, note: { title: 'No controller serves the Ingress.' } }),
  noController: ({ controller }: { controller: IngressController | undefined }) => ({
    because: 'no ingress controller is installed',
    repair: safe(`Install an ingress controller, for example ${controller?.name}${caveatOf(controller)}`),
  }),
  noClass: ({ names, need, first }: { names: readonly string[]; need: Need; first: string }) => {
    const text = `Set spec.ingressClassName to ${names.join(' or ')}`;
    return {
      because: 'no ingress controller has picked it up, because it names no class',
      repair: names.length === 1 ? replacement(need, first, safe(text)) : safe(text),
    };
  },
});

function caveatOf(controller: IngressController | undefined): string {
  return controller?.caveat === undefined ? '' : `. ${controller.caveat}`;
}

export const ingressClass = defineRule<Link, Ingress>({
  kinds: ['Ingress'],
  find(ingress, around) {
    const old = ingress.metadata.annotations?.[CLASS_ANNOTATION];
    const name = old ?? ingress.spec.ingressClassName;
    const path = old === undefined ? ['spec', 'ingressClassName'] : ['metadata', 'annotations', CLASS_ANNOTATION];
    const need = { from: ingress, path, role: 'needs', wants: { kind: 'IngressClass', name: name ?? '' } } as const;
    if (name === undefined) return [withoutClass(need, ingress, around)];
    const link = namedLink(
      need,
      {
        name: 'missing-class',
        outcome: 'fails',
        ...causes.classMissing({ name, controller: controllerToInstall(ingress) }),
      },
      around,
    );
    // A controller compares the annotation with its own option, and needs no IngressClass for it.
    const mayWork =
      old !== undefined && (around.scope === 'files' || hasAddress(ingress) || around.index(controllers).isInstalled);
    return [
      link.state === 'broken' && mayWork
        ? unknownLink(need, `only the controller knows whether ${name} is its class`)
        : link,
    ];
  },
});

function withoutClass(need: Need, ingress: Ingress, around: Surroundings): Link {
  const { classes, isInstalled, takesUnclassed } = around.index(controllers);
  const standard = classes.filter(({ metadata }) => metadata.annotations?.[DEFAULT_CLASS_ANNOTATION] === 'true');
  // The API server writes the default class only into a new Ingress.
  if (standard.length > 0 && ingress.metadata.uid === undefined) return wholeLink(need, standard);
  const fault = {
    name: 'missing-class',
    outcome: around.scope === 'cluster' ? 'fails' : 'may-fail',
    ...causes.unserved(),
  } as const;
  const unknown = unknownLink(need, 'it names no class, and only some controllers take such an Ingress');
  if (hasAddress(ingress) || takesUnclassed) return unknown;
  const names = classes.map(({ metadata }) => metadata.name);
  const [first] = names;
  if (first === undefined) {
    const controller = controllerToInstall(ingress);
    const words = causes.noController({ controller });
    return around.scope === 'files' || isInstalled
      ? unknown
      : brokenLink(need, { ...fault, isOfCluster: true, about: [controller?.name], ...words });
  }
  if (servingController(ingress, around)?.takesUnclassed !== false) return unknown;
  return brokenLink(need, { ...fault, isOfCluster: true, ...causes.noClass({ names, need, first }) });
}

interface Controllers {
  readonly classes: readonly IngressClass[];
  readonly isInstalled: boolean;
  readonly takesUnclassed: boolean;
}

function controllers(around: Surroundings): Controllers {
  const containers = [...around.ofKind('Deployment'), ...around.ofKind('DaemonSet')]
    .flatMap((object) => workloadOf(object)?.spec.containers ?? [])
    .filter(({ image = '' }) => CONTROLLER_IMAGES.test(image));
  return {
    classes: around.ofKind<IngressClass>('IngressClass'),
    isInstalled: containers.length > 0,
    takesUnclassed: containers.some(({ args = [] }) =>
      args.some((word) => /^--watch-ingress-without-class(?:=true)?$/.test(word)),
    ),
  };
}
