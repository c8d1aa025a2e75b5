// The annotations of an Ingress that the simulated controller does not follow, and the same for the ConfigMap of
// ingress-nginx.
import { TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import type { Secret } from '../../../api/core/secret/kind.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { annotationRules, isSimulated, PREFIX } from '../../../unix/servers/ingress/rules/annotations.ts';
import { authSecretOf, hashKindOf, usersOf } from '../../../unix/servers/ingress/rules/passwords.ts';
import { simulatedKeys } from '../../../unix/servers/ingress/rules/settings.ts';
import {
  invalidAnnotation,
  isSimulated as isSimulatedByTraefik,
} from '../../../unix/servers/traefik/rules/annotations.ts';
import { servingController } from '../ingress-controller.ts';
import { annotationPath, nginxControllerOf } from '../ingress-nginx.ts';
import type { Assumption } from '../model-types.ts';
import { dataOf } from '../object-data.ts';
import { defineRule } from '../rule.ts';
import { clusterAssumptions } from './wording/cluster.ts';

/** Annotations that the simulation follows elsewhere, and notes of tools that order nothing from a controller. */
const NO_ORDERS =
  /^(?:[^/]*$|kubernetes\.io\/(?:ingress\.class|description|change-cause)$|cert-manager\.io\/(?:cluster-)?issuer$|kubelab(?:\.example)?\/|(?:kubectl|app|(?:internal\.)?config)\.kubernetes\.io\/|[\w.-]*(?:helm\.sh|argoproj\.io|fluxcd\.io|cattle\.io|k14s\.io|prometheus\.io|gethomepage\.dev)\/)/;

export const ingressAnnotations = defineRule<Assumption, Ingress>({
  kinds: ['Ingress'],
  *find(object, around) {
    const { annotations = {}, name, namespace } = object.metadata;
    const controller = nginxControllerOf(object, around);
    const isOfTraefik = servingController(object, around) === TRAEFIK;
    const ignored = Object.entries(annotations).flatMap(([key, value]) => {
      if (
        isOfTraefik &&
        (key.startsWith(PREFIX) || isSimulatedByTraefik(key) || key === invalidAnnotation('router', annotations))
      )
        return [];
      if (controller === undefined || !key.startsWith(PREFIX)) return NO_ORDERS.test(key) ? [] : [key];
      // The real controller also ignores a name that it does not have.
      const short = key.slice(PREFIX.length);
      return annotationRules.has(short) && !isSimulated(short, value) ? [key] : [];
    });
    const [first] = ignored;
    if (first !== undefined) {
      const words = clusterAssumptions.ingressAnnotations({ keys: ignored }, name);
      yield { name: 'ignored-setting', about: 'setting', object, path: ['metadata', 'annotations', first], ...words };
    }
    const auth = controller && authSecretOf(annotations);
    const [secret] = auth === undefined ? [] : around.named<Secret>({ kind: 'Secret', namespace, ...auth });
    if (
      secret !== undefined &&
      [...(usersOf(annotations, secret.data)?.values() ?? [])].some((hash) => hashKindOf(hash) === 'unverified')
    ) {
      const words = clusterAssumptions.unverifiedHash({ secret: secret.metadata.name });
      yield { name: 'ignored-setting', about: 'setting', object, path: annotationPath('auth-secret'), ...words };
    }
    const { configMap } = controller ?? {};
    const keys = configMap === undefined ? [] : [...dataOf(configMap).keys()].filter((key) => !simulatedKeys.has(key));
    if (configMap !== undefined && keys[0] !== undefined) {
      const words = clusterAssumptions.proxySettings({ keys, configMap: configMap.metadata.name });
      yield { name: 'ignored-setting', about: 'setting', object: configMap, path: ['data', keys[0]], ...words };
    }
  },
});
