// The objects that a binding gives its policy as parameters. Models apiserver/pkg/admission/plugin/policy/generic
// CollectParams.
import type { ParamRef } from '../../../../api/admissionregistration/bindings.ts';
import type { PolicySpec } from '../../../../api/admissionregistration/validating-admission-policy/types.ts';
import { readAs } from '../../../../api/custom/versions.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { matchesSelector } from '../../../../api/shared/selectors/selector.ts';
import { registryKey } from '../../storage/registry-key.ts';
import type { AdmissionEnv, AdmissionRequest } from '../plugin.ts';

export type Params = { readonly found: readonly (KubeObject | undefined)[] } | { readonly problem: string };

/** Returns the error in a policy's `paramKind`. It is checked before the bindings. */
export function paramKindProblem({ paramKind }: PolicySpec, { cache }: AdmissionEnv): string | undefined {
  if (paramKind === undefined) return undefined;
  const { apiVersion = '', kind: word = '' } = paramKind;
  const kind = cache.catalog.kindOf(apiVersion, word);
  if (kind !== undefined && kind.computed !== true) return undefined;
  const group = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
  return `failed to find resource referenced by paramKind: '${group}, Kind=${word}'`;
}

export function paramsOf(
  spec: PolicySpec,
  ref: ParamRef | undefined,
  request: AdmissionRequest,
  { cache }: AdmissionEnv,
): Params {
  const { paramKind } = spec;
  if (paramKind === undefined || ref === undefined) return { found: [undefined] };
  const { apiVersion = '', kind: word = '' } = paramKind;
  const kind = cache.catalog.kindOf(apiVersion, word);
  if (kind === undefined) return { problem: `paramKind kind \`${apiVersion}/${word}\` not known` };
  if (!kind.namespaced && (ref.namespace ?? '') !== '') {
    return { problem: `paramRef.namespace must not be provided for a cluster-scoped \`paramKind\`` };
  }
  const namespace = kind.namespaced ? ref.namespace || request.namespace : undefined;
  if (kind.namespaced && namespace === undefined) {
    return { problem: `cannot use namespaced paramRef in policy binding that matches cluster-scoped resources` };
  }
  const { name = '', selector } = ref;
  const named = name === '' ? undefined : cache.get(kind, registryKey(kind, namespace, name));
  const found =
    name === ''
      ? cache.of(kind).list(namespace, ({ metadata }) => matchesSelector(selector, metadata.labels))
      : [named];
  const present = found.filter((object) => object !== undefined).map((object) => readAs(kind, object));
  if (present.length > 0 || ref.parameterNotFoundAction !== 'Deny') return { found: present };
  return { problem: 'no params found for policy binding with `Deny` parameterNotFoundAction' };
}
