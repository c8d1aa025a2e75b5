// The reason phrases of nginx, some of which differ from the standard.
import { reasonOf } from '../../http/status.ts';

const inPages: Readonly<Record<number, string>> = {
  401: 'Authorization Required',
  405: 'Not Allowed',
  408: 'Request Time-out',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/** The title of an error page. */
export function titleOf(status: number): string {
  return `${status} ${inPages[status] ?? reasonOf(status)}`;
}

/** In the first line of a response. */
export const nginxReasons: Readonly<Record<number, string>> = {
  ...inPages,
  302: 'Moved Temporarily',
  401: 'Unauthorized',
};
