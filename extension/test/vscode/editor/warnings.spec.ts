// Two files have five wrong references: their warnings, a quick fix, and a comment that switches one off.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { clickText, openFile, quickFix, runCommand, until } from '../../drive/workbench-actions.ts';
import { deploymentText, together } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const workload = deploymentText(
  'parcels',
  1,
  'nginx:1.27',
  `          ports: [{ name: http, containerPort: 80 }]
          envFrom:
            - configMapRef: { name: setings }
          env:
            - name: TOKEN
              valueFrom:
                secretKeyRef: { name: login, key: tokn }
`,
);
const service = (name: string, app: string, targetPort: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec:\n  selector: { app: ${app} }\n  ports: [{ port: 80, targetPort: ${targetPort} }]\n`;
const around = together(
  service('parcels', 'parcles', 'http'),
  service('tracking', 'parcels', 'htp'),
  'apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: { name: parcels }\nspec:\n  defaultBackend:\n    service: { name: trackng, port: { number: 80 } }\n',
  'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\n',
  'apiVersion: v1\nkind: Secret\nmetadata: { name: login }\nstringData: { token: example }\n',
);

test('five wrong references in two files give five warnings; a quick fix repairs one, and a comment switches one off', async ({
  page,
  folder,
  shoot,
}) => {
  const parcels = path.join(folder, 'parcels');
  mkdirSync(parcels);
  writeFileSync(path.join(parcels, 'around.yaml'), around);
  writeFileSync(path.join(parcels, 'workload.yaml'), workload);
  for (const name of ['around.yaml', 'workload.yaml']) await openFile(page, `parcels/${name}`);
  await runCommand(page, 'Problems: Focus on Problems View');
  const shown = page.locator('.markers-panel .marker-icon.warning');
  await until(
    'five warnings',
    () => shown.count(),
    (count) => count === 5,
  );
  await shoot('02-warnings-dark');
  await clickText(page, 'setings');
  await quickFix(page, 'settings');
  await shown.nth(4).waitFor({ state: 'hidden' });
  await clickText(page, 'tokn');
  await quickFix(page, 'off for this line');
  await shown.nth(3).waitFor({ state: 'hidden' });
  await page.locator('.monaco-editor .view-line').filter({ hasText: 'kubelab-ignore' }).waitFor();
  await shown.nth(2).waitFor();
});
