// Opens the page of an Ingress rule in a VS Code that has real ports.
import { test } from '../fixtures.ts';
import { useIngressPage } from '../ingress-page.ts';

test('Open My App shows the page of an Ingress rule without its script, sends its form, and leads to its path', async ({
  vscode,
}) => {
  await useIngressPage(vscode, { hasPorts: true });
});
