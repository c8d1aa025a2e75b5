// Links an Ingress to the Services of its paths, and to their ports.
import { INGRESS_NGINX } from '../../../api/networking/ingress/controllers.ts';
import { servingController } from '../ingress-controller.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { Ingress, IngressBackend } from '../../../api/networking/ingress/types.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { namedLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { portsOf, withServicePort } from './service-port-fault.ts';
import { lookUp } from '../look-up.ts';
import type { Surroundings } from '../surroundings.ts';

const causes = defineWording({
  losesRequests: ({ hasOthers }: { hasOthers: boolean }) => ({
    state: hasOthers ? 'routes only some requests' : 'routes no requests',
  }),
  serviceMissing: () => ({ advice: safe('Create the Service, or correct its name in the Ingress') }),
});

export const ingressBackends = defineRule<Link, Ingress>({
  kinds: ['Ingress'],
  *find(ingress, around) {
    const backends = backendsOf(ingress);
    const controller = servingController(ingress, around);
    const usable = backends.filter(([backend]) => mayServe(backend, ingress, around));
    for (const [{ service }, at] of backends) {
      const port = service?.port?.name || service?.port?.number;
      // With this port, the controller of AWS reads the backend from an annotation.
      if (service === undefined || port === undefined || port === 'use-annotation') continue;
      const { state } = causes.losesRequests({ hasOthers: usable.some(([other]) => other.service !== service) });
      const wants = { kind: 'Service', namespace: ingress.metadata.namespace, name: service.name };
      const need = {
        from: ingress,
        path: [...at, 'service', 'name'],
        role: 'routes',
        wants,
        part: String(port),
      } as const;
      const link = namedLink(
        need,
        { name: 'missing-service', outcome: 'fails', state, ...causes.serviceMissing() },
        around,
      );
      const isTarget = portsOf(link.targets as readonly Service[]).some(({ targetPort }) => targetPort === port);
      const path = [...at, 'service', 'port', typeof port === 'string' ? 'name' : 'number'];
      // Unlike other controllers, ingress-nginx also accepts the targetPort of the Service.
      if (isTarget && controller === INGRESS_NGINX) yield link;
      else
        yield withServicePort(
          link,
          port,
          { state, outcome: isTarget && controller === undefined ? 'may-fail' : 'fails', path },
          around,
        );
    }
  },
});

function mayServe({ service }: IngressBackend, { metadata: { namespace } }: Ingress, around: Surroundings): boolean {
  if (service === undefined) return true;
  const found = lookUp<Service>({ kind: 'Service', namespace, name: service.name }, around);
  if (found.is !== 'present') return found.is === 'unknown';
  const wanted = service.port?.name || service.port?.number;
  return portsOf(found.objects).some(({ name, port, targetPort }) => [name, port, targetPort].includes(wanted));
}

function backendsOf({ spec }: Ingress): readonly (readonly [IngressBackend, Path])[] {
  const ofPaths = (spec.rules ?? []).flatMap(({ http }, rule) =>
    (http?.paths ?? []).map(
      ({ backend }, index) => [backend, ['spec', 'rules', rule, 'http', 'paths', index, 'backend']] as const,
    ),
  );
  return spec.defaultBackend === undefined ? ofPaths : [...ofPaths, [spec.defaultBackend, ['spec', 'defaultBackend']]];
}
