// Reads the Ingresses that belong to ingress-nginx, and the Services and endpoints behind them.
import type { Task } from '../../../base/sim/sim.ts';
import type { ApiClient } from './api-client.ts';
import { backendsOf, endpointsAt, list, listEndpointsAsSlices } from './backends.ts';
import {
  type ConfigMapObject,
  type IngressBackend,
  type IngressClassObject,
  type IngressObject,
  type IngressState,
  keyOf,
  type OwnIngresses,
  type SecretObject,
  type ServiceObject,
  type SliceObject,
} from './objects.ts';
import { ignoredKeys } from './rules/ignored.ts';
import { authSecretOf } from './rules/passwords.ts';
import { annotationRefusal } from './rules/refusals.ts';
import { type Installation, settingsOf } from './rules/settings.ts';
import { limitText } from '../../unsimulated.ts';

/** The options that select Ingresses, and the source of the settings. */
export interface ControllerOptions extends Installation {
  /** --configmap: `namespace/name`. */
  readonly configMap: string | undefined;
  /** --controller-class: what `spec.controller` of an IngressClass says. */
  readonly controller: string;
  /** --ingress-class: the value of the old annotation. */
  readonly name: string;
  /** --watch-ingress-without-class */
  readonly takesUnclassed: boolean;
}

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

export function emptyState(
  own: OwnIngresses = { ingresses: [], refusals: [], settings: settingsOf({}) },
): IngressState {
  return { ...own, ...backendsOf([], [], []) };
}

/** `candidate`: an Ingress that is not stored yet. Undefined: the API server does not answer, or forbids it. */
export function* readIngresses(
  api: ApiClient,
  options: ControllerOptions,
  candidate?: IngressObject,
): Task<(OwnIngresses & { readonly ownsCandidate: boolean }) | undefined> {
  const all = yield* list<IngressObject>(api, '/apis/networking.k8s.io/v1/ingresses');
  if (all === undefined) return undefined;
  const classes = (yield* list<IngressClassObject>(api, '/apis/networking.k8s.io/v1/ingressclasses')) ?? [];
  const own = new Set(
    classes.filter(({ spec }) => spec.controller === options.controller).map(({ metadata }) => metadata.name),
  );
  const chosen = all.filter((ingress) => isOwn(ingress, own, options));
  const ownsCandidate = candidate !== undefined && isOwn(candidate, own, options);
  const configMap = chosen.length > 0 || ownsCandidate ? yield* readConfigMap(api, options) : undefined;
  const settings = settingsOf({ ...options, data: configMap?.data });
  const ingresses: IngressObject[] = [];
  const refusals = ignoredKeys(configMap).map(
    (key) => `ignoring ${key} of the ConfigMap: ${limitText('this setting')}`,
  );
  for (const ingress of chosen) {
    const refusal = annotationRefusal(ingress.metadata.annotations, settings);
    if (refusal !== undefined) refusals.push(`ignoring ingress ${keyOf(ingress)}: ${refusal}`);
    else ingresses.push(ingress);
  }
  return { settings, ingresses, refusals, configMap, ownsCandidate };
}

function* readConfigMap(api: ApiClient, { configMap = '' }: ControllerOptions): Task<ConfigMapObject | undefined> {
  const [namespace, name] = configMap.split('/');
  if (name === undefined) return undefined;
  const { status, body } = yield* api.ask('GET', `/api/v1/namespaces/${namespace}/configmaps/${name}`);
  return status === 200 ? (body as ConfigMapObject) : undefined;
}

/** Undefined: the API server does not answer, or forbids it. */
export function* readState(api: ApiClient, options: ControllerOptions): Task<IngressState | undefined> {
  const own = yield* readIngresses(api, options);
  if (own === undefined || own.ingresses.length === 0) return own && emptyState(own);
  const services = (yield* list<ServiceObject>(api, '/api/v1/services')) ?? [];
  const slices = own.settings.readsEndpointSlices
    ? yield* list<SliceObject>(api, '/apis/discovery.k8s.io/v1/endpointslices')
    : yield* listEndpointsAsSlices(api);
  return { ...own, ...backendsOf(services, slices ?? [], yield* readSecrets(api, own.ingresses)) };
}

function* readSecrets(api: ApiClient, ingresses: readonly IngressObject[]): Task<readonly SecretObject[]> {
  const named = new Set(
    ingresses.flatMap(({ metadata: { namespace, annotations }, spec }) => {
      const auth = authSecretOf(annotations);
      const ofTls = (spec.tls ?? []).map(({ secretName = '' }) => `${namespace}/${secretName}`);
      return auth === undefined ? ofTls : [...ofTls, `${auth.namespace ?? namespace}/${auth.name}`];
    }),
  );
  const secrets = named.size === 0 ? [] : ((yield* list<SecretObject>(api, '/api/v1/secrets')) ?? []);
  return secrets.filter((secret) => named.has(keyOf(secret)));
}

function isOwn(
  { metadata, spec }: IngressObject,
  classes: ReadonlySet<string>,
  { name, takesUnclassed }: ControllerOptions,
): boolean {
  const old = metadata.annotations?.[CLASS_ANNOTATION];
  if (old !== undefined) return old === name;
  return spec.ingressClassName === undefined ? takesUnclassed : classes.has(spec.ingressClassName);
}

/** `address:port` of each ready endpoint. Undefined: there is no such Service or port. */
export function endpointsOf(
  state: IngressState,
  namespace: string,
  { service }: IngressBackend,
): readonly string[] | undefined {
  const found = state.services.get(`${namespace}/${service?.name ?? ''}`);
  const wanted = service?.port?.name ?? service?.port?.number ?? 0;
  // Models serviceEndpoints of ingress-nginx, which also accepts the targetPort.
  const port = found?.spec.ports?.find((each) => [each.port, each.targetPort, each.name].includes(wanted));
  return found && port && endpointsAt(state, found, port);
}
