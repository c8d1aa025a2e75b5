// The lines that `kubectl -v=6` and higher levels print for each request.
// Models client-go/transport/round_trippers.go.
import type { ApiRequest, Parameters } from '../../../api/shared/requests/request.ts';
import { reasonOf } from '../../../unix/http/status.ts';
import type { RequestResult } from '../cluster-link.ts';

export interface LogSettings {
  readonly level: number;
  readonly server: string;
  readonly dateMs: number;
  readonly pid: number;
}

/** By level. Higher levels show the whole body. */
const MAX_BODY_CHARACTERS: Readonly<Record<number, number>> = { 8: 1024, 9: 10_240 };

export function urlOf(server: string, { path, query = {} }: ApiRequest): string {
  const pairs = pairsOf(query).map(([name, value]) => `${name}=${encodeURIComponent(value).replaceAll('%20', '+')}`);
  return `${server}${path}${pairs.length === 0 ? '' : `?${pairs.join('&')}`}`;
}

export function requestLog(settings: LogSettings, request: ApiRequest): string {
  if (settings.level < 7) return '';
  const headers = pairsOf(request.headers ?? {}).map(([name, value]) => {
    const title = name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
    return `\t${title}: ${name === 'authorization' ? 'Bearer <masked>' : value}\n`;
  });
  const head = `"Request" verb="${request.method}" url="${urlOf(settings.server, request)}" headers=<\n${headers.join('')} >`;
  return bodyLog(settings, 'Request', request.body) + line(settings, 'round_trippers.go:527', head);
}

export function responseLog(settings: LogSettings, request: ApiRequest, result: RequestResult, tookMs: number): string {
  const status = typeof result === 'string' ? '' : `${result.code} ${reasonOf(result.code)}`;
  const target = settings.level < 7 ? ` verb="${request.method}" url="${urlOf(settings.server, request)}"` : '';
  const head = line(
    settings,
    'round_trippers.go:632',
    `"Response"${target} status="${status}" milliseconds=${Math.round(tookMs)}`,
  );
  return head + (typeof result === 'string' ? '' : bodyLog(settings, 'Response', result.raw?.text ?? result.body));
}

function bodyLog(settings: LogSettings, title: string, body: unknown): string {
  if (settings.level < 8 || body === undefined) return '';
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const limit = MAX_BODY_CHARACTERS[settings.level] ?? text.length;
  const omitted = text.length - limit;
  const shown = omitted > 0 ? `${text.slice(0, limit)} [truncated ${omitted} chars]` : text;
  return line(settings, 'request.go:1154', `"${title} Body" body=${JSON.stringify(shown)}`);
}

function line({ dateMs, pid }: LogSettings, source: string, text: string): string {
  const date = new Date(dateMs).toISOString();
  return `I${date.slice(5, 7)}${date.slice(8, 10)} ${date.slice(11, 23)}000 ${String(pid).padStart(7)} ${source}] ${text}\n`;
}

function pairsOf(parameters: Parameters): readonly (readonly [string, string])[] {
  return Object.keys(parameters)
    .sort()
    .flatMap((name) => [parameters[name] ?? []].flat().map((value) => [name, value] as const));
}
