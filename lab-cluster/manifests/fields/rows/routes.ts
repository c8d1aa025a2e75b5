// The rows of the objects that let requests in: Ingress, Gateway and HTTPRoute.
import { listed } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, itemsOf, textsOf } from '../field.ts';
import { below, byValue, row, rowsOf } from './define.ts';

const INGRESS: readonly Actor[] = ['ingress-controller'];
const GATEWAY: readonly Actor[] = ['gateway-controller'];

function host(name: string): string {
  return name.startsWith('*.') ? `subdomains of ${name.slice(2)}` : name;
}

/** In an Ingress, a wildcard stands for exactly one DNS label. In the Gateway API, it can stand for several. */
function ingressHost(name: string): string {
  return name.startsWith('*.') ? `direct ${host(name)}` : name;
}

/** `path` is the value that the type applies to. */
function pathTypes(f: Field, path: string): Readonly<Record<string, Sentences>> {
  const prefix: Sentences =
    path === '/'
      ? ['Match every path.', `This rule of ${f.owner} matches every path, because they all begin with a slash.`]
      : [
          `Match ${path} and everything below it.`,
          `This rule of ${f.owner} matches ${path} and the paths below it. It compares whole segments.`,
        ];
  return {
    Prefix: prefix,
    PathPrefix: prefix,
    Exact: [
      `Match exactly ${path}, and nothing below it.`,
      `This rule of ${f.owner} matches only the exact path ${path}.`,
    ],
    ImplementationSpecific: [
      'The ingress controller decides how to match the path.',
      `How this rule of ${f.owner} matches depends on the ingress controller.`,
    ],
    RegularExpression: [
      'Read the path as a regular expression.',
      `This rule of ${f.owner} matches the path with a regular expression.`,
    ],
  };
}

const backendRows = below('{defaultBackend,rules[].http.paths[].backend}.service', [
  row('name', INGRESS, 'line', (f) => {
    const requests = f.isIn('defaultBackend') ? 'requests that match no rule' : 'these requests';
    return [
      `Send ${requests} to Service ${f.text}${f.see('name')}.`,
      `${f.owner} sends ${requests} to Service ${f.text}, which must be in the same namespace.`,
    ];
  }),
  row('port.{number,name}', INGRESS, 'line', (f) => {
    const port = f.key === 'name' ? `the port called ${f.text}` : `port ${f.text}`;
    return [
      `Use ${port} of that Service${f.see('port')}.`,
      `${f.owner} uses ${port} of Service ${f.textAt('../name')}. That means the Service’s own port, not its targetPort.`,
    ];
  }),
]);

const ingressRows = below('spec', [
  row('ingressClassName', INGRESS, 'line', (f) => [
    `Leave this to the ingress controller of the class ${f.text}.`,
    `${f.owner} is for the controller of IngressClass ${f.text}. Without a controller, an Ingress does nothing.`,
  ]),
  row('rules[].host', INGRESS, 'facts', (f) => [
    `This rule is for requests to ${ingressHost(f.text)}.`,
    `This rule of ${f.owner} is for requests to ${ingressHost(f.text)}. You must point DNS at the ingress controller yourself.`,
  ]),
  row('rules[].http.paths[].path', INGRESS, 'facts', (f) => [
    `Compare the request’s path with ${f.text}.`,
    `This rule of ${f.owner} compares the request’s path with ${f.text}, in the way that pathType says.`,
  ]),
  row(
    'rules[].http.paths[].pathType',
    INGRESS,
    'facts',
    byValue((f) => pathTypes(f, f.textAt('path'))),
  ),
  ...backendRows,
  row('tls[].hosts', INGRESS, 'facts', (f) => {
    const hosts = listed(textsOf(f.value).map(ingressHost));
    return hosts === '' ? undefined : [`Serve HTTPS for ${hosts}.`, `${f.owner} serves HTTPS for ${hosts}.`];
  }),
  row('tls[].hosts[]', INGRESS, 'facts', (f) => [
    `The certificate must be valid for ${f.text}.`,
    `${f.owner} serves HTTPS for ${ingressHost(f.text)}, so its certificate must cover that name.`,
  ]),
  row('tls[].secretName', INGRESS, 'line', (f) => [
    `Take the certificate and its key from Secret ${f.text}${f.see('name')}.`,
    `For HTTPS, ${f.owner} uses the certificate and private key in Secret ${f.text}.`,
  ]),
]);

const gatewayRows = below('spec', [
  row('gatewayClassName', GATEWAY, 'card', (f) => [
    `Leave this to the controller of GatewayClass ${f.text}.`,
    `The controller of GatewayClass ${f.text} sets up the proxy or load balancer for ${f.owner}.`,
  ]),
  ...below('listeners[]', [
    row('name', GATEWAY, 'card', (f) => [
      `A route can pick this listener by the name ${f.text}.`,
      `${f.owner} has a listener called ${f.text}, which a route can pick with sectionName.`,
    ]),
    row('port', GATEWAY, 'facts', (f) => [
      `Accept connections on port ${f.text}.`,
      `${f.owner} accepts connections on port ${f.text}.`,
    ]),
    row('protocol', GATEWAY, 'facts', (f) => [
      `Expect ${f.text} on this port.`,
      `${f.owner} expects ${f.text} on port ${f.textAt('port')}.`,
    ]),
    row('hostname', GATEWAY, 'facts', (f) => [
      `This listener is only for ${host(f.text)}.`,
      `The listener ${f.textAt('name')} of ${f.owner} is only for ${host(f.text)}.`,
    ]),
    row(
      'allowedRoutes.namespaces.from',
      GATEWAY,
      'line',
      byValue((f) => ({
        Same: [
          'Accept only routes from the same namespace.',
          `Only routes in the namespace of ${f.owner} may use this listener.`,
        ],
        All: ['Accept routes from any namespace.', `Routes in any namespace may use this listener of ${f.owner}.`],
        Selector: [
          'Accept routes from the selected namespaces.',
          `Only routes in the selected namespaces may use this listener of ${f.owner}.`,
        ],
      })),
    ),
  ]),
]);

const httpRouteRows = below('spec', [
  row('parentRefs[].name', GATEWAY, 'line', (f) => {
    const parent = `${f.textAt('kind') || 'Gateway'} ${f.text}`;
    return [
      `Attach these rules to ${parent}${f.see('name')}.`,
      `${f.owner} asks to handle requests that arrive at ${parent}.`,
    ];
  }),
  row('parentRefs[].namespace', GATEWAY, 'line', (f) => [
    `Look for it in the namespace ${f.text}.`,
    `${f.owner} looks for ${f.textAt('name')} in the namespace ${f.text}.`,
  ]),
  row('parentRefs[].sectionName', GATEWAY, 'line', (f) => [
    `Attach only to its ${f.at('kind') === 'Service' ? 'port' : 'listener'} called ${f.text}.`,
    `${f.owner} attaches only to the ${f.at('kind') === 'Service' ? 'port' : 'listener'} ${f.text} of ${f.textAt('name')}.`,
  ]),
  row('hostnames', GATEWAY, 'facts', (f) => {
    const hosts = listed(textsOf(f.value).map(host));
    return hosts === ''
      ? undefined
      : [`These rules are only for ${hosts}.`, `${f.owner} handles only requests to ${hosts}.`];
  }),
  row('hostnames[]', GATEWAY, 'facts', (f) => [
    `Handle requests to ${host(f.text)}.`,
    `${f.owner} handles requests to ${host(f.text)}.`,
  ]),
  row(
    'rules[].matches[].path.type',
    GATEWAY,
    'facts',
    byValue((f) => pathTypes(f, f.textAt('value') || '/')),
  ),
  row('rules[].matches[].path.value', GATEWAY, 'facts', (f) => [
    `Compare the request’s path with ${f.text}.`,
    `This rule of ${f.owner} compares the request’s path with ${f.text}.`,
  ]),
  ...below('rules[].backendRefs[]', [
    row('name', GATEWAY, 'line', (f) => {
      const backend = `${f.textAt('kind') || 'Service'} ${f.text}`;
      if (f.at('weight') === 0)
        return [
          `With a weight of 0, ${backend} gets no requests.`,
          `${f.owner} lists ${backend}, but gives it a weight of 0.`,
        ];
      const share = itemsOf(f.at('..')).length > 1 ? 'a share of the matching requests' : 'the matching requests';
      return [`Send ${share} to ${backend}${f.see('name')}.`, `${f.owner} sends ${share} to ${backend}.`];
    }),
    row('port', GATEWAY, 'line', (f) => [
      `Use its port ${f.text}${f.see('port')}.`,
      `${f.owner} uses port ${f.text} of ${f.textAt('name')}. For a Service, that’s its own port, not its targetPort.`,
    ]),
    row('weight', GATEWAY, 'line', (f) => {
      const weights = itemsOf(f.at('..')).map((_, index) => Number(f.at(`../${index}/weight`) ?? 1));
      const total = weights.reduce((sum, weight) => sum + weight, 0);
      const some = f.number === total ? 'all' : `about ${f.text} in ${total}`;
      const share = `${f.number === 0 ? 'none' : some} of this rule’s requests`;
      return [`It gets ${share}.`, `In ${f.owner}, ${f.textAt('name')} gets ${share}.`];
    }),
  ]),
]);

export const routeRows: readonly Row[] = [
  ...rowsOf(['Ingress'], ingressRows),
  ...rowsOf(['Gateway'], gatewayRows),
  ...rowsOf(['HTTPRoute'], httpRouteRows),
];
