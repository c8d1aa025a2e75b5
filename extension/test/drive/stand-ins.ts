// A step with a folder that needs a namespace and a Secret: Apply supplies them.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { usesSecret, webText } from '../repository.ts';
import type { Step } from './step.ts';
import { codeLens, openFile, runCommand } from './workbench-actions.ts';

export const standIns: readonly Step[] = [
  {
    name: 'Apply on a folder supplies stand-ins, and the Deployment that relies on them is marked as assumed',
    async act({ page, folder }) {
      const kiosk = path.join(folder, 'kiosk');
      mkdirSync(kiosk, { recursive: true });
      writeFileSync(path.join(kiosk, 'kiosk.yaml'), webText({ container: usesSecret, namespace: 'kiosk' }));
      // With this file, the command lists the folder, so the step needs no context menu.
      writeFileSync(path.join(kiosk, 'kustomization.yaml'), 'resources: [kiosk.yaml]\n');
      await openFile(page, 'kiosk/kiosk.yaml');
      await runCommand(page, 'Apply Folder', 'kiosk');
      await codeLens(page, /≈\s1\/1/)
        .first()
        .waitFor();
    },
  },
];
