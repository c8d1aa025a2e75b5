// Runs pods and commands in a cluster, for tests of what containers do.
import type { Cluster } from '../lab/cluster-types.ts';

const admin = { name: 'admin', groups: ['system:masters'] };
export const pods = '/api/v1/namespaces/default/pods';

export function podLab(cluster: Cluster) {
  function ask(method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown): unknown {
    let answer: unknown;
    cluster.apply({ type: 'api', request: { method, path, user: admin, ...(body === undefined ? {} : { body }) } }, (output) => {
      if (output.type === 'api') answer = output.response.raw?.text ?? output.response.body;
    });
    cluster.runUntil(cluster.nowUs + 1_000_000);
    return answer;
  }

  /** Creates a pod, and for `port` a Service with its name. Waits `seconds`. */
  function run(
    name: string,
    container: object,
    { port = 0, seconds = 10, ...spec }: { port?: number; seconds?: number; [field: string]: unknown } = {},
  ): void {
    const metadata = { name, labels: { app: name } };
    ask('POST', pods, { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name: 'c', ...container }], ...spec } });
    if (port > 0) {
      const service = { selector: { app: name }, ports: [{ port }] };
      ask('POST', '/api/v1/namespaces/default/services', { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: service });
    }
    cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  }

  function logOf(name: string): string {
    return String(ask('GET', `${pods}/${name}/log`));
  }

  let sessions = 0;
  /** What a script prints in the container of a running pod, as with kubectl exec. */
  function exec(pod: string, script: string, seconds = 10): string {
    let text = '';
    const query = { container: 'c', command: ['sh', '-c', script], stdout: 'true', stderr: 'true' };
    const request = { method: 'POST', path: `${pods}/${pod}/exec`, query, user: admin, canUpgrade: true } as const;
    cluster.apply({ type: 'connect', session: ++sessions, request }, (answer) => {
      if (answer.type === 'message' && answer.message.type === 'data') text += answer.message.bytes;
    });
    cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
    return text;
  }

  let clients = 0;
  /** What a script prints that runs in a pod of its own. */
  function output(script: string, image = 'acme/tools', seconds = 20): string {
    const name = `client-${++clients}`;
    run(name, { image, command: ['sh', '-c', script] }, { restartPolicy: 'Never', seconds });
    return logOf(name);
  }

  return { ask, run, logOf, exec, output };
}
