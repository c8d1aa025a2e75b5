// An add-on: objects in kube-system that every new cluster gets, as kubeadm and cloud providers install them.

interface AddonObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly [field: string]: unknown;
}

export interface Addon {
  /** Clusters that were saved without an add-on of this name get it at their next start. */
  readonly name: string;
  /** In the order in which they are created. */
  readonly objects: readonly AddonObject[];
}

export const NAMESPACE = 'kube-system';

export function serviceAccount(name: string): AddonObject {
  return { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace: NAMESPACE } };
}

/** The images that nodes have from the start, because their machines are installed with them. */
export function imagesOf(addons: readonly Addon[]): readonly string[] {
  const templates = addons.flatMap(({ objects }) =>
    objects.map(({ spec }) => spec as { readonly template?: PodTemplate } | undefined),
  );
  return [...new Set(templates.flatMap((spec) => spec?.template?.spec.containers.map(({ image }) => image) ?? []))];
}

interface PodTemplate {
  readonly spec: { readonly containers: readonly { readonly image: string }[] };
}
