// Why does an Ingress not answer, although its links are whole? A Service behind it fails, or no controller has taken it.
import type { Ingress } from '../../api/networking/ingress/types.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { servicesBehind } from '../../manifests/application/assumptions/assumed-backends.ts';
import { isAboutRequest } from './call-cause.ts';
import { ANSWER_CAUSES } from './cause-names.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from './question.ts';
import { ingressCauses } from './wording/ingress-without-backend.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { podsBehind } from './owned-pods.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { isOfIngressNginx } from '../../manifests/application/links/ingress-class.ts';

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
      const serviceName = service.metadata.name;
      const isReached = found.cause === 'call-fails' || ANSWER_CAUSES.some((cause) => cause === found.cause);
      if (isReached) return { ...found, ...ingressCauses.answersBadly({ found, serviceName }) };
      const hasOthers = services.some((other) => other !== service && ask(other) === undefined);
      return { ...found, ...ingressCauses.serviceFails({ hasOthers, found, serviceName }) };
    }
    if ((ingress.status.loadBalancer.ingress ?? []).length > 0) return stoppedController(ingress, source, ask);
    const { ingressClassName } = ingress.spec;
    const isJustInstalled = source
      .list('ingressclasses')
      .some(({ metadata }) => metadata.name === ingressClassName && source.dateMs - parseDateMs(metadata.creationTimestamp) < START_MS);
    return { ...ingressCauses.noController({ ingressClassName }), awaitsController: true, ...(isJustInstalled && { isTransient: true }) };
  },
});

/** The address stays in the status when the controller stops. */
function stoppedController(ingress: Ingress, source: WhySource, ask: Ask): Finding | undefined {
  const { around } = source.application();
  const controllers = isOfIngressNginx(ingress, around) ? around.index(nginxControllers) : [];
  const [controller] = controllers;
  if (controller === undefined || controllers.some((each) => podsBehind(each, source).some(isPodReady))) return undefined;
  const found = ask(controller);
  return { ...found, ...ingressCauses.controllerDown({ controller, found }) };
}

function nginxControllers(around: Surroundings): readonly KubeObject[] {
  const workloads = [...around.ofKind('Deployment'), ...around.ofKind('DaemonSet')];
  return workloads.filter((each) => workloadOf(each)?.spec.containers.some(({ image }) => image?.includes('ingress-nginx/controller')));
}
