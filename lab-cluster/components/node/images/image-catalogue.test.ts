// Tests which image names can be pulled, and which error containerd reports for the others.
import { describe, expect, test } from 'vitest';
import { courseImageFiles } from '../generated/course-images.ts';
import { imageFiles } from '../generated/images.ts';
import { containerd } from '../runtime/products/containerd.ts';
import { ImageCatalogue } from './image-catalogue.ts';
import { readImage, readImageText } from './image-file.ts';

const catalogue = new ImageCatalogue();
const DIGEST = `sha256:${'ab'.repeat(32)}`;

function describeResult(name: string): string {
  const found = catalogue.find(name);
  if (found === undefined) return 'invalid';
  return 'missing' in found
    ? containerd.pullError(found, found.missing).message
    : `${found.full} (${found.definition.repository})`;
}

describe('ImageCatalogue finds', () => {
  test.each([
    ['nginx', 'docker.io/library/nginx:latest (docker.io/library/nginx)'],
    ['nginx:1.27.3', 'docker.io/library/nginx:1.27.3 (docker.io/library/nginx)'],
    ['docker.io/nginx', 'docker.io/library/nginx:latest (docker.io/library/nginx)'],
    ['kubelab/crash', 'docker.io/kubelab/crash:latest (docker.io/kubelab/crash)'],
    ['k8s.gcr.io/echoserver:1.4', 'k8s.gcr.io/echoserver:1.4 (registry.k8s.io/echoserver)'],
    ['public.ecr.aws/docker/library/redis:7', 'public.ecr.aws/docker/library/redis:7 (docker.io/library/redis)'],
    ['shop/api:main-3f2c', 'docker.io/shop/api:main-3f2c (docker.io/shop/api)'],
    ['localhost:5001/app', 'localhost:5001/app:latest (localhost:5001/app)'],
    [`busybox:1.36@${DIGEST}`, `docker.io/library/busybox@${DIGEST} (docker.io/library/busybox)`],
  ])('%s', (name, full) => {
    expect(describeResult(name)).toBe(full);
  });

  test.each([
    'nginx:1 nginx:1.14.2 nginx:1.7.9 nginx:stable-alpine nginx:alpine3.20-slim nginx:mainline nginx:1.27-alpine-perl nginx:1.33.0',
    'redis:7-alpine redis:8.0-M02 redis:alpine postgres:16-bookworm postgres:17beta1 mysql:8.0.40 mysql:5.7 mysql:lts mongo:4.4-focal',
    'busybox:1.28 busybox:musl alpine:3 alpine:edge ubuntu:24.04 ubuntu:jammy ubuntu:noble-20240801 debian:bookworm-slim debian:12',
    'python:3.12-slim python:3.6 node:lts-alpine node:20.18.1-bookworm golang:1.22-alpine traefik:v3.1 traefik:2.11 rabbitmq:3-management',
    'quay.io/metallb/controller:main quay.io/metallb/speaker:main',
  ])('%s', (names) => {
    expect(names.split(' ').filter((name) => !describeResult(name).endsWith(')'))).toEqual([]);
  });
});

describe('ImageCatalogue reports an image as missing', () => {
  test.each([
    ...['nginx:v1.27', 'nginx:latst', 'nginx:1.161', 'nginx:1.91', 'nginx:1.16.1.1', 'nginx:2.1.0', 'python:4.2'],
    ...['redis:v7', 'postgres:99', 'busybox:lates'],
  ])('when no release has the tag: %s', (name) => {
    const full = `docker.io/library/${name}`;
    expect(describeResult(name)).toBe(
      `failed to pull and unpack image "${full}": failed to resolve reference "${full}": ${full}: not found`,
    );
  });

  test.each([
    ['v1-does-not-exist nonexistent2 no-such-tag invalid 1.0-wrong not-a-tag not-real', 'tag'],
    ['broken v2-cache-invalidation existing', undefined],
  ])('when the tag of an unknown image says so: %s', (tags, missing) => {
    const reasonOf = (tag: string): unknown =>
      (catalogue.find(`shop/api:${tag}`) as { readonly missing?: string }).missing;
    expect(tags.split(' ').map(reasonOf)).toEqual(tags.split(' ').map(() => missing));
  });

  test.each(['ngnix', 'ngnix:latest', 'redis-server', 'docker.io/library/ubunut:24.04'])(
    'when Docker Hub has no official image of that name: %s',
    (name) => {
      expect(describeResult(name)).toMatch(
        /: pull access denied, repository does not exist or may require authorization: server message: /,
      );
    },
  );

  test('when the name of its repository says so', () => {
    const missing = ['nonexistent/api', 'shop/doesnotexist:1', 'ghcr.io/shop/no-such-app', 'shop/wrong-image'];
    const names = [...missing, 'existdb/existdb', 'shop/not-found-page', 'shop/cache-invalidator'];
    expect(names.filter((name) => describeResult(name).includes('repository does not exist'))).toEqual(missing);
  });

  test('but not for kubectl, whose name resembles that of a component', () => {
    expect(new ImageCatalogue().find('registry.k8s.io/kubectl:v1.34.1')).toHaveProperty('definition');
  });

  test.each(['kube-apiservr:v1.34.9', 'kube-apiserver:v1.99.0', 'kube-scheduler:1.34.9'])(
    "when Kubernetes' registry has no %s",
    (name) => {
      expect(describeResult(`registry.k8s.io/${name}`)).toMatch(/: not found$/);
    },
  );

  test('when its registry has a reserved host name', () => {
    expect(describeResult('registry.invalid:5000/shop/api:v1')).toMatch(
      /: failed to do request: Head "https:\/\/registry\.invalid:5000\/v2\/shop\/api\/manifests\/v1": dial tcp: lookup registry\.invalid: no such host$/,
    );
  });

  test.each(['Nginx:1.27', 'nginx:', 'nginx@sha256:12', '-nginx', ' '])('when its name is invalid: "%s"', (name) => {
    expect(describeResult(name)).toBe('invalid');
  });
});

test('computes the size of an image without an image file from its name', () => {
  const sizeOf = (name: string): number => {
    const found = new ImageCatalogue().find(name);
    return found === undefined || 'missing' in found ? 0 : found.sizeBytes;
  };
  expect(sizeOf('shop/api:v1')).toBe(sizeOf('shop/api:v1'));
  expect(sizeOf('shop/api:v1')).not.toBe(sizeOf('shop/web:v1'));
  expect(sizeOf('shop/api:v1')).toBeGreaterThan(5e6);
});

describe('readImage', () => {
  test.each(Object.entries({ ...imageFiles, ...courseImageFiles }))('accepts images/%s', (_, content) => {
    const read = readImage(JSON.parse(content.json));
    expect(read.ok ? [] : read.problems).toEqual([]);
  });

  test('reads an image that replaces a built-in one', () => {
    const read = readImageText('image: nginx\nports: [81]\n');
    const found = read.ok ? new ImageCatalogue([read.image]).find('nginx:anything') : undefined;
    expect(found).toMatchObject({ definition: { ports: [81] } });
  });

  test.each([
    ['ports: [80]', 'image: is required'],
    [
      'image: nginx:1.27',
      'image: must be the name of an image without tag or digest, such as nginx or registry.example.com/shop/api, not "nginx:1.27"',
    ],
    ['image: a\nports: [http]', 'ports: must be a list of port numbers from 1 to 65535, not ["http"]'],
    ['image: a\nstartTime: 5', 'startTime: must be a duration such as 150ms, 2s or 5m, not 5'],
    ['image: a\nprots: [80]', 'prots: unknown field; did you mean "ports"?'],
    ['image: a\nlogs: [{after: 1s}]', 'logs[0].line: is required'],
    ['image: a\nexit: {code: 300}', 'exit.code: must be a number from 0 to 255, not 300'],
    ['image: a\nmemory: much', 'memory: must be an amount of memory such as 64Mi, not "much"'],
    ['image: a\nroutes: [{path: /}]', 'routes[0].script: a route must have either script or text'],
    ['image: a\nroutes: [{path: /, text: a, status: 99}]', 'routes[0].status: must be a number from 200 to 599'],
    ['image: a\nportFrom: [PORT]', 'portFrom: needs a default port in ports'],
    ['image: a\nvariants: {v1: {}}', 'variants: must be a list of maps'],
    [
      'image: a\nvariants: [{tags: [1.0]}]',
      'variants[0].tags: must be a list of at least one tag; put numbers in quotes',
    ],
    ['image: a\nvariants: [{tags: [v1]}, {tags: [v1]}]', 'variants[1].tags: v1 already has a variant'],
    ['image: a\nvariants: [{tags: [v1], image: b}]', 'variants[0].image: must be at the top of the file'],
    ['image: a\nvariants: [{tags: [v1], prots: [80]}]', 'variants[0].prots: unknown field; did you mean "ports"?'],
    ['- image: a', 'the file must be one map of fields, beginning with `image: NAME`'],
    ['image: [', 'not valid YAML: '],
  ])('rejects %j: %s', (text, problem) => {
    const read = readImageText(text);
    expect(read.ok ? '' : read.problems.join('\n')).toContain(problem);
  });
});
