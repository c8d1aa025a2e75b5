// The answer to a client while the server works on as many requests as it can.
import type { ApiResponse } from '../../../index.ts';

/** Models tooManyRequests of apiserver/pkg/server/filters/maxinflight.go. */
export const TOO_MANY: ApiResponse = {
  code: 429,
  body: undefined,
  raw: { contentType: 'text/plain; charset=utf-8', text: 'Too many requests, please try again later.\n' },
  headers: { 'retry-after': '1', 'x-content-type-options': 'nosniff' },
};
