// Tests the scripting languages in pods: what their programs print, how they end, and what they use.
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';

const lab = new PodLab({ seed: 5, addons: true });

function endOf(name: string): readonly unknown[] {
  const { exitCode, reason } = lab.pod(name).status.containerStatuses?.[0]?.state?.terminated ?? {};
  return [exitCode, reason];
}

test('python runs code, a script of a ConfigMap, and ends as a real container does', () => {
  const data = { 'main.py': 'import os\nprint("color", os.environ["COLOR"])\nopen("/etc/app/x", "w")' };
  lab.create('configmaps', { kind: 'ConfigMap', metadata: { name: 'app' }, data });
  const mounts = { volumeMounts: [{ name: 'app', mountPath: '/etc/app' }], env: [{ name: 'COLOR', value: 'blue' }] };
  const volumes = [{ name: 'app', configMap: { name: 'app' } }];
  const code = (text: string): object => ({ image: 'python:3.12-slim', command: ['python3', '-c', text] });
  lab.createPod('exits', code('import sys; print("done"); sys.exit(3)'));
  lab.createPod('raises', code('raise RuntimeError("no database")'));
  lab.createPod('eats', { ...code("data = 'x' * 10**8"), resources: { limits: { memory: '50Mi' } } });
  lab.createPod('script', { image: 'python:3', command: ['python3', '/etc/app/main.py'], ...mounts }, { volumes });
  lab.createPod('absent', { image: 'python:3', command: ['python', 'app.py'] });
  lab.wait(60);
  expect(['exits', 'raises', 'eats', 'script', 'absent'].map(endOf)).toEqual([
    [3, 'Error'],
    [1, 'Error'],
    [137, 'OOMKilled'],
    [1, 'Error'],
    [2, 'Error'],
  ]);
  expect(lab.logOf('raises')).toMatch(/^Traceback .*\nRuntimeError: no database\n$/s);
  expect(lab.logOf('script')).toMatch(
    /^color blue\nTraceback .*OSError: \[Errno 30\] Read-only file system: '\/etc\/app\/x'\n$/s,
  );
  expect(lab.logOf('absent')).toBe("python3: can't open file '/app.py': [Errno 2] No such file or directory\n");
});

test('a web server in python answers the readiness probe and other pods', () => {
  const code = `
from http.server import *
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'hello from python\\n')
HTTPServer(('', 8000), Handler).serve_forever()`;
  const readinessProbe = { httpGet: { path: '/', port: 8000 }, periodSeconds: 1 };
  lab.createPod('web', { image: 'python:3', command: ['python3', '-u', '-c', code], readinessProbe });
  lab.create('services', {
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8000 }] },
  });
  lab.createPod('client', { command: ['sleep', '1000'] });
  lab.wait(15);
  expect(lab.pod('web').status.containerStatuses?.[0]?.ready).toBe(true);
  expect(lab.exec('client', ['wget', '-qO-', 'http://web'])).toBe('hello from python\n');
  expect(lab.exec('web', ['python3', '-c', 'import socket; print(socket.gethostname())'])).toBe('web\n');
});
