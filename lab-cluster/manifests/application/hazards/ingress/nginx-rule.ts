// Applies a search to the Ingresses that ingress-nginx serves.
import type { Ingress } from '../../../../api/networking/ingress/types.ts';
import { type NginxController, nginxControllerOf } from '../../ingress-nginx.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule, type Rule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';

export function forNginx(
  find: (ingress: Ingress, controller: NginxController, around: Surroundings) => Iterable<Omit<Finding, 'object'>>,
): Rule<Finding> {
  return defineRule<Finding, Ingress>({
    kinds: ['Ingress'],
    find(object, around) {
      const controller = nginxControllerOf(object, around);
      return controller === undefined
        ? []
        : [...find(object, controller, around)].map((hazard) => ({ ...hazard, object }));
    },
  });
}
