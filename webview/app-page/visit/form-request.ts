// Encodes a submitted form as a request.
import { utf8ByteText } from '../../../lab-cluster/base/text/utf8.ts';
import type { SubmittedForm } from '../content/frame-script.ts';
import type { Navigation } from './site-client.ts';

const BOUNDARY = '----KubelabFormBoundary7d2f0c91e4b6';

export function formRequest({ action, method, encoding, fields }: SubmittedForm, pageUrl: string): Navigation {
  const url = action || pageUrl;
  const pairs = fields.map(([name, value]): [string, string] => [name, value.replace(/\r?\n/g, '\r\n')]);
  const query = new URLSearchParams(pairs).toString();
  if (method.toLowerCase() !== 'post') return { url: `${url.replace(/[?#].*/, '')}?${query}` };
  const post = (type: string, text: string): Navigation => ({
    url,
    method: 'POST',
    content: { type, body: utf8ByteText(text) },
  });
  switch (encoding.toLowerCase()) {
    case 'text/plain':
      return post('text/plain', pairs.map(([name, value]) => `${name}=${value}\r\n`).join(''));
    case 'multipart/form-data':
      return post(`multipart/form-data; boundary=${BOUNDARY}`, `${pairs.map(partOf).join('')}--${BOUNDARY}--\r\n`);
    default:
      return post('application/x-www-form-urlencoded', query);
  }
}

function partOf([name, value]: readonly [string, string]): string {
  return `--${BOUNDARY}\r\nContent-Disposition: form-data; name="${name.replace(/["\r\n]/g, encodeURIComponent)}"\r\n\r\n${value}\r\n`;
}
