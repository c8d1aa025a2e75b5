// Writes `-o kyaml`: YAML with braces and brackets, in which every text value is quoted.
// Models sigs.k8s.io/yaml/kyaml.
import { resolvePlain } from '../../api/shared/yaml/yaml-resolve.ts';
import { isMap } from '../values.ts';
import { sortedEntries } from './go-values.ts';

export function kyamlText(value: unknown): string {
  return `---\n${flow(value, '')}\n`;
}

function flow(value: unknown, margin: string): string {
  const inner = `${margin}  `;
  if (Array.isArray(value)) {
    if (value.every((item) => typeof item === 'object' && item !== null)) return `[${value.map((item) => flow(item, margin)).join(', ')}]`;
    return `[\n${value.map((item) => `${inner}${flow(item, inner)},\n`).join('')}${margin}]`;
  }
  if (isMap(value)) {
    const lines = sortedEntries(value).map(([key, part]) => `${inner}${keyText(key)}: ${flow(part, inner)},\n`);
    return lines.length === 0 ? '{}' : `{\n${lines.join('')}${margin}}`;
  }
  if (typeof value !== 'string' || !value.includes('\n')) return JSON.stringify(value);
  const lines = value
    .split(/(?<=\n)/)
    .map((line) => `${inner}${/^\s/.test(line) && line !== '\n' ? '\\' : ' '}${JSON.stringify(line).slice(1, -1)}\\\n`);
  return `"\\\n${lines.join('')}${inner}"`;
}

function keyText(key: string): string {
  return /^\w(?:[\w./-]*\w)?$/.test(key) && resolvePlain(key) === key ? key : JSON.stringify(key);
}
