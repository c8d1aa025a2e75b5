// The body of a form that -F sends: texts and files.
import { contentType } from '../../../http/content-types.ts';
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';

/** `fields`: `name=text`, `name=@file`, `name=<file`, each perhaps with `;type=…` and `;filename=…`. */
export function multipart(fields: readonly Bytes[], boundary: Bytes, read: (path: Bytes) => Bytes): Bytes {
  return `${fields.map((field) => `--${boundary}\r\n${part(field, read)}`).join('')}--${boundary}--\r\n`;
}

function part(field: Bytes, read: (path: Bytes) => Bytes): Bytes {
  const [, name, kind, rest = ''] = /^([^=]*)=([@<]?)(.*)$/s.exec(field) ?? [];
  if (name === undefined) throw new ToolFailure(`option -F: is badly used here`, 2);
  const [value = '', ...options] = rest.split(/;(?=(?:type|filename)=)/);
  const optionOf = (option: string): Bytes | undefined =>
    options.find((each) => each.startsWith(`${option}=`))?.slice(option.length + 1);
  const file = kind === '@' ? (optionOf('filename') ?? value.replace(/^.*\//s, '')) : undefined;
  const type = optionOf('type') ?? (file === undefined ? undefined : contentType(value));
  const head = `Content-Disposition: form-data; name="${name}"${file === undefined ? '' : `; filename="${file}"`}\r\n`;
  return `${head}${type === undefined ? '' : `Content-Type: ${type}\r\n`}\r\n${kind === '' ? value : read(value)}\r\n`;
}
