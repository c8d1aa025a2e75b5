// The policies of one type that have bindings: first those from files, then the stored ones, each by name.
// Models the sources of apiserver/pkg/admission/plugin/policy/generic.
import type { PolicyBinding } from '../../../../api/admissionregistration/bindings.ts';
import type { AdmissionPolicy } from '../../../../api/admissionregistration/policies.ts';
import type { Kind } from '../../../../api/kind.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { everything } from '../../storage/matcher.ts';
import type { AdmissionEnv } from '../plugin.ts';

type Sources = Pick<AdmissionEnv, 'cache' | 'staticPolicies'>;

/**
 * Questions about identity and rights, which admission must not block. Models pkg/kubeapiserver/admission/exclusion.
 */
export function isReview({ group }: Kind): boolean {
  return group === 'authentication.k8s.io' || group === 'authorization.k8s.io';
}

/** Stored policies do not apply to policies and bindings. Otherwise a faulty one could block its own repair. */
function isPolicyOrBinding({ group, kind }: Kind): boolean {
  return group === 'admissionregistration.k8s.io' && kind.includes('AdmissionPolicy');
}

/** A quick test for every request. */
export function mayHavePolicies(bindingKind: Kind, requested: Kind, { cache, staticPolicies }: Sources): boolean {
  return (
    (staticPolicies !== undefined || (cache.of(bindingKind).size > 0 && !isPolicyOrBinding(requested))) &&
    !isReview(requested)
  );
}

export function boundPolicies<P extends AdmissionPolicy, B extends PolicyBinding>(
  policyKind: Kind<P>,
  bindingKind: Kind<B>,
  requested: Kind,
  { cache, staticPolicies }: Sources,
): readonly { readonly policy: P; readonly bindings: readonly B[] }[] {
  const files = staticPolicies?.() ?? [];
  const fromFiles = <T extends KubeObject>({ kind }: Kind<T>): readonly T[] =>
    files.filter((object): object is T => object.kind === kind);
  const stored = <T extends KubeObject>(kind: Kind<T>): readonly T[] =>
    isPolicyOrBinding(requested) ? [] : cache.of(kind).list(undefined, everything);
  return [fromFiles, stored].flatMap((list) => {
    const all = list(bindingKind);
    return list(policyKind)
      .map((policy) => ({ policy, bindings: all.filter(({ spec }) => spec.policyName === policy.metadata.name) }))
      .filter(({ bindings }) => bindings.length > 0);
  });
}
