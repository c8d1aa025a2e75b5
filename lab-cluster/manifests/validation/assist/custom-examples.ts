// Makes example values and snippets from the schema of a custom kind. Pure.
import { isRequiredIn } from '../../../api/custom/schema/lookup.ts';
import { nodeOf, type SchemaNode } from '../../../api/custom/schema/schema-node.ts';
import type { CustomKind, Kind } from '../../../api/kind.ts';
import { isMap } from '../../../clients/kubectl/values.ts';
import { scalarText } from '../yaml-edits.ts';
import type { ObjectSnippet } from './snippets.ts';

const FORMAT_EXAMPLES: ReadonlyMap<string, string> = new Map([
  ['date-time', '2025-01-01T00:00:00Z'],
  ['date', '2025-01-01'],
  ['duration', '1h'],
  ['uri', 'https://example.com'],
  ['email', 'user@example.com'],
  ['hostname', 'example.com'],
  ['ipv4', '192.0.2.1'],
  ['ipv6', '2001:db8::1'],
  ['cidr', '192.0.2.0/24'],
  ['byte', 'ZXhhbXBsZQ=='],
]);

/** A value with its required fields. It may break a pattern or a rule: the user adapts it. */
export function exampleValue(node: SchemaNode): unknown {
  const { source, type, items } = node;
  const given = source.default ?? source.enum?.[0] ?? source.example;
  if (given !== undefined && typeof given !== 'object') return given;
  if (type === 'array') return items === undefined ? [] : [exampleValue(items)];
  if (type === 'boolean') return false;
  if (type === 'string') return FORMAT_EXAMPLES.get(source.format ?? '') ?? 'example'.slice(0, source.maxLength);
  if (type === 'integer' || type === 'number' || node.isIntOrString) {
    const least = Math.ceil(source.minimum ?? 1) + (source.exclusiveMinimum === true ? 1 : 0);
    return Math.min(Math.max(least, 1), source.maximum ?? Infinity);
  }
  const needed = [...(node.properties ?? [])].filter(([name]) => isRequiredIn(node, name));
  const header = node.isEmbedded ? { apiVersion: 'v1', kind: 'ConfigMap' } : {};
  return { ...Object.fromEntries(needed.map(([name, child]) => [name, exampleValue(child)])), ...header };
}

/** A whole object with the fields that its schema requires, and with `spec`. */
export function customSnippet({ apiVersion, kind, singular }: Kind, { schema }: CustomKind): ObjectSnippet {
  const root = nodeOf(schema);
  const fields = [...(root.properties ?? [])].filter(
    ([name]) =>
      name === 'spec' || (isRequiredIn(root, name) && !['apiVersion', 'kind', 'metadata', 'status'].includes(name)),
  );
  let stops = 0;
  const stop = (text: string): string => `\${${++stops}:${escaped(text)}}`;
  const print = (value: unknown, indent: string): string => {
    if (Array.isArray(value) && value.length > 0) return `\n${indent}- ${print(value[0], `${indent}  `).trimStart()}`;
    if (typeof value !== 'object') return ` ${stop(scalarText(value as string))}`;
    const entries = isMap(value) ? Object.entries(value) : [];
    if (entries.length === 0) return ` ${stop(JSON.stringify(value))}`;
    return entries
      .map(([key, part]) => `\n${indent}${escaped(scalarText(key))}:${print(part, `${indent}  `)}`)
      .join('');
  };
  const head = `apiVersion: ${escaped(apiVersion)}\nkind: ${escaped(kind)}\nmetadata:\n  name: ${stop(`my-${singular}`)}`;
  const rest =
    fields.length === 0 ? '' : print(Object.fromEntries(fields.map(([name, node]) => [name, exampleValue(node)])), '');
  return { name: kind, purpose: apiVersion, body: `${head}${rest}\n` };
}

/** These signs have a meaning in snippets. */
function escaped(text: string): string {
  return text.replace(/[$}\\]/g, '\\$&');
}
