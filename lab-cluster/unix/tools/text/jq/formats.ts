// The formats `@json`, `@csv`, `@base64` and others.
import { base64Letters, base64OfLatin, latinOfBase64 } from '../../../../base/text/base64.ts';
import { toBytes, toText } from '../../../bytes.ts';
import { isArray, JqError, type Json, typeOf } from './json.ts';
import { printJson } from './print-json.ts';

const htmlNames: Readonly<Record<string, string>> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&#39;',
  '"': '&quot;',
};

export function formatValue(format: string, value: Json): string {
  switch (format) {
    case 'text':
      return asText(value);
    case 'json':
      return printJson(value);
    case 'csv':
      return row(value, 'csv')
        .map((item) => (typeof item === 'string' ? `"${item.replaceAll('"', '""')}"` : cell(item, 'csv')))
        .join(',');
    case 'tsv':
      return row(value, 'tsv')
        .map((item) => (typeof item === 'string' ? escapeTabs(item) : cell(item, 'tsv')))
        .join('\t');
    case 'html':
      return asText(value).replace(/[<>&'"]/g, (symbol) => htmlNames[symbol] ?? symbol);
    case 'uri':
      return toBytes(asText(value)).replace(
        /[^A-Za-z0-9\-_.~]/g,
        (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
      );
    case 'sh':
      return (isArray(value) ? value : [value]).map(shellWord).join(' ');
    case 'base64':
      return base64OfLatin(toBytes(asText(value)));
    case 'base64d':
      return toText(decodeBase64(asText(value)));
    default:
      throw new JqError(`${format} is not a valid format`);
  }
}

function asText(value: Json): string {
  return typeof value === 'string' ? value : printJson(value);
}

function row(value: Json, format: string): readonly Json[] {
  if (isArray(value)) return value;
  throw new JqError(`${typeOf(value)} (${printJson(value)}) cannot be ${format}-formatted, only an array can be`);
}

function cell(value: Json, format: string): string {
  if (value === null) return '';
  if (typeof value === 'number' || typeof value === 'boolean') return printJson(value);
  throw new JqError(
    `${typeOf(value)} (${printJson(value)}) is not valid in a ${format === 'csv' ? 'csv row' : 'tsv row'}`,
  );
}

function escapeTabs(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\t', '\\t').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
}

function shellWord(value: Json): string {
  if (typeof value === 'string') return `'${value.replaceAll("'", "'\\''")}'`;
  if (value === null || typeof value !== 'object') return printJson(value);
  throw new JqError(`${typeOf(value)} (${printJson(value)}) can not be escaped for shell`);
}

function decodeBase64(text: string): string {
  const letters = text.replace(/=+$/, '');
  if (base64Letters(letters) !== letters) throw new JqError(`string (${printJson(text)}) is not valid base64 data`);
  return latinOfBase64(letters);
}
