// Whether a request may take any time. Such requests have no timeout, and the audit log has an event for their start
// and their end.
// Models apiserver/pkg/server/filters/longrunning.go with kube-apiserver's settings: a request for logs counts even if
// it does not follow them.
import type { Route } from './route.ts';

const LONG_RUNNING: readonly string[] = ['attach', 'exec', 'proxy', 'log', 'portforward'];

export function isLongRunning(route: Route): boolean {
  if (route.type === 'nonResource') return false;
  const subresource = route.type === 'resource' ? route.subresource : route.requested?.subresource;
  return route.verb === 'watch' || (subresource !== undefined && LONG_RUNNING.includes(subresource));
}
