// Tests where the placeholder of an unknown image listens, and which evidence it records for that.
import { expect, test } from 'vitest';
import { USUAL_PORTS, unlistedImage } from '../../images/unlisted-image.ts';
import type { ContainerConfig } from '../cri.ts';
import { placeholderPorts } from './placeholder-ports.ts';

const STREAMS = { tty: false, stdin: false, stdinOnce: false };
const EMPTY = {
  name: '',
  image: '',
  attempt: 0,
  command: [],
  args: [],
  env: [],
  ports: [],
  mounts: [],
  cpuShares: 2,
  runsToEnd: false,
};

function portsWith(given: Partial<ContainerConfig>): ReturnType<typeof placeholderPorts> {
  const config = { ...EMPTY, ...STREAMS, hasOwnNetwork: true, ...given };
  return placeholderPorts(unlistedImage('me/shop'), config, config.args);
}

test('the subcommand `serve` keeps the declared port, and the program `serve` replaces it', () => {
  const args = ['serve', '--metrics-bind-address', ':9090'];
  expect(portsWith({ ports: [3000], args }).ports).toEqual([3000, 9090]);
  expect(portsWith({ ports: [3000], command: ['serve'], args: ['-l', '8080'] }).ports).toEqual([8080]);
});

test('a probe does not open its own port', () => {
  expect(portsWith({ ports: [8080], probedPorts: [9000] })).toEqual({ ports: [8080], portSource: 'declared' });
});

test.each<Partial<ContainerConfig>>([
  { args: ['--health=:9000'] },
  { args: ['--admin', '0.0.0.0:9000'] },
  { env: [{ name: 'HEALTH_PORT', value: '9000' }] },
])('a probed port is open if the settings name it too: %j', (settings) => {
  expect(portsWith({ ports: [8080], probedPorts: [9000], ...settings }).ports).toEqual([8080, 9000]);
});

test.each([
  ['BILLING_URL', 'http://billing:9000'],
  ['BILLING_SERVICE_PORT', '9000'],
])('the port of another server opens nothing: %s=%s', (name, value) => {
  expect(portsWith({ ports: [8080], probedPorts: [9000], env: [{ name, value }] }).ports).toEqual([8080]);
});

test.each([
  [{ TIMEOUT_MS: '9000' }, [8080]],
  [{ STORE_HOST: 'minio', STORE_PORT: '9000' }, [8080]],
  [{ ADMIN_HOST: '0.0.0.0', ADMIN_PORT: '9000' }, [8080, 9000]],
])('the variables %j open the ports %j', (variables, ports) => {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  expect(portsWith({ ports: [8080], probedPorts: [9000], env }).ports).toEqual(ports);
});

test('EXPOSE counts only if the container declares no port', () => {
  expect(portsWith({ exposedPorts: [7000] })).toEqual({ ports: [7000], portSource: 'dockerfile' });
  expect(portsWith({ exposedPorts: [7000], ports: [8080] })).toEqual({ ports: [8080], portSource: 'declared' });
});

test('without any evidence, a lone container gets guessed ports, and those of its Services', () => {
  expect(portsWith({ probedPorts: [9000] })).toEqual({
    ports: USUAL_PORTS,
    portSource: 'guess',
    followsServices: true,
  });
});

test('the variable PORT replaces the guess', () => {
  expect(portsWith({ env: [{ name: 'PORT', value: '4100' }] })).toEqual({ ports: [4100], portSource: 'settings' });
});

test('Services open no port of a program whose options name its address', () => {
  expect(portsWith({ args: ['--port', '4100'] }).followsServices).toBeUndefined();
});

test('no port is guessed for a container that shares its network', () => {
  expect(portsWith({ hasOwnNetwork: false, probedPorts: [9000] })).toEqual({ ports: [], portSource: 'none' });
});
