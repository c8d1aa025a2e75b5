// Says in advance which annotations of an Ingress no controller will follow. Once a controller has read the Ingress,
// the judge uses that controller's record instead.
import { INGRESS_NGINX, TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { unfollowedByNginx } from '../../../unix/servers/ingress/rules/annotations.ts';
import { unfollowedByTraefik } from '../../../unix/servers/traefik/rules/annotations.ts';
import { servingController } from '../ingress-controller.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { clusterAssumptions } from './wording/cluster.ts';

/** Annotations that the simulation follows elsewhere, and notes of tools that order nothing from a controller. */
const NO_ORDERS =
  /^(?:[^/]*$|kubernetes\.io\/(?:ingress\.class|description|change-cause)$|cert-manager\.io\/(?:cluster-)?issuer$|kubelab(?:\.example)?\/|(?:kubectl|app|(?:internal\.)?config)\.kubernetes\.io\/|[\w.-]*(?:helm\.sh|argoproj\.io|fluxcd\.io|cattle\.io|k14s\.io|prometheus\.io|gethomepage\.dev)\/)/;

export const expectedAnnotations = defineRule<Assumption, Ingress>({
  kinds: ['Ingress'],
  find(ingress, around) {
    const { annotations = {} } = ingress.metadata;
    const controller = servingController(ingress, around);
    if (controller === INGRESS_NGINX) return unfollowedOrders(ingress, unfollowedByNginx(annotations));
    if (controller === TRAEFIK) return unfollowedOrders(ingress, unfollowedByTraefik(annotations));
    return unfollowedOrders(ingress, Object.keys(annotations));
  },
});

/** One assumption for those of the annotations that order something, or none. */
export function unfollowedOrders(ingress: Ingress, unfollowed: readonly string[]): readonly Assumption[] {
  const keys = unfollowed.filter((key) => !NO_ORDERS.test(key));
  const [first] = keys;
  if (first === undefined) return [];
  const words = clusterAssumptions.ingressAnnotations({ keys }, ingress.metadata.name);
  const path = ['metadata', 'annotations', first];
  return [{ name: 'ignored-setting', about: 'setting', object: ingress, path, ...words }];
}
