// Why does an Ingress not answer, although its links are whole? A Service behind it fails, or no controller has taken
// it.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Ingress } from '../../../../api/networking/ingress/types.ts';
import { ANSWER_CAUSES } from '../../../../base/causes/catalogue.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { servicesBehind } from '../../../../manifests/application/assumptions/assumed-backends.ts';
import {
  controllerWorkloads,
  hasAddress,
  servingController,
} from '../../../../manifests/application/ingress-controller.ts';
import { unsimulatedController } from '../../assumptions.ts';
import { isAboutRequest } from '../../call-cause.ts';
import { podsBehind } from '../../owned-pods.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { routingCauses } from '../../wording/routing.ts';
import { failingPart } from '../../wording/shared.ts';
import { refusalOf } from '../forbidden.ts';

/** A controller is installed together with its class, and needs this long to start. */
const START_MS = 60_000;

export const ingressWithoutBackend = defineQuestion<Ingress>({
  kinds: ['Ingress'],
  cause: 'no-controller',
  answer(ingress, source, ask) {
    const services = servicesBehind(ingress, source.application().around);
    for (const service of services) {
      const found = ask(service);
      if (found === undefined || isAboutRequest(found)) continue;
      const isReached = found.cause === 'call-fails' || ANSWER_CAUSES.some((cause) => cause === found.cause);
      if (isReached) return failingPart('leadsToError', service, found);
      return failingPart(
        services.some((other) => ask(other) === undefined) ? 'routesSome' : 'routesNone',
        service,
        found,
      );
    }
    const { around } = source.application();
    const isTaken =
      servingController(ingress, around)?.servesWithoutAddress && controllerWorkloads(ingress, around).length > 0;
    if (isTaken || hasAddress(ingress)) return stoppedController(ingress, source, ask);
    const { ingressClassName } = ingress.spec;
    const isJustInstalled = source
      .list('ingressclasses')
      .some(
        ({ metadata }) =>
          metadata.name === ingressClassName && source.dateMs - parseDateMs(metadata.creationTimestamp) < START_MS,
      );
    const isStarting = isJustInstalled && unsimulatedController(ingress, source) === undefined;
    return { ...routingCauses.noAddress({ ingressClassName }), type: isStarting ? 'transient' : 'awaits-controller' };
  },
});

/** The address stays in the status when the controller stops. */
function stoppedController(ingress: Ingress, source: WhySource, ask: Ask): Finding | undefined {
  const controllers = controllerWorkloads(ingress, source.application().around);
  const [controller] = controllers;
  if (controller === undefined) return undefined;
  const ready = controllers.flatMap((each) => podsBehind(each, source).filter(isPodReady));
  const denials = ready.map((pod) => refusalOf(pod, source, hasAddress(ingress) ? 'list' : undefined));
  const [denial] = denials;
  if (denial !== undefined && !denials.includes(undefined))
    return {
      ...denial,
      ...routingCauses.controllerDenied({ controller, found: denial, wasServed: hasAddress(ingress) }),
    };
  if (ready.length > 0) return undefined;
  const found = ask(controller);
  return { ...found, ...routingCauses.controllerDown({ controller, found }) };
}
