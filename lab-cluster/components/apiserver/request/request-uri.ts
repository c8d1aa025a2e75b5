// Rebuilds the path and query of a request. Repeated parameters are written next to each other, wherever they were.
import type { ApiRequest } from '../../../api/shared/requests/request.ts';

export function requestUri({ path, query }: ApiRequest): string {
  const pairs = Object.entries(query ?? {}).flatMap(([name, value]) =>
    (Array.isArray(value) ? (value as readonly unknown[]) : [value]).map(
      (one) => `${encodeURIComponent(name)}=${encodeURIComponent(String(one))}`,
    ),
  );
  return pairs.length === 0 ? String(path) : `${path}?${pairs.join('&')}`;
}
