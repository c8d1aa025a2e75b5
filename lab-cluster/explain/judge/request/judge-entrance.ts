// Why does no proxy serve an Ingress or a route? It has no controller, another class, or a Gateway that rejects it.
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { MistakeName } from '../../../base/causes/catalogue.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { RequestCause } from '../../../pictures/request/cause-types.ts';
import { say, strong } from '../../request-flow/wording.ts';
import type { WhySource } from '../question.ts';
import { whyOf } from '../why.ts';
import { adviceOf, cite, fromMistake, kindAndName, mistakeIn } from './citations.ts';
import { type Reason, requestCauseOf } from './reason.ts';

const LABELS: Readonly<Partial<Record<MistakeName, string>>> = {
  'missing-gateway': 'no such Gateway',
  'missing-reference-grant': 'no ReferenceGrant',
  'route-not-accepted': 'route not accepted',
  'ingress-rule-ignored': 'rule ignored',
  'ingress-path-is-literal': 'path is not a pattern',
};

/** For an object that has no address to which a request could go. */
export function judgeEntrance(object: KubeObject, source: WhySource): RequestCause {
  return requestCauseOf(unservedRoute(object, source));
}

export function unservedRoute(object: KubeObject, source: WhySource): Reason {
  const mistakes = source.application().mistakesOf(object);
  const ofClass = object.kind === 'Ingress' ? wrongClass(object as Ingress, source) : undefined;
  const mistake = mistakes.find(({ name }) => name in LABELS);
  const found = ofClass ?? (mistake && mistakenRoute(mistake, source));
  if (found !== undefined) return found;
  const { short, repair, verdict } = whyOf(source, object);
  return {
    type: short ? 'no-controller' : 'unknown',
    station: 'route',
    blames: verdict === 'broken' ? 'application' : 'unknown',
    object,
    label: 'rule not served',
    detail: short?.headline ?? 'the proxy has no such rule; cause not known',
    because: say`no proxy serves this rule of ${kindAndName(object)}${short ? `: ${short.headline}` : ', and the simulation does not know why'}`,
    advice: repair,
  };
}

export function mistakenRoute(mistake: Mistake, source: WhySource): Reason {
  return {
    ...fromMistake(mistake, source),
    type: 'route-rejected',
    station: 'route',
    label: LABELS[mistake.name] ?? 'rule not served',
  };
}

function wrongClass(ingress: Ingress, source: WhySource): Reason | undefined {
  const link = source
    .application()
    .linksOf(ingress)
    .find(({ wants }) => wants.kind === 'IngressClass');
  if (link === undefined || link.state === 'whole') return undefined;
  const mistake = mistakeIn(ingress, 'missing-class', source);
  const wanted = link.wants.name;
  const common = {
    station: 'route',
    blames: 'application',
    object: ingress,
    advice: mistake && adviceOf(mistake, source),
  } as const;
  const classes = source.list('ingressclasses');
  const [first] = classes;
  if (first === undefined)
    return (
      mistake && {
        ...common,
        type: 'no-controller',
        label: 'no controller',
        detail: 'no ingress controller is installed',
        because: say`an Ingress is only a set of rules, and the cluster has ${strong('no ingress controller')} to serve them`,
      }
    );
  // Some controllers take an Ingress without a class.
  if (mistake === undefined && wanted === '') return undefined;
  const names = listed(classes.map(({ metadata }) => metadata.name));
  const own = wanted === '' ? 'no class' : `class ${wanted}`;
  return {
    ...common,
    type: 'wrong-class',
    label: wanted === '' ? 'no ingress class' : 'wrong ingress class',
    detail: `the Ingress has ${own}; the cluster has ${names}`,
    because: say`${kindAndName(ingress)} has ${strong(own)}, and the cluster has only ${classes.length === 1 ? 'the class' : 'the classes'} ${strong(names)}`,
    fields: [cite(ingress, link.path, wanted || 'not set'), cite(first, ['metadata', 'name'], first.metadata.name)],
  };
}
