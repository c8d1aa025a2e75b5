// Finds the classes and controllers that the Ingresses of an application need, and chooses the controller that stands
// in.
import type { IngressClass } from '../../../api/networking/ingress-class/kind.ts';
import {
  controllerOfClass,
  DEFAULT_CLASS_ANNOTATION,
  hintedController,
  INGRESS_CONTROLLERS,
  INGRESS_NGINX,
  type IngressController,
  TRAEFIK,
} from '../../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { dns1123Subdomain } from '../../../api/shared/names/names.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Surroundings } from '../../application/surroundings.ts';
import { workloadsOfController } from '../../application/ingress-controller.ts';
import { usesEntryPointOfChart } from '../../application/traefik.ts';
import type { Need, StandIn } from './need-types.ts';
import { type Absent, replacedField, type Survey, textsAt } from './survey.ts';

export function ingressNeeds(survey: Survey): readonly Need[] {
  const { around } = survey;
  const ingresses = around.ofKind<Ingress>('Ingress');
  if (ingresses.length === 0) return [];
  const own = INGRESS_CONTROLLERS.filter((each) => workloadsOfController(each, around).length > 0);
  const standInOf = (controller: IngressController): StandIn =>
    own.includes(controller) ? {} : standInFor(controller);
  const ofAbsent = survey.absent('IngressClass').flatMap((absent) => {
    const controller = standInController(absent, own, around);
    const needsNoClass = absent.name === '' && controller.takesUnclassed && own.includes(controller);
    return needsNoClass ? [] : classNeed(absent, controller, standInOf(controller));
  });
  const ofUnserved = around.ofKind<IngressClass>('IngressClass').flatMap((object) => {
    const named = controllerOfClass(object.spec.controller);
    const isOwnNginx = own.includes(INGRESS_NGINX) && object.spec.controller?.includes('nginx');
    if (isOwnNginx || (named !== undefined && own.includes(named))) return [];
    const controller = named ?? INGRESS_NGINX;
    return replacedField(
      'ingress controller',
      object,
      ['spec', 'controller'],
      controller.controller,
      standInOf(controller),
    );
  });
  return [
    ...ofAbsent,
    ...(own.includes(INGRESS_NGINX)
      ? []
      : ingresses.filter((each) => hintedController(each) !== TRAEFIK).flatMap(snippetNeeds)),
    ...(own.includes(TRAEFIK) ? [] : ingresses.flatMap(entryPointNeeds)),
    ...ofUnserved,
  ];
}

/** Whether the need is that of Ingresses with neither a class nor hints. */
export function takesAnyController({ kind, name, neededBy }: Need): boolean {
  return (
    kind === 'IngressClass' &&
    name === '' &&
    neededBy.every(({ object }) => hintedController(object as Ingress) === undefined)
  );
}

/** Such Ingresses get the controller that the cluster already runs, and no second one. */
export function forRunningController(need: Need, running: IngressController | undefined): Need {
  const isOpen = takesAnyController(need) && need.standIn.addOn !== undefined;
  return isOpen && running !== undefined ? classNeed(need, running, standInFor(running)) : need;
}

function standInFor({ name }: IngressController): StandIn {
  return { behaviour: `that ${name} serves`, addOn: name };
}

/** The controller that meets the need, if it is the one that the files ask for, or if they name none. */
export function askedController({ kind, name, neededBy, standIn }: Need): IngressController | undefined {
  const controller = INGRESS_CONTROLLERS.find((each) => each.name === standIn.addOn);
  if (kind !== 'IngressClass') return controller === controllerOfClass(name) ? controller : undefined;
  return name === '' || neededBy.some(({ object }) => hintedController(object as Ingress) === controller)
    ? controller
    : undefined;
}

/**
 * ingress-nginx stands in for other products, because it keeps closer to the specification than Traefik. An Ingress
 * without a class and without hints gets the controller that the other files have or ask for.
 */
function standInController(
  { name, neededBy }: Absent,
  own: readonly IngressController[],
  around: Surroundings,
): IngressController {
  const hintIn = (ingresses: readonly KubeObject[]): IngressController | undefined =>
    ingresses.flatMap((each) => hintedController(each as Ingress) ?? [])[0];
  const hinted = hintIn(neededBy.map(({ object }) => object));
  if (name !== '') return hinted ?? INGRESS_NGINX;
  const admitsNginx = around
    .ofKind('NetworkPolicy')
    .some((policy) => JSON.stringify(valueAt(policy, ['spec'])).includes(INGRESS_NGINX.name));
  return own[0] ?? hinted ?? hintIn(around.ofKind('Ingress')) ?? (admitsNginx ? INGRESS_NGINX : TRAEFIK);
}

function classNeed(absent: Absent, { controller, className }: IngressController, standIn: StandIn): Need {
  // The old annotation takes any text, such as azure/application-gateway. No IngressClass can have that name.
  const isOnlyAnnotation = absent.name !== '' && dns1123Subdomain(absent.name).length > 0;
  const words = absent.name.toLowerCase().match(/[a-z\d]+/g) ?? [];
  const name = isOnlyAnnotation ? ['stand-in', ...words].join('-') : absent.name || 'stand-in';
  const annotations = absent.name === '' ? { [DEFAULT_CLASS_ANNOTATION]: 'true' } : {};
  const manifests = [
    { apiVersion: 'networking.k8s.io/v1', kind: absent.kind, metadata: { name, annotations }, spec: { controller } },
  ];
  // A controller takes only one value of the old annotation, but any number of classes.
  const neededBy = absent.neededBy.map((use) => {
    const edits = [
      { op: 'remove', path: use.path } as const,
      { op: 'set', path: ['spec', 'ingressClassName'], value: name } as const,
    ];
    return use.path[0] === 'metadata' && name !== className ? { ...use, edits } : use;
  });
  return {
    ...absent,
    kind: isOnlyAnnotation ? 'ingress controller' : absent.kind,
    neededBy,
    standIn: { ...standIn, manifests },
  };
}

/** The stand-in would refuse the Ingress, and the real controller may not. The warning of the files stays. */
function snippetNeeds(ingress: KubeObject): readonly Need[] {
  const standIn = { behaviour: 'that ignores the snippets' };
  return textsAt(ingress, 'metadata.annotations.#')
    .filter((key) => /^nginx\.ingress\.kubernetes\.io\/.*-snippet$/.test(key))
    .map((key) => replacedField('ingress setting', ingress, ['metadata', 'annotations', key], undefined, standIn))
    .map((need) => ({ ...need, name: 'allow-snippet-annotations' }));
}

/** The real Traefik may have entry points that its chart lacks. */
function entryPointNeeds(ingress: Ingress): readonly Need[] {
  if (usesEntryPointOfChart(ingress)) return [];
  const path = ['metadata', 'annotations', `${TRAEFIK.annotationPrefix}router.entrypoints`];
  return [
    replacedField('ingress entry point', ingress, path, undefined, {
      behaviour: 'that listens on the ports 80 and 443',
    }),
  ];
}
