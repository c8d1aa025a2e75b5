// Type-checks a policy's expressions against the kinds that it matches. Errors become warnings and never reject the
// policy.
// Models apiserver/pkg/admission/plugin/policy/validating/typechecking.go.
import { compileExpression } from '../../cel/environment.ts';
import { policyScope } from '../../cel/policy-scope.ts';
import type { CelType } from '../../cel/types.ts';
import type { Kind } from '../../kind.ts';
import type { Rule } from '../match-rules.ts';
import { typeOfKind } from './schema-type.ts';
import type { PolicySpec } from './types.ts';
import type { Release } from '../../shared/releases/release.ts';

export interface ExpressionWarning {
  readonly fieldRef: string;
  readonly warning: string;
}

/** Looks up the kinds of a cluster for the type checker. */
export interface KnownKinds {
  readonly release?: Release;
  all(): readonly Kind[];
  of(apiVersion: string, kind: string): Kind | undefined;
}

const MAX_TYPES = 10;

export function expressionWarnings(spec: PolicySpec, kinds: KnownKinds): readonly ExpressionWarning[] {
  const types = typesToCheck(spec, kinds);
  const { apiVersion = '', kind = '' } = spec.paramKind ?? {};
  const paramKind = spec.paramKind === undefined ? undefined : kinds.of(apiVersion, kind);
  const paramsType = paramKind === undefined ? undefined : typeOfKind(paramKind, kinds.release);
  const warnings: ExpressionWarning[] = [];
  const check = (fieldRef: string, expression: string): void => {
    const found = types.flatMap(({ name, type }) => {
      const problem = problemWith(expression, spec, type, paramsType);
      return problem === undefined ? [] : [`${name}: ${problem}\n`];
    });
    if (found.length > 0) warnings.push({ fieldRef, warning: found.join('\n') });
  };
  for (const [index, { expression, messageExpression = '' }] of (spec.validations ?? []).entries()) {
    check(`spec.validations[${index}].expression`, expression);
    if (messageExpression !== '') check(`spec.validations[${index}].messageExpression`, messageExpression);
  }
  return warnings;
}

function problemWith(
  expression: string,
  spec: PolicySpec,
  object: CelType,
  paramsType: CelType | undefined,
): string | undefined {
  const known = { object, requestResource: false, ...(paramsType === undefined ? {} : { paramsType }) };
  // If the kind of the parameters is unknown, the scope has no `params`.
  const scope = policyScope(
    { ...spec, ...(paramsType === undefined ? { paramKind: undefined } : {}) } as PolicySpec,
    known,
  );
  const compiled = compileExpression(expression, scope);
  return 'problem' in compiled ? compiled.problem : undefined;
}

interface NamedType {
  readonly name: string;
  readonly type: CelType;
}

/** The kinds that the rules name explicitly, ordered by group, version and kind. Rules with `*` are not checked. */
function typesToCheck({ matchConstraints }: PolicySpec, kinds: KnownKinds): readonly NamedType[] {
  const found = new Set<Kind>();
  for (const rule of matchConstraints?.resourceRules ?? []) {
    const named = kindsOf(rule, kinds).slice(0, MAX_TYPES);
    for (const kind of named) found.add(kind);
    if (named.length === MAX_TYPES) break;
  }
  const ordered = [...found].sort(
    (left, right) =>
      order(left.group, right.group) || order(left.version, right.version) || order(left.kind, right.kind),
  );
  return ordered.flatMap((kind) => {
    const type = typeOfKind(kind, kinds.release);
    return type === undefined ? [] : [{ name: `${kind.group}/${kind.version}, Kind=${kind.kind}`, type }];
  });
}

function kindsOf({ apiGroups = [], apiVersions = [], resources = [] }: Rule, kinds: KnownKinds): readonly Kind[] {
  if ([...apiGroups, ...apiVersions].some((name) => name.includes('*'))) return [];
  const plain = resources.filter((resource) => !/[*/]/.test(resource)).sort();
  const groups = [...apiGroups].sort();
  const versions = [...apiVersions].sort();
  return groups.flatMap((group) =>
    versions.flatMap((version) =>
      plain.flatMap((resource) =>
        // An empty group matches every group, as when a user types only a resource's name.
        kinds
          .all()
          .filter(
            (kind) =>
              kind.plural === resource &&
              kind.group !== 'metrics.k8s.io' &&
              kind.version === version &&
              (group === '' || kind.group === group),
          ),
      ),
    ),
  );
}

function order(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
