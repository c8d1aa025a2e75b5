// The admission webhook of ingress-nginx. Models internal/admission/controller and checkOverlap.
import { type IngressObject, keyOf } from './objects.ts';
import { PREFIX } from './rules/annotations.ts';
import { annotationRefusal, pathRefusal, snippetRefusal } from './rules/refusals.ts';
import type { Settings } from './rules/settings.ts';

export interface Review {
  readonly uid: string;
  readonly ingress: IngressObject | undefined;
}

export function readReview(text: string): Review {
  try {
    const { request } = JSON.parse(text) as {
      readonly request: { readonly uid: string; readonly object?: Partial<IngressObject> };
    };
    const { uid, object } = request;
    return { uid, ingress: object?.metadata && object.spec ? (object as IngressObject) : undefined };
  } catch {
    return { uid: '', ingress: undefined };
  }
}

/** `refusal`: why the Ingress is denied. The warnings also go to Ingresses of other classes. */
export function reviewAnswer({ uid, ingress }: Review, refusal: string | undefined, settings: Settings): object {
  const warnings = ingress === undefined ? [] : pathRefusals(ingress, settings);
  const status = { status: 'Failure', code: 400, reason: 'BadRequest', message: refusal };
  const response = {
    uid,
    allowed: refusal === undefined,
    ...(refusal && { status }),
    ...(warnings.length > 0 && { warnings }),
  };
  return { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1', response };
}

/** Why the webhook denies an Ingress of its class. `served`: the Ingresses that the controller has. */
export function refusalOf(
  ingress: IngressObject,
  served: readonly IngressObject[],
  settings: Settings,
): string | undefined {
  const { annotations, deletionTimestamp } = ingress.metadata;
  if (deletionTimestamp !== undefined) return undefined;
  const paths = settings.hasStrictPaths ? pathRefusals(ingress, settings) : [];
  if (paths.length > 0) return `ingress contains invalid paths: ${paths.join('\n')}`;
  return (
    snippetRefusal(annotations, settings) ?? annotationRefusal(annotations, settings) ?? overlapOf(ingress, served)
  );
}

function pathRefusals({ spec }: IngressObject, settings: Settings): readonly string[] {
  return (spec.rules ?? []).flatMap(({ http }) =>
    (http?.paths ?? []).flatMap((path) => pathRefusal(path, settings) ?? []),
  );
}

/** Two Ingresses may share a path only if one has the annotation `canary`. */
function overlapOf(ingress: IngressObject, served: readonly IngressObject[]): string | undefined {
  const namesCanary = ({ metadata }: IngressObject): boolean => metadata.annotations?.[`${PREFIX}canary`] !== undefined;
  if (namesCanary(ingress)) return undefined;
  const own = new Set(placesOf(ingress));
  for (const other of served) {
    if (keyOf(other) === keyOf(ingress) || namesCanary(other)) continue;
    const shared = placesOf(other).find((place) => own.has(place));
    if (shared !== undefined) return `${shared} is already defined in ingress ${keyOf(other)}`;
  }
  return undefined;
}

function placesOf({ spec }: IngressObject): readonly string[] {
  return (spec.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).flatMap(({ path, backend }) =>
      backend.service ? [`host "${host || '_'}" and path "${path || '/'}"`] : [],
    ),
  );
}
