// Tests which address of an application is its main one.
import { expect, test } from 'vitest';
import { applicationOf } from '../testing.ts';
import { rankedEntrances } from './ranked-entrances.ts';

const service = (name: string, type: string, port: number): string =>
  `{ apiVersion: v1, kind: Service, metadata: { name: ${name} }, spec: { type: ${type}, selector: { app: ${name} }, ports: [{ port: ${port} }] } }`;
const pod = (name: string, image: string): string =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, labels: { app: ${name} } }, spec: { containers: [{ name: main, image: "${image}" }] } }`;
const rule = (path: string, name: string): string =>
  `{ path: ${path}, pathType: Prefix, backend: { service: { name: ${name}, port: { number: 80 } } } }`;
const ingress = (...rules: readonly string[]): string =>
  `{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: shop }, spec: { rules: [{ http: { paths: [${rules.join()}] } }] } }`;

function ranking(...manifests: readonly string[]): readonly string[] {
  const ranked = rankedEntrances(applicationOf(manifests.join('\n---\n')));
  return ranked.map(({ object, entrance, serves }) => `${object.metadata.name} ${entrance.label}: ${serves}`);
}

test('an Ingress comes first with its root path, then a LoadBalancer, a NodePort, and other HTTP Services', () => {
  const services = [
    service('queue', 'ClusterIP', 5672),
    service('api', 'ClusterIP', 80),
    service('b', 'NodePort', 80),
    service('a', 'LoadBalancer', 80),
  ];
  expect(ranking(...services, ingress(rule('/api', 'api'), rule('/', 'api')))).toEqual([
    'shop /: page',
    'shop /api: page',
    'a port 80: page',
    'b port 80: page',
    'api port 80: page',
    'queue port 5672: unknown',
  ]);
});

test('a database has no page, whether its port or its image gives it away', () => {
  const databases = [service('mysql', 'LoadBalancer', 3306), service('cache', 'NodePort', 80), pod('cache', 'redis:7')];
  expect(ranking(...databases, service('app', 'ClusterIP', 8080))).toEqual([
    'app port 8080: page',
    'mysql port 3306: database',
    'cache port 80: database',
  ]);
});

test('a tool that administers the database comes after the application', () => {
  const tool = [service('admin', 'LoadBalancer', 80), pod('admin', 'phpmyadmin:latest')];
  expect(ranking(...tool, service('app', 'NodePort', 5001))).toEqual(['app port 5001: page', 'admin port 80: page']);
});

test('of two NodePorts, the frontend comes first', () => {
  expect(ranking(service('backend', 'NodePort', 5000), service('frontend', 'NodePort', 3000))[0]).toBe(
    'frontend port 3000: page',
  );
});

test('an Ingress for a Service that the files lack comes after their own Services', () => {
  expect(ranking(ingress(rule('/', 'dashboard')), service('app', 'ClusterIP', 80))[0]).toBe('app port 80: page');
});
