// Says whether ingress-nginx serves an Ingress, and with which settings.
import type { Ingress, HTTPIngressPath } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import { PREFIX } from '../../unix/servers/ingress/rules/annotations.ts';
import { type Settings, settingsOf } from '../../unix/servers/ingress/rules/settings.ts';
import { dataOf } from './object-data.ts';
import { grouped, type Surroundings } from './surroundings.ts';
import { workloadOf } from './workload.ts';

export interface NginxController {
  readonly settings: Settings;
  /** Its workload is among the objects. Otherwise the settings are the defaults of the newest release. */
  readonly isPresent: boolean;
  readonly hasWebhook: boolean;
  readonly configMap?: KubeObject | undefined;
}

export interface PlacedPath {
  readonly host: string;
  readonly place: HTTPIngressPath;
  readonly path: Path;
}

const USUAL: NginxController = { settings: settingsOf({}), isPresent: false, hasWebhook: false };
const OTHER_CLASSES = /traefik|alb|gce|haproxy|kong|contour|istio|cilium|azure|apisix|higress|tailscale|openshift/;

/** Undefined if another controller serves the Ingress, or nothing shows which one does. */
export function nginxControllerOf({ metadata, spec }: Ingress, around: Surroundings): NginxController | undefined {
  const keys = Object.keys(metadata.annotations ?? {});
  const name = metadata.annotations?.['kubernetes.io/ingress.class'] ?? spec.ingressClassName ?? '';
  const [named] = around.named({ kind: 'IngressClass', name });
  const present = around.index(presentController);
  if (named !== undefined) return String(valueAt(named, ['spec', 'controller'])).includes('ingress-nginx') ? (present ?? USUAL) : undefined;
  // The controller of F5 has the class nginx, too.
  const isOwn = keys.some((key) => key.startsWith(PREFIX))
    ? !OTHER_CLASSES.test(name)
    : name === 'nginx' && !keys.some((key) => /^nginx\.(?:org|com)\//.test(key));
  return isOwn ? (present ?? USUAL) : undefined;
}

/** Simplified: the first controller stands for all. */
function presentController(around: Surroundings): NginxController | undefined {
  for (const object of [...around.ofKind('Deployment'), ...around.ofKind('DaemonSet')]) {
    for (const { image = '', command = [], args = [] } of workloadOf(object)?.spec.containers ?? []) {
      if (!/ingress-nginx\/controller(?:-chroot)?(?:[:@]|$)/.test(image)) continue;
      const argv = [...command, ...args];
      const name = argv.find((word) => word.startsWith('--configmap='))?.replace(/^.*\//, '') ?? '';
      const [configMap] = around.named({ kind: 'ConfigMap', namespace: object.metadata.namespace, name });
      const data = configMap && Object.fromEntries(dataOf(configMap));
      const settings = settingsOf({ release: /:v?(\d+\.\d+(?:\.\d+)?)/.exec(image)?.[1], argv, data });
      return { settings, isPresent: true, hasWebhook: argv.some((word) => word.startsWith('--validating-webhook=')), configMap };
    }
  }
  return undefined;
}

export function pathsOf({ spec }: Ingress): readonly PlacedPath[] {
  return (spec.rules ?? []).flatMap(({ host = '', http }, rule) =>
    (http?.paths ?? []).map((place, at) => ({ host, place, path: ['spec', 'rules', rule, 'http', 'paths', at] })),
  );
}

/** By host, the Ingresses that make nginx read all paths of that host as regular expressions. */
export function patternHosts(around: Surroundings): ReadonlyMap<string, readonly Ingress[]> {
  return grouped(around.ofKind<Ingress>('Ingress'), ({ metadata, spec }) => {
    const hasPatterns = ['use-regex', 'rewrite-target'].some((name) => (metadata.annotations?.[PREFIX + name] ?? 'false') !== 'false');
    return hasPatterns ? (spec.rules ?? []).map(({ host = '' }) => host) : [];
  });
}

export function annotationPath(name: string): Path {
  return ['metadata', 'annotations', PREFIX + name];
}
