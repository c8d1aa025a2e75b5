// Tests webhooks in pods: those that image files describe, and scripts.
import { beforeEach, describe, expect, it } from 'vitest';
import { readImage } from '../node/images/image-file.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { CONFIG_MAPS, configMap, messageOf, WebhookLab } from '../../testing/fixtures/webhook-lab.ts';

/** An expression in a template. */
const $ = (expression: string): string => `\${${expression}}`;

const IMAGE = readImage({
  image: 'example/policy',
  webhooks: [
    { path: '/check', if: 'has(object.data.password)', deny: `${$('object.metadata.name')} has a password` },
    { path: '/label', warn: 'labelled', patch: { metadata: { labels: { operation: $('request.operation') } } } },
    { path: '/slow', delay: '3s' },
    { path: '/faulty', if: 'object.spec.none', warn: 'never' },
  ],
  conversions: [
    { from: 'v1', to: 'v2', patch: { spec: { address: `${$('object.spec.host')}:80`, host: null } } },
    { from: 'v2', to: 'v1', patch: { spec: { host: $('object.spec.address.split(":")[0]'), address: null } } },
  ],
});

const PYTHON = `
import json, ssl
from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        review['response'] = {'uid': review.pop('request')['uid'], 'allowed': False, 'status': {'message': 'says Python'}}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(review).encode())
server = HTTPServer(('', 8443), Handler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain('/etc/hosts')
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()`;

const node = (module: string): string => `
require('${module}').createServer({}, (request, response) => {
  let text = '';
  request.on('data', (part) => (text += part)).on('end', () => {
    const { kind, apiVersion, request: { uid } } = JSON.parse(text);
    response.end(JSON.stringify({ kind, apiVersion, response: { uid, allowed: false, status: { message: 'says Node' } } }));
  });
}).listen(8443);`;

const SERVERS = {
  policy: { image: 'example/policy' },
  unlisted: { image: 'example/unlisted' },
  python: { image: 'python:3.13', command: ['python', '-c', PYTHON] },
  node: { image: 'node:24', command: ['node', '-e', node('https')] },
  plain: { image: 'node:24', command: ['node', '-e', node('http')] },
};

const lab = new WebhookLab(bootedCluster({ workers: 1, images: IMAGE.ok ? [IMAGE.image] : [] }));
for (const name of [...Object.keys(SERVERS), 'empty'])
  lab.post('/api/v1/namespaces/default/services', {
    metadata: { name },
    spec: { selector: { name }, ports: [{ port: 443, targetPort: 8443 }] },
  });
for (const [name, server] of Object.entries(SERVERS)) {
  const containers = [{ name, ports: [{ containerPort: 8443 }], ...server }];
  lab.post('/api/v1/namespaces/default/pods', { metadata: { name, labels: { name } }, spec: { containers } });
}
lab.run(60);

const at = (name: string, path = '/') => ({ clientConfig: { service: { namespace: 'default', name, path } } });
const tryConfigMap = (data: Record<string, string> = { a: '1' }) =>
  lab.ask({ method: 'POST', path: CONFIG_MAPS, query: { dryRun: 'All' }, body: configMap('c', data) });

beforeEach(() => lab.reset());

describe('a webhook behind a Service', () => {
  it('denies, warns and patches by the rules of its image', () => {
    lab.register('Validating', 'check', at('policy', '/check'));
    lab.register('Mutating', 'label', at('policy', '/label'));
    expect(tryConfigMap()).toMatchObject({
      code: 201,
      warnings: ['labelled'],
      body: { metadata: { labels: { operation: 'CREATE' } } },
    });
    expect(tryConfigMap({ password: 'x' })).toMatchObject({
      code: 403,
      body: { message: expect.stringMatching(/: c has a password$/) },
    });
    expect(lab.details.at(-1)).toMatchObject({
      where: 'pod',
      pod: 'default/policy',
      service: 'default/policy',
      verdict: 'denied',
    });
  });

  it('allows everything if its image has no file', () => {
    lab.register('Validating', 'any', at('unlisted'));
    expect(tryConfigMap().code).toBe(201);
    expect(lab.details.at(-1)).toMatchObject({ pod: 'default/unlisted', verdict: 'allowed' });
  });

  it.each([
    ['python', '/', 'denied the request: says Python'],
    ['node', '/', 'denied the request: says Node'],
    ['plain', '/', '.svc:443/?timeout=2s": http: server gave HTTP response to HTTPS client'],
    ['empty', '/', 'no endpoints available for service "empty"'],
    ['policy', '/slow', 'context deadline exceeded'],
    ['policy', '/faulty', 'webhooks[3]: no such key: spec, in object.spec.none'],
  ])('%s at %s refuses a request: %s', (name, path, message) => {
    lab.register('Validating', name, { ...at(name, path), timeoutSeconds: 2 });
    expect(messageOf(tryConfigMap())).toContain(message);
  });

  it('converts custom objects by the rules of its image', () => {
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const versions = ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema }));
    const conversion = { strategy: 'Webhook', webhook: { ...at('policy'), conversionReviewVersions: ['v1'] } };
    const spec = {
      group: 'example.com',
      scope: 'Cluster',
      names: { plural: 'sites', kind: 'Site' },
      versions,
      conversion,
    };
    lab.post('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'sites.example.com' },
      spec,
    });
    lab.run(3);
    const site = { apiVersion: 'example.com/v2', kind: 'Site', metadata: { name: 'a' }, spec: { address: 'shop:80' } };
    expect(lab.post('/apis/example.com/v2/sites', site).body).toMatchObject({ spec: { address: 'shop:80' } });
    expect(lab.ask({ method: 'GET', path: '/apis/example.com/v1/sites/a' }).body).toHaveProperty('spec', {
      host: 'shop',
    });
    expect(lab.details.at(-1)).toMatchObject({
      webhook: 'sites.example.com',
      type: 'conversion',
      verdict: 'converted',
    });
  });

  it('times out behind a NetworkPolicy that lets nothing in', () => {
    const spec = { podSelector: { matchLabels: { name: 'unlisted' } }, policyTypes: ['Ingress'] };
    lab.post('/apis/networking.k8s.io/v1/namespaces/default/networkpolicies', { metadata: { name: 'closed' }, spec });
    lab.run(3);
    lab.register('Validating', 'any', at('unlisted'));
    expect(messageOf(tryConfigMap())).toContain('context deadline exceeded');
    lab.ask({ method: 'DELETE', path: '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/closed' });
    lab.run(3);
  });
});

describe('the rules of an image file', () => {
  it('are checked when the file is read', () => {
    const read = readImage({
      image: 'a',
      webhooks: [{ path: 'x', if: 'thing', patch: [] }, {}],
      conversions: [{ from: 'a/v1', to: 'v2' }],
    });
    expect(read.ok ? [] : read.problems.map((problem) => problem.split(': ')[0])).toEqual([
      ...['webhooks[0].path', 'webhooks[0].if', 'webhooks[0].patch', 'webhooks[1].deny'],
      ...['conversions[0].from', 'conversions[0].patch'],
    ]);
  });
});
