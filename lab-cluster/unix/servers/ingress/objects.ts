// The fields of API objects that an ingress controller reads.
import type { Certificate } from '../../sockets/certificate.ts';
import type { Settings } from './rules/settings.ts';

interface Meta {
  readonly name: string;
  readonly namespace: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly deletionTimestamp?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

export interface IngressBackend {
  readonly service?: { readonly name: string; readonly port?: { readonly name?: string; readonly number?: number } };
}

export interface IngressPath {
  readonly path?: string;
  readonly pathType?: 'Exact' | 'Prefix' | 'ImplementationSpecific';
  readonly backend: IngressBackend;
}

export interface IngressObject {
  readonly metadata: Meta;
  readonly spec: {
    readonly ingressClassName?: string;
    readonly defaultBackend?: IngressBackend;
    readonly tls?: readonly { readonly hosts?: readonly string[]; readonly secretName?: string }[];
    readonly rules?: readonly { readonly host?: string; readonly http?: { readonly paths: readonly IngressPath[] } }[];
  };
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly Address[] } };
}

export interface Address {
  readonly ip?: string;
  readonly hostname?: string;
  readonly ports?: readonly { readonly port: number; readonly protocol: string }[];
}

export interface IngressClassObject {
  readonly metadata: Meta;
  readonly spec: { readonly controller?: string };
}

export interface ServicePort {
  readonly name?: string;
  readonly port: number;
  readonly targetPort?: number | string;
  readonly nodePort?: number;
  readonly protocol?: string;
}

export interface ServiceObject {
  readonly metadata: Meta;
  readonly spec: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly externalName?: string;
    readonly externalIPs?: readonly string[];
    readonly ports?: readonly ServicePort[];
  };
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly Address[] } };
}

export interface SliceObject {
  readonly metadata: Meta;
  readonly ports?: readonly { readonly name?: string; readonly port?: number }[] | null;
  readonly endpoints?:
    | readonly { readonly addresses: readonly string[]; readonly conditions?: { readonly ready?: boolean } }[]
    | null;
}

export interface EndpointsObject {
  readonly metadata: Meta;
  /** `addresses` has only the ready ones. */
  readonly subsets?: readonly (Pick<SliceObject, 'ports'> & {
    readonly addresses?: readonly { readonly ip: string }[];
  })[];
}

export interface SecretObject {
  readonly metadata: Meta;
  /** In base64. */
  readonly data?: Readonly<Record<string, string>>;
}

export interface ConfigMapObject {
  readonly metadata: Meta;
  readonly data?: Readonly<Record<string, string>>;
}

/** The Ingresses of a controller's class. */
export interface OwnIngresses {
  readonly settings: Settings;
  readonly ingresses: readonly IngressObject[];
  /** Why the controller ignores the others, and keys of its ConfigMap. */
  readonly refusals: readonly string[];
  readonly configMap?: ConfigMapObject | undefined;
}

/** Everything that decides where the requests to ingress-nginx go. */
export type IngressState = OwnIngresses & Backends;

/** What Ingresses lead to. */
export interface Backends {
  readonly services: ReadonlyMap<string, ServiceObject>;
  /** By Service, `namespace/name`. */
  readonly slices: ReadonlyMap<string, readonly SliceObject[]>;
  /** The certificates in the Secrets that Ingresses name, by `namespace/name`. */
  readonly certificates: ReadonlyMap<string, Certificate>;
  /** The Secrets that Ingresses name, by `namespace/name`. */
  readonly secrets: ReadonlyMap<string, SecretObject>;
}

export function keyOf({ metadata }: { readonly metadata: Meta }): string {
  return `${metadata.namespace}/${metadata.name}`;
}
