// Decides whether an Ingress has one of Traefik's classes. Models shouldProcessIngress.
import type { IngressOptions } from './options.ts';

interface Classed {
  readonly metadata: { readonly annotations?: Readonly<Record<string, string>> | undefined };
  readonly spec: { readonly ingressClassName?: string | undefined };
}

interface IngressClass {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly controller?: string | undefined };
}

/** Unlike ingress-nginx, Traefik takes an Ingress without a class, and reads the field before the old annotation. */
export function isOfOwnClass(
  { metadata, spec }: Classed,
  classes: readonly IngressClass[],
  options: IngressOptions,
): boolean {
  const { className, readsClasses } = options;
  const name = spec.ingressClassName;
  if (name === undefined) {
    const old = metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
    return old === className || (className === '' && old === 'traefik');
  }
  const named = readsClasses ? classes.find((each) => each.metadata.name === name) : undefined;
  return named?.spec.controller === 'traefik.io/ingress-controller' && (className === '' || className === name);
}
