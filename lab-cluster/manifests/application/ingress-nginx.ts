// Says whether ingress-nginx serves an Ingress, and with which settings.
import { INGRESS_NGINX } from '../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import { PREFIX } from '../../unix/servers/ingress/rules/annotations.ts';
import type { DataObject } from '../../unix/servers/ingress/rules/ignored.ts';
import { type Settings, settingsOf } from '../../unix/servers/ingress/rules/settings.ts';
import { optionValue } from '../../unix/servers/option-values.ts';
import { classOf, servingController, workloadsOfController } from './ingress-controller.ts';
import { dataOf } from './object-data.ts';
import { grouped, type Surroundings } from './surroundings.ts';

export interface NginxController {
  readonly settings: Settings;
  /** Its workload is among the objects. Otherwise the settings are the defaults of the newest release. */
  readonly isPresent: boolean;
  readonly hasWebhook: boolean;
  readonly configMap?: DataObject | undefined;
}

const USUAL: NginxController = { settings: settingsOf({}), isPresent: false, hasWebhook: false };

/** Undefined if another controller serves the Ingress, or nothing shows which one does. */
export function nginxControllerOf(ingress: Ingress, around: Surroundings): NginxController | undefined {
  if (servingController(ingress, around) !== INGRESS_NGINX) return undefined;
  const present = around.index(presentControllers);
  // Simplified: if no controller has the Ingress's class, the first one stands for all.
  return present.get(classOf(ingress, around)?.spec.controller ?? '') ?? [...present.values()][0] ?? USUAL;
}

/** By the value of --controller-class. A cluster may have one for public traffic, and one for internal traffic. */
function presentControllers(around: Surroundings): ReadonlyMap<string, NginxController> {
  const controllers = new Map<string, NginxController>();
  for (const { object, spec } of workloadsOfController(INGRESS_NGINX, around)) {
    for (const { image = '', command = [], args = [] } of spec.containers) {
      const argv = [...command, ...args];
      const controllerClass =
        argv.find((word) => word.startsWith('--controller-class='))?.replace(/^.*?=/, '') ?? 'k8s.io/ingress-nginx';
      if (!INGRESS_NGINX.image.test(image) || controllers.has(controllerClass)) continue;
      const configMap = configMapOf(argv, object.metadata.namespace, around);
      const settings = settingsOf({ release: /:v?(\d+\.\d+(?:\.\d+)?)/.exec(image)?.[1], argv, data: configMap?.data });
      const hasWebhook = argv.some((word) => word.startsWith('--validating-webhook='));
      controllers.set(controllerClass, { settings, isPresent: true, hasWebhook, configMap });
    }
  }
  return controllers;
}

/** Most installations write `$(POD_NAMESPACE)/name`, which leads to the controller's own namespace. */
function configMapOf(argv: readonly string[], own: string | undefined, around: Surroundings): DataObject | undefined {
  const [written, name = ''] = optionValue(argv, 'configmap')?.split('/') ?? [];
  const [found] = [written, own].flatMap((namespace) => around.named({ kind: 'ConfigMap', namespace, name }));
  return found && { metadata: found.metadata, data: Object.fromEntries(dataOf(found)) };
}

/** By host, the Ingresses that make nginx read all paths of that host as regular expressions. */
export function patternHosts(around: Surroundings): ReadonlyMap<string, readonly Ingress[]> {
  return grouped(around.ofKind<Ingress>('Ingress'), ({ metadata, spec }) => {
    const hasPatterns = ['use-regex', 'rewrite-target'].some(
      (name) => (metadata.annotations?.[PREFIX + name] ?? 'false') !== 'false',
    );
    return hasPatterns ? (spec.rules ?? []).map(({ host = '' }) => host) : [];
  });
}

export function annotationPath(name: string): Path {
  return ['metadata', 'annotations', PREFIX + name];
}
