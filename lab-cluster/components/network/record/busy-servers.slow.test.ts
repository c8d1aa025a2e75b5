// Tests that a record has exactly the calls of its own request, while the server answers many others at the same time.
import { beforeAll, describe, expect, test } from 'vitest';
import { shownRecord } from '../../../cluster/observe/observe-request.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { nginx, service, startScenario } from '../../../testing/fixtures/request-scenarios.ts';

// Each waits for two seconds, and then calls the Service that the path names.
const THREADS = `import http.server, time, urllib.request
class Relay(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        time.sleep(2)
        status = 200
        try: urllib.request.urlopen('http:/' + self.path).read()
        except Exception: status = 502
        self.send_response(status)
        self.end_headers()
http.server.ThreadingHTTPServer(('', 80), Relay).serve_forever()`;
const PROMISES = `require('http').createServer(async (request, response) => {
  await new Promise((resolve) => setTimeout(resolve, 2000));
  try { await fetch('http:/' + request.url); } catch { response.statusCode = 502; }
  response.end();
}).listen(80)`;
const CALLBACKS = `const http = require('http');
http.createServer((request, response) => setTimeout(() => {
  http.get('http:/' + request.url, () => response.end()).on('error', () => response.writeHead(502).end());
}, 2000)).listen(80)`;
const SERVERS = {
  threads: `image: 'python:3.12', command: [python, -c, ${JSON.stringify(THREADS)}]`,
  promises: `image: 'node:22', command: [node, -e, ${JSON.stringify(PROMISES)}]`,
  callbacks: `image: 'node:22', command: [node, -e, ${JSON.stringify(CALLBACKS)}]`,
};

describe.each(Object.entries(SERVERS))('a busy server with %s', (_, container) => {
  let scenario: ReturnType<typeof startScenario>;

  function pathAfter(command: string) {
    const { cluster, shell } = scenario;
    shell.run(`kubectl exec deploy/steady -- ${command}; sleep 3`);
    const [record] = cluster.parts.packets.requests.records.ofUsers;
    const path = record && shownRecord(cluster, record).flow?.path;
    return { calls: path?.calls.map(({ name, answer }) => `${name} ${answer.kind}`), failure: path?.failure };
  }

  beforeAll(() => {
    const objects = apply(
      ...['relay', 'steady', 'mine'].map((name) => service(name, 'port: 80')),
      service('typo', 'port: 80, targetPort: 81', '', 'mine'),
      ...['steady', 'mine'].map((name) => nginx(name, 80, 'return 200;')),
      workload('Deployment', 'relay', container),
    );
    scenario = startScenario({
      setup: `${objects}sleep 40; kubelab traffic start service/relay --path /steady --rate 3`,
    });
  });

  test('shows the call of this request, and no call of another', () => {
    expect(pathAfter('curl relay/mine')).toEqual({ calls: ['relay answered', 'mine answered'], failure: undefined });
  });

  test('has the cross at the call that failed', () => {
    expect(pathAfter('curl relay/typo').failure).toMatchObject({ call: 1, cause: { type: 'port-closed' } });
  });

  test('shows a call after the client has given up, and does not blame it', () => {
    expect(pathAfter('curl -m1 relay/typo')).toMatchObject({
      calls: ['relay silent', 'typo refused'],
      failure: { call: 0 },
    });
  });
});
