// The causes that concern Ingresses, Gateways and the answers of servers.
import type { CauseEntries } from '../entry.ts';

export const routeCauses = {
  'gateway-invalid': {
    meaning: 'The controller rejects a Gateway, its class or one of its listeners.',
    in: { why: true },
  },
  'ingress-annotation-name': {
    meaning: 'An annotation for ingress-nginx is misspelt or outdated, or needs another one.',
    in: { check: true },
    title: 'The annotation has no effect.',
  },
  'ingress-annotation-of-nginx': {
    meaning: 'An Ingress that Traefik serves has annotations that only ingress-nginx reads.',
    in: { check: true },
    title: 'The annotation is for ingress-nginx.',
  },
  'ingress-annotation-value': {
    meaning: 'An annotation has a value that ingress-nginx does not accept.',
    in: { check: true },
    title: 'The annotation is invalid.',
  },
  'ingress-auth-secret': {
    meaning: 'The Secret for basic authentication is missing or has no usable user.',
    in: { check: true },
    title: 'The auth Secret is not usable.',
  },
  'ingress-backend-protocol': {
    meaning: 'An Ingress and its backend differ in their use of TLS.',
    in: { check: true },
    title: 'Only one side uses TLS.',
  },
  'ingress-path-is-literal': {
    meaning: 'A path looks like a pattern, but the ingress controller takes it literally.',
    in: { check: true },
    title: 'The path is taken literally.',
  },
  'ingress-path-type': {
    meaning: 'A path has characters that ingress-nginx allows only with the type ImplementationSpecific.',
    in: { check: true },
    title: 'The path needs another type.',
  },
  'ingress-rule-ignored': {
    meaning:
      'Traefik ignores an Ingress or one of its rules. In `try`, it also marks a rule whose request another rule takes.',
    in: { check: true },
    title: 'Traefik ignores this.',
  },
  'ingress-snippet': {
    meaning: 'An Ingress has a snippet, which ingress-nginx refuses by default.',
    in: { check: true },
    title: 'Snippets are not allowed.',
  },
  'login-refused': {
    meaning: 'A database refuses the user or the password of its client.',
    in: { why: true, request: true },
  },
  'missing-gateway': {
    meaning: 'A route names a Gateway that does not exist.',
    in: { check: true },
    title: 'No Gateway has this name.',
  },
  'missing-reference-grant': {
    meaning: 'A reference into another namespace has no ReferenceGrant.',
    in: { check: true },
    title: 'A ReferenceGrant is missing.',
  },
  'no-page': {
    meaning: 'The application has no page at the path of a request.',
    in: { request: true },
    origin: 'program',
  },
  'no-rule': {
    meaning: 'No rule of an Ingress or a route matches the host or the path of a request.',
    in: { request: true },
  },
  'page-changed': {
    meaning: 'A server answers with another page after a change that does not edit the page.',
    in: { change: true },
  },
  'path-changed': {
    meaning: 'After a change, a route delivers the requests below a path elsewhere, or with another path.',
    in: { change: true },
  },
  'path-not-rewritten': {
    meaning: 'A proxy passes on a path with a prefix, and the application has no page there.',
    in: { request: true },
  },
  'proxy-loop': { meaning: 'Proxies pass a request round in a circle.', in: { request: true } },
  'redirect-loop': { meaning: 'The redirects of a page never end.', in: { request: true } },
  'redirect-to-closed-port': { meaning: 'A redirect leads to a port that nothing serves.', in: { request: true } },
  'redirect-to-cluster-name': {
    meaning: 'A redirect sends visitors to a name that only works inside the cluster.',
    in: { request: true },
  },
  'rewrite-drops-path': {
    meaning: 'The annotation rewrite-target gives every request the same path.',
    in: { check: true },
    title: 'The rewrite drops the path.',
  },
  'route-not-accepted': {
    meaning: 'No listener of the Gateway accepts a route.',
    in: { check: true },
    title: 'No listener accepts this route.',
    observedAs: 'route-rejected',
  },
  'route-rejected': {
    meaning: 'A route is not served, because it or one of its references is rejected.',
    in: { why: true, request: true },
  },
  'route-removed': {
    meaning: 'A change takes away a host, a path or a port that clients outside the cluster could use.',
    in: { effect: true },
  },
  'route-taken': {
    meaning: 'Two Ingresses of one class have the same host and path.',
    in: { check: true },
    title: 'Another Ingress has this path.',
  },
  'server-setting': {
    meaning: 'A setting of a server or an Ingress makes it refuse a request.',
    in: { request: true },
  },
  'tls-failed': { meaning: 'A connection ends during the TLS handshake.', in: { request: true } },
  'tls-host-differs': {
    meaning: 'The tls section and the rules of an Ingress name different hosts.',
    in: { check: true },
    title: 'The TLS host differs.',
  },
  'unknown-database': {
    meaning: 'A client asks for a database that its server does not have.',
    in: { why: true, request: true },
  },
  'unreadable-page': {
    meaning: 'A web server may not read the file that a request asks for.',
    in: { request: true },
    origin: 'program',
  },
  'worse-answer': { meaning: 'A request gets a worse answer after a change than before.', in: { change: true } },
  'wrong-class': { meaning: 'An Ingress does not have the class of an installed controller.', in: { request: true } },
} as const satisfies CauseEntries;
