// Says in advance what a controller will ignore when it serves an Ingress. Once a controller has read these versions of
// the objects, the judge uses its record instead.
import type { Secret } from '../../../api/core/secret/kind.ts';
import { TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { ignoredByNginx } from '../../../unix/servers/ingress/rules/ignored.ts';
import { authSecretOf } from '../../../unix/servers/ingress/rules/passwords.ts';
import { ignoredByTraefik } from '../../../unix/servers/traefik/rules/annotations.ts';
import type { IgnoredSettings } from '../../../unix/unsimulated.ts';
import { servingController } from '../ingress-controller.ts';
import { annotationPath, nginxControllerOf } from '../ingress-nginx.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { clusterAssumptions } from './wording/cluster.ts';

/** Annotations that the simulation follows elsewhere, and notes of tools that ask nothing of a controller. */
const INFORMATIONAL =
  /^(?:[^/]*$|kubernetes\.io\/(?:ingress\.class|description|change-cause)$|cert-manager\.io\/(?:cluster-)?issuer$|kubelab(?:\.example)?\/|(?:kubectl|app|(?:internal\.)?config)\.kubernetes\.io\/|[\w.-]*(?:helm\.sh|argoproj\.io|fluxcd\.io|cattle\.io|k14s\.io|prometheus\.io|gethomepage\.dev)\/)/;

export const expectedIngresses = defineRule<Assumption, Ingress>({
  kinds: ['Ingress'],
  find: (ingress, around) => assumptionsAbout(ingress, expectedSettings(ingress, around)),
});

function expectedSettings(ingress: Ingress, around: Surroundings): IgnoredSettings {
  const { annotations = {}, namespace } = ingress.metadata;
  if (servingController(ingress, around) === TRAEFIK) return ignoredByTraefik(annotations);
  const nginx = nginxControllerOf(ingress, around);
  if (nginx === undefined) return { annotations: Object.keys(annotations) };
  const auth = authSecretOf(annotations);
  const [secret] = auth === undefined ? [] : around.named<Secret>({ kind: 'Secret', namespace, ...auth });
  return ignoredByNginx(annotations, secret, nginx.configMap);
}

export function* assumptionsAbout(
  ingress: Ingress,
  { annotations, uncheckedSecret, configMap }: IgnoredSettings,
): Iterable<Assumption> {
  const ignored = { name: 'ignored-setting', about: 'setting', object: ingress } as const;
  const keys = annotations.filter((key) => !INFORMATIONAL.test(key));
  if (keys[0] !== undefined) {
    const words = clusterAssumptions.ingressAnnotations({ keys }, ingress.metadata.name);
    yield { ...ignored, path: ['metadata', 'annotations', keys[0]], ...words };
  }
  if (uncheckedSecret !== undefined) {
    const words = clusterAssumptions.unverifiedHash({ secret: uncheckedSecret });
    yield { ...ignored, path: annotationPath('auth-secret'), ...words };
  }
  if (configMap !== undefined) {
    const words = clusterAssumptions.proxySettings({ configMap: configMap.name, keys: configMap.keys });
    yield { ...ignored, path: ['kind'], ...words };
  }
}
