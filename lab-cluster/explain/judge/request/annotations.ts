// Which setting of an Ingress makes its controller deny every request, ignore a rule, or leave out a rewrite?
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { meantAnnotation } from '../../../manifests/application/hazards/ingress/nginx-annotations.ts';
import { missingGroupOf } from '../../../manifests/application/hazards/ingress/nginx-paths.ts';
import type { RefusingSetting } from '../../../unix/network.ts';
import type { WhySource } from '../question.ts';
import { mistakeIn } from './citations.ts';
import { chosenRoute, type FailedCall } from './failed-call.ts';
import { mistakenRoute } from './judge-entrance.ts';
import type { Reason } from './reason.ts';

const IGNORING: readonly RefusingSetting[] = ['annotation', 'unknown entry point', 'external name', 'default backend'];

/** The mistake of the model that explains why the controller has answered by itself. */
export function mistakenSetting(call: FailedCall, setting: RefusingSetting): Reason | undefined {
  const route = chosenRoute(call);
  const mistakes = route && IGNORING.includes(setting) ? call.source.application().mistakesOf(route) : [];
  const ignoring = mistakes.find(
    ({ name, path }) =>
      name === 'ingress-rule-ignored' && path.includes('defaultBackend') === (setting === 'default backend'),
  );
  if (ignoring !== undefined) return mistakenRoute(ignoring, call.source);
  if (setting !== 'annotation') return undefined;
  // The controller checks the values before it reads the Secret.
  const invalid = mistakes.find(({ name, outcome }) => name === 'ingress-annotation-value' && outcome === 'fails');
  const mistake = invalid ?? mistakes.find(({ name }) => name === 'ingress-auth-secret');
  const label = invalid ? 'invalid annotation' : 'no usable auth Secret';
  return mistake && { ...mistakenRoute(mistake, call.source), type: 'server-setting', label };
}

/** The Ingress relies on a rewrite of ingress-nginx, and another controller serves it. */
export function rewriteOfNginx(route: KubeObject, source: WhySource): Reason | undefined {
  const mistake = mistakeIn(route, 'ingress-annotation-of-nginx', source);
  return mistake && String(mistake.path.at(-1)).endsWith('/rewrite-target')
    ? mistakenRoute(mistake, source)
    : undefined;
}

/** The capture group that rewrite-target uses, and that the matched path of the Ingress lacks. */
export function missingRewriteGroup(route: KubeObject | undefined, path: string | undefined): number | undefined {
  const target =
    route?.kind === 'Ingress' ? route.metadata.annotations?.['nginx.ingress.kubernetes.io/rewrite-target'] : undefined;
  return target === undefined || path === undefined ? undefined : missingGroupOf(target, path);
}

/** The key of an annotation that was meant as rewrite-target, but is misspelt or has another prefix. */
export function ignoredRewriteOf(route: KubeObject | undefined): string | undefined {
  if (route?.kind !== 'Ingress') return undefined;
  const { annotations = {} } = route.metadata;
  return Object.keys(annotations).find((key) => meantAnnotation(key, annotations) === 'rewrite-target');
}
