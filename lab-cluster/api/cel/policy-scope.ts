// The scope for the expressions of a policy: its params, and its variables with their inferred types.
// Models apiserver/pkg/admission/plugin/cel/composition.go.
import { type CelScope, compileExpression } from './environment.ts';
import { type CelType, DYN, listType, mapType } from './types.ts';

interface PolicyNames {
  readonly paramKind?: object;
  readonly variables?: readonly { readonly name?: string; readonly expression?: string }[];
}

interface Known extends Pick<CelScope, 'object' | 'paramsType' | 'requestResource' | 'release'> {
  /** Index of a variable. Only the variables before it are in the scope. */
  readonly before?: number;
}

export function policyScope({ paramKind, variables = [] }: PolicyNames, { before, ...types }: Known = {}): CelScope {
  const known = new Map<string, CelType>();
  const scope: CelScope = { params: paramKind !== undefined, authorizer: true, variables: known, ...types };
  for (const { name = '', expression = '' } of variables.slice(0, before)) {
    const compiled = compileExpression(expression, scope);
    known.set(name, 'problem' in compiled ? DYN : variableType(compiled.type));
  }
  return scope;
}

/** The type of a variable for other expressions. Types of libraries become dyn. */
function variableType(type: CelType): CelType {
  const [first = DYN, second = DYN] = type.params.map(variableType);
  if (type.kind === 'list') return listType(first);
  if (type.kind === 'map') return mapType(first, second);
  return type.kind === 'struct' || type.kind === 'opaque' || type.kind === 'type' || type.kind === 'error' ? DYN : type;
}
