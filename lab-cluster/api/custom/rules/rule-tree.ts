// The nodes of a schema that have rules or lead to some. A node compiles its rules when a value first reaches it.
// Models NewValidator in apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { type CompiledRule, compileRules } from './compile-rules.ts';
import { asResource, asSeen, celTypeOf, elementSchema } from './schema-types.ts';

export interface RuleNode {
  /** As the rules see it. */
  readonly schema: JSONSchemaProps;
  readonly rules: readonly CompiledRule[];
  readonly usesOldSelf: boolean;
  readonly properties: ReadonlyMap<string, RuleNode>;
  /** For the items of a list, or the values of a map. */
  readonly elements: RuleNode | undefined;
}

const trees = new WeakMap<JSONSchemaProps, RuleNode | undefined>();

/** Undefined if the schema has no rules. */
export function ruleTreeOf(schema: JSONSchemaProps, role: 'resource' | 'part'): RuleNode | undefined {
  if (role === 'part') return nodeOf(schema, schema);
  if (!trees.has(schema)) trees.set(schema, nodeOf(schema, asResource(schema)));
  return trees.get(schema);
}

function nodeOf(declared: JSONSchemaProps, schema: JSONSchemaProps): RuleNode | undefined {
  const properties = new Map<string, RuleNode>();
  for (const [name, property] of Object.entries(declared.properties ?? {})) {
    const node = nodeOf(property, asSeen(property));
    if (node !== undefined && celTypeOf(property) !== undefined) properties.set(name, node);
  }
  const element = elementSchema(declared);
  const elements = element && nodeOf(element, asSeen(element));
  const sources = declared['x-kubernetes-validations'] ?? [];
  if (sources.length === 0 && properties.size === 0 && elements === undefined) return undefined;
  let compiled: readonly CompiledRule[] | undefined;
  const rules = (): readonly CompiledRule[] => (compiled ??= compileRules(sources, schema) ?? []);
  return {
    schema,
    properties,
    elements,
    get rules() {
      return rules();
    },
    get usesOldSelf() {
      return rules().some(({ rule }) => typeof rule !== 'string' && rule.usesOldSelf);
    },
  };
}
