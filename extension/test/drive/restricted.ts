// Tests a folder that the user has not trusted: the editor checks manifests and the simulated cluster works, but the
// extension runs no other programs. As on a new desktop, files are not saved automatically.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { deleting } from './deleting.ts';
import { faults } from './faults.ts';
import { lessonTerminal } from './lesson-terminal.ts';
import { downloadQuestion } from './download-question.ts';
import { trustedFiles, untrustedFiles } from './real-files.ts';
import {
  clickLens,
  clickText,
  closeList,
  findInPalette,
  codeLens,
  openFile,
  quickFix,
  runCommand,
  until,
} from './workbench-actions.ts';
import type { Step, VscodeRelease } from './step.ts';

const restricted: readonly Step[] = [
  {
    name: 'in an untrusted folder, the editor underlines a misspelt field, and the quick fix corrects it',
    async act({ page }) {
      await page.locator('.part.statusbar').getByText('Restricted Mode').first().waitFor();
      await openFile(page, 'deployment.yaml');
      await page.locator('.monaco-editor .squiggly-error').first().waitFor();
      await clickText(page, 'replcas');
      await quickFix(page, 'replicas');
      await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden' });
    },
  },
  {
    name: 'in an untrusted folder, Apply starts a cluster with the unsaved text, and pods ignore the images that the folder describes',
    async act({ page, folder, shoot }) {
      // In a trusted folder, this file would remove the tag of nginx that the manifest uses.
      const images = path.join(folder, '.kubelab/images');
      mkdirSync(images, { recursive: true });
      writeFileSync(path.join(images, 'nginx.yaml'), 'image: nginx\ntags: { newest: [v9] }\n');
      await clickLens(page, 'Apply');
      await codeLens(page, /the cluster is starting|loading|not in the cluster|ready|\d\/3/i)
        .first()
        .waitFor();
      await codeLens(page, '3/3 ready').first().waitFor();
      assert.match(readFileSync(path.join(folder, 'deployment.yaml'), 'utf8'), /replcas/);
      await shoot('20-restricted-dark');
      await runCommand(page, 'File: Save All Files');
      await page.locator('.tab.dirty').waitFor({ state: 'hidden' });
    },
  },
  {
    name: 'in an untrusted folder, the command palette does not offer the terminal for kubectl',
    async act({ page }) {
      const rows = page.locator('.quick-input-list .monaco-list-row');
      await findInPalette(page, '>Kubelab: Open', 'Open Cluster View');
      await until(
        'a palette without the terminal',
        () => rows.filter({ hasText: 'Open a Terminal for Your Own kubectl' }).count(),
        (count) => count === 0,
      );
      await closeList(page);
    },
  },
];

export function untrustedFolder(release: VscodeRelease): readonly Step[] {
  return [
    ...restricted,
    ...deleting,
    ...faults,
    untrustedFiles(release),
    ...lessonTerminal(release),
    trustedFiles,
    downloadQuestion('Always for This Host'),
  ];
}
