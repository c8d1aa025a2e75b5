// npm run tool -- contributes: writes package.json's `contributes`, `capabilities` and `activationEvents` from the
// extension's registries, the schema of .kubelab/config.yaml, and the manual's pages of settings, commands and
// warnings.
// --check only reports whether they are up to date.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { causePages, referencePages } from '../lib/reference-pages.mjs';

const file = path.join(root, 'package.json');

export async function generatedContribution() {
  const { contribution } = await load('extension/contributes.ts');
  return JSON.parse(JSON.stringify(contribution()));
}

/** Loads a registry without VS Code's API. It is data, and only running a command needs that API. */
async function load(entry) {
  const esbuild = await import('esbuild');
  const result = await esbuild.build({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'silent',
    plugins: [{ name: 'no-vscode', setup: withoutVscode }],
  });
  const code = result.outputFiles[0].text;
  return import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
}

function withoutVscode(build) {
  build.onResolve({ filter: /^vscode$/ }, ({ path: name }) => ({ path: name, namespace: 'no-vscode' }));
  build.onLoad({ filter: /.*/, namespace: 'no-vscode' }, () => ({ contents: 'module.exports = {};', loader: 'js' }));
}

export async function committedContribution() {
  const { activationEvents, capabilities, contributes } = JSON.parse(await readFile(file, 'utf8'));
  return { activationEvents, capabilities, contributes };
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
  const generated = await generatedContribution();
  const manifest = JSON.parse(await readFile(file, 'utf8'));
  const { topics } = await load('lab-cluster/base/causes/catalogue.ts');
  const { commandSections } = await load('extension/contributes.ts');
  const { CONFIG_SCHEMA } = await load('lab-cluster/manifests/project/config/config-schema.ts');
  const texts = {
    'media/config.schema.json': `${JSON.stringify(CONFIG_SCHEMA, null, 2)}\n`,
    'package.json': `${JSON.stringify({ ...manifest, ...generated }, null, 2)}\n`,
    ...referencePages(generated, commandSections()),
    ...causePages(topics),
  };
  for (const [name, text] of Object.entries(texts)) {
    if ((await readFile(path.join(root, name), 'utf8').catch(() => '')) === text) console.log(`${name} is up to date.`);
    else if (process.argv.includes('--check')) {
      console.log(`${name} is out of date: run npm run tool -- contributes`);
      process.exitCode = 1;
    } else {
      await writeFile(path.join(root, name), text);
      console.log(`${name} written.`);
    }
  }
}
