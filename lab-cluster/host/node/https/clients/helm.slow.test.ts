// Tests an unmodified helm with a served cluster, using the chart that `helm create` writes.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findHelm, runRealHelm } from '../../../../testing/clients/helm.ts';
import { findAnyKubectl, type Ran, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start({ speed: 20 });
});
afterAll(() => lab.stop());

describe.each(['3', '4'])('helm %s', (major) => {
  const binary = findHelm(major);
  const name = `demo${major}`;

  const run = (args: string): Promise<Ran> => runRealHelm(binary ?? '', lab, args.split(' '));

  async function helm(args: string): Promise<Ran> {
    const ran = await run(args);
    expect(ran, `helm ${args}`).toMatchObject({ code: 0 });
    return ran;
  }

  test(
    'installs, upgrades, rolls back, tests and uninstalls its default chart',
    needs({ [`helm ${major}`]: binary }),
    async () => {
      const chart = path.join(lab.dir, name);
      await helm(`create ${chart}`);
      expect((await helm(`install ${name} ${chart} --wait --timeout 300s`)).out).toContain('STATUS: deployed');
      const deployment = (): unknown => lab.cluster?.objectAt(`deployments/default/${name}`);
      expect(deployment()).toMatchObject({ status: { readyReplicas: 1 } });
      await helm(`upgrade ${name} ${chart} --set replicaCount=3 --wait --timeout 300s`);
      expect(deployment()).toMatchObject({ status: { readyReplicas: 3 } });
      await helm(`rollback ${name} 1 --wait --timeout 300s`);
      expect(deployment()).toMatchObject({ spec: { replicas: 1 } });
      expect((await helm(`test ${name}`)).out).toMatch(/Phase: +Succeeded/);
      await helm(`uninstall ${name} --wait`);
      expect(deployment()).toBeUndefined();
    },
  );

  test('fails to test a release whose page cannot be reached', needs({ [`helm ${major}`]: binary }), async () => {
    const chart = path.join(lab.dir, `broken${major}`);
    await helm(`create ${chart}`);
    const service = path.join(chart, 'templates/service.yaml');
    const working = readFileSync(service, 'utf8');
    const install = async (release: string, flags = ''): Promise<void> => {
      await helm(`install ${release}${major} ${chart} --set fullnameOverride=${release}${major}${flags}`);
      writeFileSync(service, working);
    };
    writeFileSync(service, working.replace('targetPort: http', 'targetPort: 8081'));
    await install('port');
    writeFileSync(service, working.replace(/( +)(.*selectorLabels.*)$/m, '$1$2\n$1tier: nosuch'));
    await install('selector');
    await install('image', ' --set image.repository=busybox --set image.tag=1.37');
    await install('working');
    await runKubectl(
      findAnyKubectl() ?? '',
      ['wait', '--for=condition=Available', `deploy/port${major}`, `deploy/working${major}`],
      {
        kubeconfig: lab.kubeconfig,
        cacheDir: path.join(lab.dir, 'cache'),
      },
    );
    for (const release of ['port', 'selector', 'image']) {
      const { code, err } = await run(`test ${release}${major}`);
      expect([release, code, err]).toEqual([
        release,
        1,
        expect.stringContaining(`${release}${major}-test-connection failed`),
      ]);
    }
    expect((await helm(`test working${major}`)).out).toMatch(/Phase: +Succeeded/);
  });
});
