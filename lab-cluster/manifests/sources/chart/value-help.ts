// Describes a value for hovers and completions: its content, and the comment above its default.
import { stringify } from 'yaml';
import { isMap } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import { codeBlock } from '../origin-help.ts';
import { isPacked } from '../places.ts';
import type { ChartModel } from './chart-model.ts';

const MAX_LINES = 15;
const MAX_COLUMNS = 120;
const SECRET_KEY = /(?:password|passwd|secret|token|(?:api|access|private|secret)_?key)$/i;

export function valueBlock(chart: ChartModel, path: FieldPath): string {
  return codeBlock('yaml', shortened(stringify(shown(chart.valueAt(path), path.at(-1)), { lineWidth: 0 }).trimEnd()));
}

/** One short line, such as `8080` or `list`. */
export function valueSummary(chart: ChartModel, path: FieldPath): string {
  const value = chart.valueAt(path);
  return Array.isArray(value) ? 'list' : isMap(value) ? 'map' : JSON.stringify(shown(value, path.at(-1))).slice(0, 40);
}

/**
 * The comment lines directly above the key in the values.yaml that introduces it, without the marks of documentation
 * tools.
 */
export function commentOf(chart: ChartModel, path: FieldPath): string {
  for (const { prefix, chart: own } of chart.loaded.parts.toReversed()) {
    const file = own.raw.find(({ name }) => name === 'values.yaml');
    if (file === undefined || prefix.length >= path.length || prefix.some((step, at) => step !== path[at])) continue;
    const place = chart.loaded.placeInFile({ path: file.path, text: file.text }, path.slice(prefix.length));
    const lines = file.text.slice(Math.max(0, (place?.start ?? 0) - 2000), place?.start).split('\n');
    const isOwnLine =
      place !== undefined && `${lines.at(-1)}${file.text.slice(place.start, place.end)}`.includes(String(path.at(-1)));
    const above = isOwnLine ? lines.slice(0, -1) : [];
    const comment = above.slice(above.findLastIndex((line) => !/^\s*#/.test(line)) + 1);
    const text = comment.map((line) => line.replace(/^\s*#+ ?(?:-- |@param \S+ )?/, '').trimEnd()).join('\n');
    if (text.trim() !== '' && (prefix.length > 0 || !isPacked(file))) return codeBlock('text', shortened(text.trim()));
  }
  return '';
}

export function shortened(text: string): string {
  const lines = text
    .split(/\r?\n/, MAX_LINES + 1)
    .map((line) => (line.length > MAX_COLUMNS ? `${line.slice(0, MAX_COLUMNS)}…` : line));
  return lines.map((line, index) => (index < MAX_LINES ? line : '…')).join('\n');
}

/** A hover may be seen on a shared screen. */
function shown(value: unknown, key: string | number | undefined): unknown {
  if (Array.isArray(value)) return value.map((item) => shown(item, key));
  if (isMap(value)) return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, shown(part, name)]));
  return value !== '' && value !== null && typeof value !== 'boolean' && SECRET_KEY.test(String(key))
    ? '(hidden)'
    : value;
}
