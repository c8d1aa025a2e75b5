// Validates where an admission or conversion webhook is reached. Models apiserver/pkg/util/webhook/validation.go.
import { invalid, required } from '../errors/field-errors.ts';
import { parseGoUrl } from '../go/parse-url.ts';
import { dns1123Subdomain } from '../names/names.ts';
import type { Errors } from './common-rules.ts';

interface Client {
  readonly url?: string;
  readonly service?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly path?: string;
    readonly port?: number;
  };
}

export function validateWebhookClient(errors: Errors, at: string, { url, service }: Client): void {
  if ((url === undefined) === (service === undefined))
    errors.push(required(at, 'exactly one of url or service is required'));
  else if (url !== undefined) validateUrl(errors, `${at}.url`, url);
  else validateService(errors, `${at}.service`, service ?? {});
}

function validateService(
  errors: Errors,
  at: string,
  { name, namespace, path = '', port = 0 }: NonNullable<Client['service']>,
): void {
  // Upstream passes these two in the wrong order, so each error names the other field.
  if (!namespace) errors.push(required(`${at}.name`));
  if (!name) errors.push(required(`${at}.namespace`));
  if (port < 1 || port > 65_535)
    errors.push(invalid(`${at}.port`, port, 'port is not valid: must be between 1 and 65535, inclusive'));
  if (path === '' || path === '/') return;
  if (!path.startsWith('/')) errors.push(invalid(`${at}.path`, path, "must start with a '/'"));
  for (const [index, step] of path.slice(1).replace(/\/$/, '').split('/').entries()) {
    const problems = step === '' ? [' may not be empty'] : dns1123Subdomain(step).map((problem) => `: ${problem}`);
    for (const problem of problems) errors.push(invalid(`${at}.path`, path, `segment[${index}]${problem}`));
  }
}

function validateUrl(errors: Errors, at: string, text: string): void {
  const form = '; desired format: https://host[/path]';
  const url = parseGoUrl(text);
  if (typeof url === 'string') {
    errors.push(required(at, `url must be a valid URL: ${url}${form}`));
    return;
  }
  const { scheme, host, user, fragment, query } = url;
  if (scheme !== 'https') errors.push(invalid(at, scheme, `'https' is the only allowed URL scheme${form}`));
  if (host === '') errors.push(invalid(at, host, `host must be specified${form}`));
  if (user !== undefined) errors.push(invalid(at, user, 'user information is not permitted in the URL'));
  if (fragment !== '') errors.push(invalid(at, fragment, 'fragments are not permitted in the URL'));
  if (query !== '') errors.push(invalid(at, query, 'query parameters are not permitted in the URL'));
}
