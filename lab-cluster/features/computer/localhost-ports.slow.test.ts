// Tests which ports of Services the terminal reaches on localhost.
import { expect, test } from 'vitest';
import type { ClusterOptions } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ScriptRunner } from './script-runner.ts';

const SERVICES = `kubectl create deployment web --image=nginx:1.27
  kubectl create service nodeport web --tcp=80:80 --node-port=30123
  kubectl expose deployment web --name=front --type=LoadBalancer --port=8080 --target-port=80
  kubectl expose deployment web --name=inner --port=8081 --target-port=80
  sleep 60`;

function terminalOf(options: ClusterOptions): ScriptRunner {
  const runner = new ScriptRunner(bootedCluster({ workers: 1, ...options }), { clusterOptions: options });
  runner.run(SERVICES);
  return runner;
}

const statusAt = (port: number): string => `curl -s -o /dev/null -w '%{http_code} ' localhost:${port}`;
const ALL_PORTS = [30_123, 8080, 8081].map(statusAt).join('; ');

test('reaches node ports and load balancers but no ClusterIP, with one note', () => {
  const terminal = terminalOf({});
  expect(terminal.run(`${statusAt(30_123)} 2>/dev/null`).output).toBe('200 ');
  const { stdout, stderr } = terminal.run(ALL_PORTS);
  expect(stdout).toBe('200 200 000 ');
  expect(stderr).toMatch(/^kubelab: localhost:30123 leads to the Service web, as on Docker Desktop\..*\n$/);
  expect(terminal.run(ALL_PORTS).stderr).toBe('');
  expect(terminal.run('curl -s shop.localhost:8080').stdout).toContain('Welcome to nginx');
});

test("the user's own server keeps its port", () => {
  const script = 'nc -l -p 8080 & sleep 1; echo hi | nc -w 1 localhost 8080';
  expect(terminalOf({}).run(script).output).toBe('hi\n');
});

test('does not reach a load balancer that is still pending', () => {
  expect(terminalOf({ preset: 'kubeadm', addons: true }).run(ALL_PORTS).stdout).toBe('200 000 000 ');
});

test.each(['minikube', 'kind'] as const)('with %s, the port is closed, and a note names an open one', (tool) => {
  const local = { tool, name: tool, runtime: 'containerd', controlPlanes: [{}], workers: [] } as const;
  const terminal = terminalOf({ local, addons: true });
  const { stdout, stderr } = terminal.run(ALL_PORTS);
  expect(stdout).toBe('000 000 000 ');
  const [address] = /[\d.]+:30123/.exec(stderr) ?? [];
  expect(terminal.run(`curl -s ${address}`).stdout).toContain('Welcome to nginx');
});

test('the scripts of lessons and exams get neither the ports nor a note', () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1 }));
  runner.run(SERVICES);
  expect(runner.run(ALL_PORTS).output).toBe('000 000 000 ');
});
