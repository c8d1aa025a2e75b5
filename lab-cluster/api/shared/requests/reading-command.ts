// The headers with which kubectl names its command (KEP-859). They tell the reads that a user asked for from those that
// prepare a write.
import type { ApiRequest } from './request.ts';

const READING = /^(?:kubectl (?:get|describe|logs|top|events|rollout history)|helm (?:list|status|get|history))\b/;
/** It only reads if nothing has changed. */
export const APPLY = 'kubectl apply';

// Simplified: kubectl sends them with every request, and its session is a UUID.
export function withReadingCommand(request: ApiRequest, command: string, session: number): ApiRequest {
  if (!(READING.test(command) || command === APPLY) || /\/proxy\b/.test(request.path)) return request;
  return {
    ...request,
    headers: { ...request.headers, 'kubectl-command': command, 'kubectl-session': String(session) },
  };
}

/** Undefined for commands that always write, and for other clients. */
export function commandOf({ headers }: ApiRequest): { readonly name: string; readonly session: string } | undefined {
  const name = String(headers?.['kubectl-command']);
  return READING.test(name) || name === APPLY ? { name, session: String(headers?.['kubectl-session']) } : undefined;
}

/** Equal for all requests of one command that only reads. Undefined for other commands and clients. */
export function readingSession({ headers }: ApiRequest): string | undefined {
  return READING.test(String(headers?.['kubectl-command'])) ? String(headers?.['kubectl-session']) : undefined;
}
