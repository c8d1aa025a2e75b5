// Why does an Ingress not answer, although its links are whole? A Service behind it fails, or no controller has taken it.
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { servicesBehind } from '../../../clients/application/assumptions/assumed-backends.ts';
import { lostBehindProxy } from './packet-lost.ts';
import { defineQuestion } from './question.ts';
import { ingressCauses } from './wording/ingress-without-backend.ts';

export const ingressWithoutBackend = defineQuestion<Ingress>({
  kinds: ['Ingress'],
  cause: 'no-controller',
  answer(ingress, source, ask) {
    const services = servicesBehind(ingress, source.application().around);
    for (const service of services) {
      const found = ask(service) ?? lostBehindProxy(service, source);
      if (found === undefined) continue;
      const hasOthers = services.length > 1;
      return { ...found, ...ingressCauses.serviceFails({ hasOthers, found, serviceName: service.metadata.name }) };
    }
    if ((ingress.status.loadBalancer.ingress ?? []).length > 0) return undefined;
    return { ...ingressCauses.noController({ ingressClassName: ingress.spec.ingressClassName }), awaitsController: true };
  },
});
