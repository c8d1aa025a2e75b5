// Corrects the models where they differ from the real definitions. Most models come from Go types, without defaults and
// custom decoders.

const PAIRS = { type: 'object', additionalProperties: { type: 'string' } };

/**
 * The end of a type's name → its schema. `allowsAnything` also overrides the type of a field that uses it.
 * @type {[RegExp, (schema: any) => object][]}
 */
const TYPES = [
  [/ResourceQuantity$|RawExtension$|WorkflowV1alpha1(?:AnyString|Amount)$/, () => ({ allowsAnything: true })],
  [/IstioOperator$/, (schema) => ({ ...schema, properties: { spec: { type: 'object' } } })],
  [/WorkflowV1alpha1ParallelSteps$/, ({ properties }) => properties.steps],
  [/MetaV1ObjectMeta$/, () => ({ type: 'object', isOpen: true, properties: { labels: PAIRS, annotations: PAIRS } })],
  [/(?:Embedded|CoreV1)PersistentVolumeClaim$/, withAnyType],
  // The usual installation of Argo Workflows has definitions without rules, and its controller merges templates.
  [/WorkflowV1alpha1\w+$/, withoutRequired],
];

/**
 * The end of a type's name → the fields that have a default, or that other releases do not require.
 * @type {[RegExp, string[]][]}
 */
const OPTIONAL = [
  [/Vault(?:AppRole|JwtAuth|LdapAuth|UserPassAuth|KubernetesAuth)$/, ['path', 'mountPath']],
  [/OnboardbaseProvider$/, ['apiHost', 'environment', 'project']],
  [/FakeProviderData$/, ['value']],
  [/Fluxcd\w+(?:Verification|beta1KubeConfig|beta1ReceiverSpec)$/, ['provider', 'secretRef']],
  [/Fluxcd\w+beta\dCrossNamespaceObjectReference$/, ['kind']],
  [/V2beta\dHelmReleaseSpec$/, ['chart']],
  [/WebhookProvider$/, ['result']],
  [/PasswordSpec$/, ['allowRepeat', 'length', 'noUpper']],
];

export function correctedType(name, schema) {
  const replace = TYPES.find(([type]) => type.test(name))?.[1];
  const optional = OPTIONAL.find(([type]) => type.test(name))?.[1];
  if (replace !== undefined) return replace(schema);
  if (optional !== undefined)
    return { ...schema, required: schema.required?.filter((field) => !optional.includes(field)) };
  // The editor finds the descriptions of Kubernetes' own types by their title.
  const [, title] = /^IoK8sApi[A-Za-z]+V\d(\w+)$/.exec(name) ?? [];
  return title === undefined ? schema : { ...schema, title };
}

function withAnyType({ properties }) {
  return {
    type: 'object',
    properties: { ...properties, apiVersion: { type: 'string' }, kind: { type: 'string' }, status: {} },
  };
}

/** Of Kubernetes' types, only a container is written in part. */
function withoutRequired({ required: _, ...schema }) {
  const { container } = schema.properties ?? {};
  return container === undefined
    ? schema
    : { ...schema, properties: { ...schema.properties, container: withoutRequired(container) } };
}

const RULES = ['default', 'x-kubernetes-validations', 'x-kubernetes-list-type', 'x-kubernetes-list-map-keys'];

/** Adds the defaults and CEL rules that the schema `real` has for the same fields. */
export function withRulesOf(real, schema) {
  if (real === undefined) return schema;
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => [
    name,
    withRulesOf(real.properties?.[name], field),
  ]);
  return {
    ...schema,
    ...Object.fromEntries(Object.entries(real).filter(([keyword]) => RULES.includes(keyword))),
    ...(schema.properties && { properties: Object.fromEntries(fields) }),
    ...(schema.items && { items: withRulesOf(real.items, schema.items) }),
  };
}
