// Recognises text that may hold a password, a key or a Secret. A password in an unusual place stays unnoticed.
import type { Link } from './link-format.ts';

export const LOOKS_SECRET =
  /\bkind\W{1,8}Secret\b|secretGenerator|create secret|PRIVATE KEY|(?:docker|podman|registry) login|passw(?:or)?d|(?:\b|_)(?:token|api.?key)["']? ?[:=]/i;

export function filesThatLookSecret(files: Link['files']): readonly string[] {
  return Object.entries(files).flatMap(([path, text]) => (LOOKS_SECRET.test(text) ? [path] : []));
}
