// Tests that images and containers come back on a computer that loads the files of another, as after a reload.
import { expect, test } from 'vitest';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { ScriptRunner, WORKSPACE } from '../../../features/computer/script-runner.ts';

function reloadedAfter(script: string): ScriptRunner {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const before = new ScriptRunner(cluster, {
    files: { Dockerfile: 'FROM nginx:1.27\nRUN echo menu > /usr/share/nginx/html/index.html\n' },
  });
  expect(before.run(`set -e; ${script}`)).toMatchObject({ exitCode: 0 });
  const after = new ScriptRunner(cluster);
  after.computer.load(before.computer.save([WORKSPACE]));
  return after;
}

test.each(['docker', 'podman'])(
  'a container of an image that %s built answers before any command of that engine',
  (engine) => {
    const computer = reloadedAfter(`${engine} build -t shop:1 .; ${engine} run -d --name web -p 8080:80 shop:1`);
    expect(computer.run('sleep 1; curl -sS localhost:8080').output).toBe('menu\n');
    expect(computer.run(`${engine} stop web; ${engine} ps -a`).output).toMatch(/shop:1.*Exited \(0\).*web\n/);
    expect(computer.run(`${engine} images`).output).toContain('shop');
  },
);

test('a crashed container keeps its exit code and log, and removed ones stay away', () => {
  const computer = reloadedAfter(`docker run -d --name db postgres:17; sleep 2
    docker run --rm hello-world; docker run -d --name old nginx:1.27; docker rm -f old`);
  expect(computer.run("docker ps -a --format '{{.Names}} {{.Status}}'").output).toMatch(/^db Exited \(1\).*\n$/);
  expect(computer.run('docker logs db').output).toContain('superuser password is not specified');
});

test.each(['s/^/x/', 's/"operands":/"operands":7,"x":/', 's/sha256:/&0/'])(
  'docker works after the edit %s of its list',
  (edit) => {
    const computer = reloadedAfter(`docker run -d nginx:1.27; sed -i '${edit}' /var/lib/docker/containers.json`);
    expect(computer.run('docker ps -aq')).toMatchObject({ output: '', exitCode: 0 });
  },
);
