// How clients repeat a request that found the queues of the API server full. Models client-go/rest/with_retry.go.
import type { ApiResponse } from './request.ts';

export const MAX_RETRIES = 10;

/** The time to wait before the next attempt. Undefined for other responses. */
export function throttledMs({ code, headers }: ApiResponse): number | undefined {
  return code === 429 && headers?.['retry-after'] !== undefined ? Number(headers['retry-after']) * 1000 : undefined;
}
