// The rows of a Service.
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, sizeOf } from '../field.ts';
import { andTheOthers, label } from '../words/selectors.ts';
import { below, byValue, evenIfEmpty, row, rowsOf } from './define.ts';

const IGNORED: Sentences = [
  'This has no effect on a Service that is only a DNS alias.',
  'A Service of type ExternalName forwards no traffic, so this has no effect.',
];

function isAlias(f: Field): boolean {
  return f.at('/spec/type') === 'ExternalName';
}

function isHeadless(f: Field): boolean {
  return f.at('/spec/clusterIP') === 'None';
}

function hasSelector(f: Field): boolean {
  return sizeOf(f.at('/spec/selector')) > 0;
}

function target(f: Field): string {
  const port = f.at('targetPort') ?? f.at('port');
  return typeof port === 'number' ? `port ${port}` : `the port called ${f.textAt('targetPort')}`;
}

function selector(f: Field): Sentences {
  if (isAlias(f)) return IGNORED;
  const pods = f.at('/spec/publishNotReadyAddresses') === true ? 'pods' : 'ready pods';
  const [verb, does] = isHeadless(f)
    ? ['Point its DNS name at', 'points its DNS name at']
    : ['Send requests to', 'sends its requests to'];
  return [
    `${verb} the ${pods} with ${f.hasSiblings ? 'all these labels' : 'this label'}${f.see('label')}.`,
    `${f.owner} ${does} the ${pods} that have the label ${label(f)}${andTheOthers(f)}.`,
  ];
}

function port(f: Field): Sentences {
  if (isAlias(f)) return IGNORED;
  if (isHeadless(f))
    return [
      'This announces a port. Clients call the pods directly.',
      `${f.owner} is headless, so nothing forwards port ${f.text}. Clients must call the port on which the pod listens.`,
    ];
  const isSame = hasSelector(f) && !f.isWritten('targetPort');
  return [
    `Clients call port ${f.text} of the Service${isSame ? ', and reach the same port of a pod' : ''}.`,
    `Clients call ${f.name}:${f.text}.${hasSelector(f) ? ` ${f.owner} forwards that to a pod, on ${target(f)}.` : ''}`,
  ];
}

function targetPort(f: Field): Sentences {
  if (isAlias(f)) return IGNORED;
  if (!hasSelector(f))
    return [
      'Without a selector, the Service’s EndpointSlices decide the port.',
      `${f.owner} has no selector, so its requests go to the port in its EndpointSlices.`,
    ];
  if (isHeadless(f))
    return [
      `Announce that the pods listen on ${target(f)}${f.see('port')}.`,
      `${f.owner} lists its pods with ${target(f)}. It’s headless, so it doesn’t translate ports.`,
    ];
  return [
    `Forward the traffic to a pod, on ${target(f)}${f.see('port')}.`,
    `${f.owner} passes requests for its port ${f.textAt('port')} on to a pod, on ${target(f)}. The program must listen there.`,
  ];
}

const type = byValue((f) => ({
  ClusterIP: [
    'The Service is for clients inside the cluster.',
    `${f.owner} is for clients inside the cluster. That’s also the default.`,
  ],
  NodePort: [
    'Also open a port on every node, for clients outside.',
    `Clients outside the cluster can reach ${f.owner} through a port that is open on every node.`,
  ],
  LoadBalancer: [
    'Also ask for a load balancer, for clients outside.',
    `${f.owner} asks for a load balancer with an address of its own. A cloud, or an add-on such as MetalLB, must provide it.`,
  ],
  ExternalName: [
    'This Service is only a DNS alias.',
    `${f.owner} is only a DNS alias for ${f.textAt('externalName')}. It has no pods.`,
  ],
}));

function isIdle(actor: Actor, f: Field): boolean {
  if (actor === 'service-controller') return f.at('/spec/type') !== 'LoadBalancer';
  if (actor === 'endpointslice-controller') return isAlias(f) || !hasSelector(f);
  return actor === 'kube-proxy' && (isAlias(f) || isHeadless(f));
}

export const serviceRows: readonly Row[] = rowsOf(
  ['Service'],
  below('spec', [
    row('type', ['kube-apiserver', 'service-controller'], 'facts', type),
    evenIfEmpty(row('selector.*', ['endpointslice-controller'], 'labels', selector)),
    row('ports[].port', ['kube-proxy'], 'ports', port),
    row('ports[].targetPort', ['endpointslice-controller'], 'ports', targetPort),
    row('ports[].nodePort', ['kube-proxy'], 'ports', (f) =>
      f.number === 0
        ? undefined
        : [
            `Open port ${f.text} on every node.`,
            `Port ${f.text} of any node${f.at('/spec/externalTrafficPolicy') === 'Local' ? ' that runs one of its pods' : ''} leads to port ${f.textAt('port')} of ${f.owner}.`,
          ],
    ),
    row('ports[].name', ['endpointslice-controller', 'kube-proxy'], 'ports', (f) => [
      `Call this port ${f.text}, so that other objects can refer to it.`,
      `Port ${f.textAt('port')} of ${f.owner} is called ${f.text}. With several ports, each one needs a name.`,
    ]),
    row('ports[].protocol', ['kube-proxy'], 'ports', (f) =>
      isAlias(f)
        ? IGNORED
        : [
            `Clients must use the protocol ${f.text} on this port.`,
            `${f.owner} uses ${f.text} on port ${f.textAt('port')}.`,
          ],
    ),
    row('ports[].appProtocol', ['endpointslice-controller'], 'ports', (f) => [
      `This is a hint for proxies that the port speaks ${f.text}.`,
      `Port ${f.textAt('port')} of ${f.owner} speaks ${f.text}. That’s a hint for proxies and load balancers.`,
    ]),
    row('clusterIP', ['coredns', 'kube-proxy'], 'facts', (f) =>
      isHeadless(f)
        ? [
            'Make it headless: its name leads straight to the addresses behind it.',
            `${f.owner} has no address of its own. DNS answers with the addresses ${hasSelector(f) ? 'of its pods' : 'in its EndpointSlices'}.`,
          ]
        : [
            `Use ${f.text} as its address inside the cluster.`,
            `${f.owner} asks for the address ${f.text}, which must be free and in the cluster’s range for Services.`,
          ],
    ),
    row('externalName', ['coredns'], 'facts', (f) =>
      isAlias(f)
        ? [`The name ${f.name} leads to ${f.text}.`, `When a pod looks up ${f.name}, DNS points it to ${f.text}.`]
        : undefined,
    ),
    row(
      'sessionAffinity',
      ['kube-proxy'],
      'line',
      byValue((f) =>
        isAlias(f) || isHeadless(f)
          ? {}
          : {
              ClientIP: [
                'Keep sending each client to the same pod.',
                `${f.owner} sends connections from one IP address to the same pod, for a while.`,
              ],
              None: ['Each new connection may go to any pod.', `${f.owner} chooses a pod afresh for each connection.`],
            },
      ),
    ),
    row(
      'externalTrafficPolicy',
      ['kube-proxy'],
      'line',
      byValue((f) => ({
        Local: [
          'A node passes outside requests only to its own pods.',
          `For ${f.owner}, a node passes outside requests only to its own pods. That keeps the client’s address.`,
        ],
        Cluster: [
          'A node may pass outside requests to pods on any node.',
          `For ${f.owner}, a node may pass outside requests to any pod. That hides the client’s address.`,
        ],
      })),
    ),
    row(
      'publishNotReadyAddresses',
      ['endpointslice-controller'],
      'line',
      byValue((f) => ({
        true: [
          'Include pods even when they aren’t ready.',
          `${f.owner} treats its pods as ready, whatever their probes say.`,
        ],
        false: ['Leave out pods that aren’t ready.', `${f.owner} leaves out the pods that aren’t ready, as usual.`],
      })),
    ),
  ]),
).map((each) => ({ ...each, isIdle }));
