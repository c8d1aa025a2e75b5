// The rows of the objects that extend a cluster: CustomResourceDefinitions, and IngressClasses.
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row } from '../field-types.ts';
import type { Field } from '../field.ts';
import { below, byValue, row, rowsOf } from './define.ts';

const API_SERVER: readonly Actor[] = ['kube-apiserver'];

function kind(f: Field): string {
  return f.textAt('/spec/names/kind');
}

const definitionRows = below('spec', [
  row('group', API_SERVER, 'none', (f) => [
    `The apiVersion of the new objects begins with ${f.text}.`,
    `${f.owner} adds the kind ${kind(f)} to the API group ${f.text}.`,
  ]),
  row('names.kind', API_SERVER, 'none', (f) => [
    `Manifests can then say kind: ${f.text}.`,
    `${f.owner} lets the API server store objects of the kind ${f.text}. It takes a controller to act on them.`,
  ]),
  row('names.{plural,singular}', API_SERVER, 'none', (f) => [
    `You can then run kubectl get ${f.text}.`,
    `kubectl get ${f.text} lists the objects of the kind ${kind(f)}.`,
  ]),
  row('names.shortNames[]', API_SERVER, 'none', (f) => [
    `kubectl also accepts ${f.text} for short.`,
    `kubectl accepts ${f.text} as a short name for the kind ${kind(f)}.`,
  ]),
  row(
    'scope',
    API_SERVER,
    'none',
    byValue((f) => ({
      Namespaced: [
        'Each of these objects belongs to a namespace.',
        `Each ${kind(f)} belongs to a namespace, as a pod does.`,
      ],
      Cluster: ['These objects belong to no namespace.', `Each ${kind(f)} is cluster-wide, as a node is.`],
    })),
  ),
  ...below('versions[]', [
    row('name', API_SERVER, 'none', (f) => [
      `What follows describes version ${f.text}.`,
      `This describes the kind ${kind(f)} in ${f.textAt('/spec/group')}/${f.text}.`,
    ]),
    row('served', API_SERVER, 'none', (f) => {
      const can = f.value === true ? 'can' : 'can’t';
      return [
        `Clients ${can} use this version.`,
        `Clients ${can} use version ${f.textAt('name')} of the kind ${kind(f)}.`,
      ];
    }),
    row('storage', API_SERVER, 'none', (f) => {
      const version = f.value === true ? 'this version' : 'another version';
      return [
        `Objects are written to etcd in ${version}.`,
        `The API server writes each ${kind(f)} to etcd in ${version}.`,
      ];
    }),
    row('schema.openAPIV3Schema', API_SERVER, 'none', (f) => [
      'What follows says which fields such an object can have.',
      `The API server checks each ${kind(f)} against this schema.`,
    ]),
  ]),
]);

export const definitionAndClassRows: readonly Row[] = [
  ...rowsOf(['CustomResourceDefinition'], definitionRows),
  ...rowsOf(
    ['IngressClass'],
    [
      row('spec.controller', ['ingress-controller'], 'none', (f) => [
        `The controller that calls itself ${f.text} serves this class.`,
        `Ingresses that ask for ${f.owner} are served by the controller ${f.text}, if it’s installed.`,
      ]),
    ],
  ),
];
