// The CustomResourceDefinitions of MetalLB, with the fields, types, defaults and columns of its release 0.15.
// Simplified: only the four kinds that kubelab reads, each in one version, without a status and without rules in CEL.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';

const TEXT = { type: 'string' };
const INTEGER = { type: 'integer' };
const BOOLEAN = { type: 'boolean' };
const OFF = { ...BOOLEAN, default: false };
const AS_NUMBER = { ...INTEGER, minimum: 0, maximum: 2 ** 32 - 1 };
const TEXTS = listOf(TEXT);
const SELECTORS = listOf(
  objectOf({
    matchLabels: { type: 'object', additionalProperties: TEXT },
    matchExpressions: listOf(objectOf({ key: TEXT, operator: TEXT, values: TEXTS }, ['key', 'operator'])),
  }),
);
const ADVERTISEMENT = { ipAddressPools: TEXTS, ipAddressPoolSelectors: SELECTORS, nodeSelectors: SELECTORS };
const POOL_COLUMNS = [
  column('IPAddressPools', 'ipAddressPools'),
  column('IPAddressPool Selectors', 'ipAddressPoolSelectors'),
];
const NODE_COLUMN = { ...column('Node Selectors', 'nodeSelectors'), priority: 10 };

interface Definition {
  readonly kind: string;
  readonly version: string;
  readonly schema: object;
  readonly columns: readonly object[];
}

const DEFINITIONS: readonly Definition[] = [
  {
    kind: 'IPAddressPool',
    version: 'v1beta1',
    schema: objectOf(
      {
        spec: objectOf(
          {
            addresses: TEXTS,
            autoAssign: { ...BOOLEAN, default: true },
            avoidBuggyIPs: OFF,
            serviceAllocation: objectOf({
              priority: INTEGER,
              namespaces: TEXTS,
              namespaceSelectors: SELECTORS,
              serviceSelectors: SELECTORS,
            }),
          },
          ['addresses'],
        ),
      },
      ['spec'],
    ),
    columns: [
      column('Auto Assign', 'autoAssign', 'boolean'),
      column('Avoid Buggy IPs', 'avoidBuggyIPs', 'boolean'),
      column('Addresses', 'addresses'),
    ],
  },
  {
    kind: 'L2Advertisement',
    version: 'v1beta1',
    schema: objectOf({ spec: objectOf({ ...ADVERTISEMENT, interfaces: TEXTS }) }),
    columns: [...POOL_COLUMNS, column('Interfaces', 'interfaces'), NODE_COLUMN],
  },
  {
    kind: 'BGPAdvertisement',
    version: 'v1beta1',
    schema: objectOf({
      spec: objectOf({
        ...ADVERTISEMENT,
        peers: TEXTS,
        communities: TEXTS,
        localPref: INTEGER,
        aggregationLength: { ...INTEGER, minimum: 1, default: 32 },
        aggregationLengthV6: { ...INTEGER, default: 128 },
      }),
    }),
    columns: [...POOL_COLUMNS, column('Peers', 'peers'), NODE_COLUMN],
  },
  {
    kind: 'BGPPeer',
    version: 'v1beta2',
    schema: objectOf({
      spec: objectOf(
        {
          myASN: AS_NUMBER,
          peerASN: AS_NUMBER,
          dynamicASN: { ...TEXT, enum: ['internal', 'external'] },
          peerAddress: TEXT,
          peerPort: { ...INTEGER, minimum: 1, maximum: 16_384, default: 179 },
          sourceAddress: TEXT,
          interface: TEXT,
          vrf: TEXT,
          routerID: TEXT,
          nodeSelectors: SELECTORS,
          holdTime: TEXT,
          keepaliveTime: TEXT,
          connectTime: TEXT,
          password: TEXT,
          passwordSecret: objectOf({ name: TEXT, namespace: TEXT }),
          bfdProfile: TEXT,
          ebgpMultiHop: BOOLEAN,
          enableGracefulRestart: BOOLEAN,
          disableMP: OFF,
          dualStackAddressFamily: OFF,
        },
        ['myASN'],
      ),
    }),
    columns: [
      column('Address', 'peerAddress'),
      column('ASN', 'peerASN'),
      column('BFD Profile', 'bfdProfile'),
      column('Multi Hops', 'ebgpMultiHop'),
    ],
  },
];

/** Returns one YAML document for each kind. */
export function metalLbKinds(): readonly string[] {
  return DEFINITIONS.map(({ kind, version, schema, columns }) => {
    const plural = `${kind.toLowerCase()}s`;
    return yamlText({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.metallb.io` },
      spec: {
        group: 'metallb.io',
        scope: 'Namespaced',
        names: { kind, plural },
        versions: [
          {
            name: version,
            served: true,
            storage: true,
            schema: { openAPIV3Schema: schema },
            additionalPrinterColumns: columns,
          },
        ],
      },
    });
  });
}

function objectOf(properties: object, required?: readonly string[]): object {
  return { type: 'object', properties, ...(required && { required }) };
}

function listOf(items: object): object {
  return { type: 'array', items };
}

function column(name: string, field: string, type = 'string'): object {
  return { name, type, jsonPath: `.spec.${field}` };
}
