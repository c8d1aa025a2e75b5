// Tests the commands of a real kubectl that upgrade their connection. They depend on the TLS of the editor's own Node.
import assert from 'node:assert/strict';
import { until, serve } from './editor.ts';
import { hasKubectl, kubectl } from './served.ts';
import type { SuiteTest } from './suite-test.ts';

export const realStreams: SuiteTest = {
  name: 'a real kubectl runs a command in a pod, and forwards a port to it',
  obstacle: () => (hasKubectl() ? undefined : 'need kubectl'),
  async run() {
    const kubeconfig = await serve();
    const outputOf = async (...words: readonly string[]): Promise<string> => {
      const { ended, text } = kubectl(kubeconfig, ...words);
      assert.equal(await ended, 0, text());
      return text();
    };
    await outputOf('run', 'streams', '--image=nginx:1.27');
    await outputOf('wait', '--for=condition=Ready', 'pod/streams', '--timeout=120s');
    assert.match(await outputOf('exec', 'streams', '--', 'sh', '-c', 'echo $((6 * 7))'), /^42$/m);

    const forward = kubectl(kubeconfig, 'port-forward', '--address=127.0.0.1', 'pod/streams', ':80');
    try {
      const line = await until('the forwarded port', forward.text, (text) => text.includes(' -> 80'));
      const response = await fetch(`http://${/127\.0\.0\.1:\d+/.exec(line)?.[0]}/`);
      assert.match(await response.text(), /Welcome to nginx/);
    } finally {
      forward.stop();
    }
  },
};
