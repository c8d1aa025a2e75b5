// Tests which objects inherit the note on a stand-in.
import { expect, test } from 'vitest';
import { applicationOf } from '../../../manifests/application/testing.ts';
import { standInAssumptions } from './stand-ins.ts';

function standIn(kind: string, name: string, fields = ''): string {
  const annotations = `{kubelab.example/stand-in: the ${kind} exists}`;
  return `{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}, annotations: ${annotations}}, ${fields}}`;
}

const SUPPLIED = [
  standIn('Namespace', 'default'),
  standIn('ServiceAccount', 'robot'),
  standIn('Secret', 'login'),
  standIn('Service', 'orders', 'spec: {ports: [{port: 80}]}'),
  '{apiVersion: v1, kind: Node, metadata: {name: node-1, annotations: {kubelab.example/stand-in-keys: gpu}}}',
];

test.each([
  ['', '', []],
  ['envFrom: [{secretRef: {name: login}}]', '', ['the Secret exists']],
  ['env: [{name: ORDERS_HOST, value: orders}]', '', ['the Service exists']],
  ['env: [{name: ORDERS_HOST, value: other}]', '', []],
  ['', 'serviceAccountName: robot', []],
  ['', 'nodeSelector: {gpu: a}', ['kubelab assumes that the cluster has nodes with gpu']],
])('a pod with "%s%s" inherits %j', (container, fields, texts) => {
  const spec = `{containers: [{name: c, image: nginx, ${container}}], ${fields}}`;
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: ${spec}}`;
  const application = applicationOf([pod, ...SUPPLIED].join('\n---\n'), { scope: 'cluster' });
  const assumed = application.around.ofKind('Pod').flatMap((each) => standInAssumptions(each, application));
  expect(assumed.map(({ text }) => text)).toEqual(texts);
});
