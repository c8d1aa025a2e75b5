// Reads the OpenAPI v2 document of a real API server. It judges which keys exist, and gives yaml-language-server its
// schemas.
import { isMap } from '../../clients/kubectl/values.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';

export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly enum?: readonly string[];
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

export class OpenApi {
  readonly #definitions: Readonly<Record<string, Schema>>;
  readonly #roots = new Map<string, Schema>();

  constructor(text: string) {
    this.#definitions = (JSON.parse(text) as { definitions: Record<string, Schema> }).definitions;
    for (const schema of Object.values(this.#definitions)) {
      for (const { group, version, kind } of schema['x-kubernetes-group-version-kind'] ?? []) {
        this.#roots.set(`${group === '' ? '' : `${group}/`}${version}/${kind}`, schema);
      }
    }
  }

  /** `type`: for example `apps/v1/Deployment`. */
  schemaAt(type: string, path: FieldPath): Schema | undefined {
    let schema = this.#roots.get(type);
    for (const step of path) {
      const next =
        typeof step === 'number' ? schema?.items : (schema?.properties?.[step] ?? schema?.additionalProperties);
      schema = next?.$ref === undefined ? next : this.#definitions[nameIn(next.$ref)];
    }
    return schema;
  }

  /** A JSON Schema of one kind that rejects unknown fields, like the strict schemas that are published for editors. */
  strictSchema(type: string): object {
    const definitions: Record<string, object> = {};
    const convert = (schema: Schema): object => {
      const { $ref, properties, items, additionalProperties, required } = schema;
      if ($ref !== undefined) {
        const name = nameIn($ref);
        if (/\.(?:IntOrString|Quantity)$/.test(name)) return { type: ['string', 'number', 'null'] };
        if (definitions[name] === undefined) {
          definitions[name] = {};
          definitions[name] = convert(this.#definitions[name] ?? {});
        }
        return { $ref };
      }
      return {
        ...(schema.type !== undefined && { type: [schema.type, 'null'] }),
        ...(schema.enum !== undefined && { enum: schema.enum }),
        ...(required !== undefined && { required }),
        ...(items !== undefined && { items: convert(items) }),
        ...(isMap(additionalProperties) && { additionalProperties: convert(additionalProperties) }),
        ...(properties !== undefined && {
          additionalProperties: false,
          properties: Object.fromEntries(Object.entries(properties).map(([name, inner]) => [name, convert(inner)])),
        }),
      };
    };
    const root = convert(this.#roots.get(type) ?? {}) as { readonly properties?: object };
    const slash = type.lastIndexOf('/');
    const header = { apiVersion: { enum: [type.slice(0, slash)] }, kind: { enum: [type.slice(slash + 1)] } };
    return { ...root, type: 'object', properties: { ...root.properties, ...header }, definitions };
  }
}

function nameIn(reference: string): string {
  return reference.slice('#/definitions/'.length);
}
