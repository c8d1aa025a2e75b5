// Describes Services, their endpoints, Ingresses and NetworkPolicies.
import type { Release } from '../../../api/shared/releases/release.ts';
import { type Describer, type Lines, type Reading, readList, readObject } from './describer.ts';
import type { Fields } from './fields.ts';
import {
  annotations,
  column,
  dateText,
  head,
  indented,
  labelsAndAnnotations,
  names,
  optional,
  pairs,
  section,
  selectorOf,
  table,
} from './lines.ts';

const SHOWN_ENDPOINTS = 3;

export const networkDescribers: readonly Describer[] = [
  { kind: 'Service', lines: serviceLines },
  {
    kind: 'Endpoints',
    lines: (endpoints) => [...head(endpoints), 'Subsets:', ...endpoints.list('subsets').flatMap(subsetLines)],
  },
  {
    kind: 'EndpointSlice',
    lines(slice) {
      const [ports, endpoints] = [slice.list('ports'), slice.list('endpoints')];
      return [
        ...head(slice),
        `AddressType:\t${slice.text('addressType')}`,
        ...(ports.length === 0 ? ['Ports: <unset>'] : portTable(ports)),
        ...(endpoints.length === 0 ? ['Endpoints: <none>'] : section('Endpoints', endpoints.flatMap(endpointLines))),
      ];
    },
  },
  { kind: 'Ingress', lines: ingressLines },
  {
    kind: 'IngressClass',
    lines: (ingressClass) => [
      ...head(ingressClass),
      `Controller:\t${ingressClass.text('spec.controller')}`,
      ...section(
        'Parameters',
        Object.entries({ APIGroup: 'apiGroup', Kind: 'kind', Name: 'name' }).flatMap(([title, field]) =>
          optional(title, ingressClass.text(`spec.parameters.${field}`)),
        ),
      ),
    ],
  },
  { kind: 'NetworkPolicy', omitsEvents: true, lines: policyLines },
  {
    kind: 'ServiceCIDR',
    lines: (range) => [...head(range), `CIDRs:\t${range.texts('spec.cidrs').join(', ')}`, ...rangeConditions(range)],
  },
  {
    kind: 'IPAddress',
    lines: (address) => [
      ...head(address),
      ...section(
        'Parent Reference',
        ['Group', 'Resource', 'Namespace', 'Name'].map(
          (title) => `${title}:\t${address.text(`spec.parentRef.${title.toLowerCase()}`)}`,
        ),
      ),
    ],
  },
];

function* serviceLines(service: Fields, _: number, release: Release): Reading<Lines> {
  const spec = service.at('spec');
  const slices = yield* slicesOf(service);
  const balancers = service
    .list('status.loadBalancer.ingress')
    .map((one) =>
      one.has('ip') ? `${one.text('ip')}${one.has('ipMode') ? ` (${one.text('ipMode')})` : ''}` : one.text('hostname'),
    );
  return [
    ...head(service),
    `Selector:\t${pairs(spec, 'selector').join(',') || '<none>'}`,
    `Type:\t${spec.text('type')}`,
    ...optional('IP Family Policy', spec.text('ipFamilyPolicy')),
    `IP Families:\t${spec.texts('ipFamilies').join(',') || '<none>'}`,
    `IP:\t${spec.text('clusterIP')}`,
    `IPs:\t${spec.texts('clusterIPs').join(',') || '<none>'}`,
    ...optional('External IPs', spec.texts('externalIPs').join(',')),
    ...optional('Desired LoadBalancer IP', spec.text('loadBalancerIP')),
    ...optional('External Name', spec.text('externalName')),
    ...optional('LoadBalancer Ingress', balancers.join(', ')),
    ...spec.list('ports').flatMap((port) => {
      const [name, protocol] = [port.text('name', '<unset>'), port.text('protocol')];
      return [
        `Port:\t${name}\t${port.text('port')}/${protocol}`,
        `TargetPort:\t${port.text('targetPort')}/${protocol}`,
        ...(release.has('DescribeMoreFields') ? optional('AppProtocol', port.text('appProtocol')) : []),
        ...(port.has('nodePort') ? [`NodePort:\t${name}\t${port.text('nodePort')}/${protocol}`] : []),
        `Endpoints:\t${endpointsText(slices, port.text('name'))}`,
      ];
    }),
    `Session Affinity:\t${spec.text('sessionAffinity')}`,
    ...optional('External Traffic Policy', spec.text('externalTrafficPolicy')),
    ...optional('Internal Traffic Policy', spec.text('internalTrafficPolicy')),
    ...optional('HealthCheck NodePort', spec.text('healthCheckNodePort')),
    ...optional('LoadBalancer Source Ranges', spec.texts('loadBalancerSourceRanges').join(',')),
    ...optional('Traffic Distribution', spec.text('trafficDistribution')),
  ];
}

function slicesOf(service: Fields): Reading<readonly Fields[]> {
  return readList('endpointslices', service.namespace, { labelSelector: `kubernetes.io/service-name=${service.name}` });
}

function endpointsText(slices: readonly Fields[], portName: string | undefined): string {
  if (slices.length === 0) return '<none>';
  const all = slices.flatMap((slice) => {
    const ports = slice.list('ports');
    const suffixes =
      ports.length === 0
        ? ['']
        : ports.filter((port) => port.text('name') === portName).map((port) => `:${port.text('port')}`);
    const ready = slice.list('endpoints').filter((endpoint) => endpoint.text('conditions.ready') !== 'false');
    return suffixes.flatMap((suffix) => ready.map((endpoint) => `${endpoint.texts('addresses')[0]}${suffix}`));
  });
  const shown = all.slice(0, SHOWN_ENDPOINTS).join(',');
  return all.length > SHOWN_ENDPOINTS ? `${shown} + ${all.length - SHOWN_ENDPOINTS} more...` : shown;
}

function portTable(ports: readonly Fields[]): Lines {
  const rows = ports.map(
    (port) => `${port.text('name', '<unset>')}\t${port.text('port', '<unset>')}\t${port.text('protocol')}`,
  );
  return rows.length === 0 ? [] : section('Ports', table('Name\tPort\tProtocol', rows));
}

function subsetLines(subset: Fields): Lines {
  const addresses = (path: string): string =>
    subset
      .list(path)
      .map((address) => address.text('ip'))
      .join(',') || '<none>';
  return [
    ...indented([
      `Addresses:\t${addresses('addresses')}`,
      `NotReadyAddresses:\t${addresses('notReadyAddresses')}`,
      ...portTable(subset.list('ports')),
    ]),
    '',
  ];
}

function endpointLines(endpoint: Fields): Lines {
  return [
    `- Addresses:\t${endpoint.texts('addresses').join(', ') || '<none>'}`,
    ...indented([
      ...section('Conditions', [`Ready:\t${endpoint.text('conditions.ready', '<unset>')}`]),
      `Hostname:\t${endpoint.text('hostname', '<unset>')}`,
      ...(endpoint.has('targetRef')
        ? [`TargetRef:\t${endpoint.text('targetRef.kind')}/${endpoint.text('targetRef.name')}`]
        : []),
      `NodeName:\t${endpoint.text('nodeName', '<unset>')}`,
      `Zone:\t${endpoint.text('zone', '<unset>')}`,
    ]),
  ];
}

function* ingressLines(ingress: Fields): Reading<Lines> {
  const spec = ingress.at('spec');
  const fallback = spec.has('defaultBackend') ? yield* backendText(ingress, spec.at('defaultBackend')) : '<default>';
  const rules: string[] = [];
  for (const rule of spec.list('rules').filter((one) => one.has('http'))) {
    rules.push(`${rule.text('host', '*')}\t`);
    for (const path of rule.list('http.paths'))
      rules.push(`  \t${path.text('path')} \t${yield* backendText(ingress, path.at('backend'))}`);
  }
  const addresses = ingress.list('status.loadBalancer.ingress').map((one) => one.text('ip') || one.text('hostname'));
  const secured = spec
    .list('tls')
    .map(
      (tls) =>
        `${tls.has('secretName') ? `${tls.text('secretName')} terminates` : 'SNI routes'} ${tls.texts('hosts').join(',')}`,
    );
  return [
    `Name:\t${ingress.name}`,
    ...column('Labels', pairs(ingress, 'metadata.labels')),
    `Namespace:\t${ingress.namespace}`,
    `Address:\t${addresses.sort().join(',')}`,
    `Ingress Class:\t${spec.text('ingressClassName', '<none>')}`,
    `Default backend:\t${fallback}`,
    ...section('TLS', secured),
    ...section('Rules', table('Host\tPath\tBackends', rules.length === 0 ? [`*\t*\t${fallback}`] : rules)),
    ...annotations(ingress),
  ];
}

function* backendText(ingress: Fields, backend: Fields): Reading<string> {
  if (!backend.has('service'))
    return `APIGroup: ${backend.text('resource.apiGroup', '<none>')}, Kind: ${backend.text('resource.kind')}, Name: ${backend.text('resource.name')}`;
  const wanted = backend.text('service.port.number') || backend.text('service.port.name');
  const title = `${backend.text('service.name')}:${wanted}`;
  const service = yield* readObject('services', ingress.namespace, backend.text('service.name'));
  if (typeof service === 'string') return `${title} (<error: ${service}>)`;
  const port = service.list('spec.ports').findLast((one) => one.text('port') === wanted || one.text('name') === wanted);
  return `${title} (${endpointsText(yield* slicesOf(service), port?.text('name') ?? '')})`;
}

function policyLines(policy: Fields): Lines {
  const types = policy.texts('spec.policyTypes');
  const selector = selectorOf(policy, 'spec.podSelector');
  const direction = (type: string, peers: string, side: string): Lines => {
    const name = type.toLowerCase();
    if (!types.includes(type)) return [`Not affecting ${name} traffic`];
    const rules = policy
      .list(`spec.${name}`)
      .flatMap((rule, at) => [...(at > 0 ? ['----------'] : []), ...ruleLines(rule, peers, side)]);
    return section(
      `Allowing ${name} traffic`,
      rules.length === 0 ? [`<none> (Selected pods are isolated for ${name} connectivity)`] : rules,
    );
  };
  return [
    ...names(policy),
    `Created on:\t${policy.text('metadata.creationTimestamp').replace('T', ' ').replace('Z', ' +0000 UTC')}`,
    ...labelsAndAnnotations(policy),
    ...section('Spec', [
      `PodSelector:     ${selector === '<none>' ? '<none> (Allowing the specific traffic to all pods in this namespace)' : selector}`,
      ...direction('Ingress', 'From', 'source'),
      ...direction('Egress', 'To', 'destination'),
      `Policy Types: ${types.join(', ') || '<none>'}`,
    ]),
  ];
}

function ruleLines(rule: Fields, title: string, side: string): Lines {
  const ports = rule.list('ports').map((port) => {
    const [number, protocol] = [port.text('port', '<nil>'), port.text('protocol', 'TCP')];
    return port.has('endPort')
      ? `To Port Range: ${number}-${port.text('endPort')}/${protocol}`
      : `To Port: ${number}/${protocol}`;
  });
  const peers = rule
    .list(title.toLowerCase())
    .flatMap((peer) =>
      section(title, [
        ...(peer.has('namespaceSelector') ? [`NamespaceSelector: ${selectorOf(peer, 'namespaceSelector')}`] : []),
        ...(peer.has('podSelector') ? [`PodSelector: ${selectorOf(peer, 'podSelector')}`] : []),
        ...(peer.has('ipBlock')
          ? section('IPBlock', [
              `CIDR: ${peer.text('ipBlock.cidr')}`,
              `Except: ${peer.texts('ipBlock.except').join(', ')}`,
            ])
          : []),
      ]),
    );
  return [
    ...(ports.length === 0 ? ['To Port: <any> (traffic allowed to all ports)'] : ports),
    ...(peers.length === 0 ? [`${title}: <any> (traffic not restricted by ${side})`] : peers),
  ];
}

function rangeConditions(range: Fields): Lines {
  const rows = range
    .list('status.conditions')
    .map((one) =>
      [
        one.text('type'),
        one.text('status'),
        dateText(one.text('lastTransitionTime')),
        one.text('reason'),
        one.text('message'),
      ].join('\t'),
    );
  return rows.length === 0
    ? []
    : ['Status:', ...section('Conditions', table('Type\tStatus\tLastTransitionTime\tReason\tMessage', rows))];
}
