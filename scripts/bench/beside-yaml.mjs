// Compares completion and errors with those of yaml-language-server, on the manifests of a folder.
// For completion, it hides up to eight keys of a manifest, except their first letter, and eight values of each sort. An
// answer is right if it offers the author's text at any rank. kubelab also sees the manifest's folder, and the other
// tool gets a strict schema.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { out } from '../lib/paths.mjs';
import { ensureLanguageServer, startLanguageServer } from './language-server.mjs';

const manifestCount = 200;

/** `openApiFile`: the output of `kubectl get --raw /openapi/v2`. */
export async function compareWithLanguageServer(folder, openApiFile) {
  const program = await bundleForNode('lab-cluster/testing/beside-yaml/compare.node.ts');
  const { OpenApi, manifestsIn, ourEditor, examine } = await import(pathToFileURL(program).href);
  const api = new OpenApi(await readFile(openApiFile, 'utf8'));
  const manifests = manifestsIn(folder, api, manifestCount);
  const results = path.join(out, 'beside-yaml');
  await mkdir(results, { recursive: true });
  const schemas = {};
  for (const type of new Set(manifests.map((manifest) => manifest.type))) {
    const file = path.join(results, `${fileName(type)}.json`);
    await writeFile(file, JSON.stringify(api.strictSchema(type)));
    schemas[pathToFileURL(file).href] = `*.${fileName(type)}.yaml`;
  }
  const server = startLanguageServer(await ensureLanguageServer(console.log), schemas);
  const lines = [];
  try {
    await server.begin();
    const tallies = [];
    for (const editor of [ourEditor(), editorOf(server)])
      tallies.push(await examine(editor, manifests, api, (line) => lines.push(line)));
    console.log(`${manifests.length} manifests of ${Object.keys(schemas).length} kinds. Right / missed / false:\n`);
    console.log('| | kubelab | yaml-language-server |\n|---|---|---|');
    for (const what of [...tallies[0].keys()].sort()) {
      console.log(`| ${what} | ${tallies.map((tally) => Object.values(tally.get(what)).join(' / ')).join(' | ')} |`);
    }
  } finally {
    server.stop();
  }
  await writeFile(path.join(results, 'answers.txt'), `${lines.join('\n')}\n`);
  console.log('\nout/beside-yaml/answers.txt lists each missed and false answer.');
}

function fileName(type) {
  return type.replaceAll('/', '_');
}

function editorOf(server) {
  let opened = 0;
  const withDocument = async ({ type }, text, ask) => {
    opened += 1;
    const uri = `file:///manifests/${opened}.${fileName(type)}.yaml`;
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'yaml', version: 1, text } });
    const answer = await ask(uri);
    server.notify('textDocument/didClose', { textDocument: { uri } });
    return answer;
  };
  return {
    name: 'yaml-language-server',
    async offers(manifest, text, offset) {
      const lines = text.slice(0, offset).split('\n');
      const position = { line: lines.length - 1, character: lines.at(-1).length };
      const list = await withDocument(manifest, text, (uri) =>
        server.request('textDocument/completion', { textDocument: { uri }, position }),
      );
      // Kinds 7 and 9 are skeletons of a whole map. They are neither keys nor values.
      return (list?.items ?? [])
        .filter(({ kind }) => kind !== 7 && kind !== 9)
        .map(({ label }) => label.replace(/^"(.*)"$/, '$1'));
    },
    async errors(manifest, text) {
      const found = await withDocument(manifest, text, (uri) => server.diagnostics(uri));
      // It reports violations of a schema as errors or as warnings, depending on the schema's address.
      return found.filter(({ severity }) => severity <= 2).map(({ message }) => message);
    },
  };
}
